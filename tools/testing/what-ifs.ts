/** Seeded random faults at the stops of the core course and in every lab. */
import { readFileSync } from 'node:fs';
import { parse } from 'yaml';
import { forkRun } from '../../src/simulator/drivers/run.ts';
import type { Lesson } from '../../src/course/lesson/lesson.ts';
import { createLessonPlayer } from '../../src/playback/player/lesson-player.ts';
import { createPair } from '../../src/playback/player/pair.ts';
import { allProtocols } from '../../src/protocols/index.ts';
import { lessonsOnFile } from '../course/lessons-on-file.ts';
import { diceOf, labWhatIf, type SampledWhatIf, withFaults } from './random-faults.ts';

export type { SampledWhatIf };

const protocols = await allProtocols();

export const bundledLesson = (id: string): Lesson =>
  lessonsOnFile()
    .find((one) => one.id === id)!
    .read();

export const ALL_LESSONS: readonly string[] = lessonsOnFile().map(({ id }) => id);

export const CORE_LESSONS: readonly string[] = (
  parse(readFileSync('lessons/learning-paths.yaml', 'utf8')) as { meetings: { lessons: string[] }[] }[]
)[0]!.meetings.flatMap(({ lessons }) => lessons);

export function lessonWhatIfs(id: string, count: number): readonly SampledWhatIf[] {
  const lesson = bundledLesson(id);
  const protocol = protocols[lesson.protocol]!;
  const { stops, branch } = createLessonPlayer(
    lesson,
    protocol,
    lesson.beside && { protocol: protocols[lesson.beside.protocol]!, createPair },
  ).playback;
  return Array.from({ length: count }, (_, seed) => {
    const below = diceOf(seed, id);
    const { step, stopNumber, to } = stops[below(stops.length)]!;
    return withFaults(
      forkRun({ protocol, branch }, to, 1),
      `${id}/${lesson.steps[step]!.id}?beat=${stopNumber}`,
      below,
    );
  });
}

export const labWhatIfs = (id: string, count: number): readonly SampledWhatIf[] =>
  Array.from({ length: count }, (_, seed) => labWhatIf(protocols[id]!, seed));
