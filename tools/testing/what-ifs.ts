/** Seeded random faults at the stops of lessons and demonstrations, and in every lab. */
import { readFileSync } from 'node:fs';
import { parse } from 'yaml';
import { forkRun, latest } from '../../src/simulator/drivers/run.ts';
import type { Lesson } from '../../src/course/lesson/lesson.ts';
import { createLessonPlayer } from '../../src/playback/player/lesson-player.ts';
import { allProtocols } from '../../src/protocols/index.ts';
import { lessonsOnFile } from '../course/lessons-on-file.ts';
import { labWhatIf, type SampledWhatIf, withFaults } from './random-faults.ts';
import { diceOf } from './dice.ts';
import { once } from '../../src/playback/explanation/analysis/futures.ts';
import { readDemos } from '../demos/demo-files.ts';
import { lastAction } from '../../src/playback/explanation/situation.ts';
import { openRun } from '../../src/playback/lab/open-run.ts';
import { workloadOf } from '../../src/playback/lab/workload.ts';
import { readRoute, type RouteOf } from '../../src/playback/links/route.ts';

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

const demos = once(() => readDemos('lessons', ALL_LESSONS.map(bundledLesson)).map(({ lesson }) => lesson));

export const demoIds = (): readonly string[] => demos().map(({ id }) => id);

/** In the run that a random stop of a lesson or demonstration shows, at the stop's end or on the way there. */
export function lessonWhatIfs(id: string, count: number, first = 0): readonly SampledWhatIf[] {
  const lesson = ALL_LESSONS.includes(id) ? bundledLesson(id) : demos().find((one) => one.id === id)!;
  const lessonPlayer = createLessonPlayer(
    lesson,
    protocols[lesson.protocol]!,
    lesson.beside && { protocol: protocols[lesson.beside.protocol]! },
  );
  const { player, playback } = lessonPlayer;
  const whatIfs = Array.from({ length: count }, (_, i) => {
    const below = diceOf(first + i, id);
    lessonPlayer.go(below(playback.stops.length));
    const { step, stopNumber } = lessonPlayer.currentStop();
    const { from, to } = lessonPlayer.figureRun() ?? lessonPlayer.currentStop();
    const early = below(3) === 0 ? below(Math.max(0, to - from)) : 0;
    const { protocol } = player;
    const name = `${id}/${lesson.steps[step]!.id}?beat=${stopNumber}${early > 0 ? ` −${early}` : ''}`;
    return {
      ...withFaults(forkRun({ protocol, branch: player.run().branch }, to - early, 1), name, below),
      hidden: protocol.viewModel.hidden,
    };
  });
  player.close();
  return whatIfs;
}

export const labWhatIfs = (id: string, count: number, first = 0): readonly SampledWhatIf[] =>
  Array.from({ length: count }, (_, i) => labWhatIf(protocols[id]!, first + i));

/** `link` is the address after `#/lab/`. */
export function linkedWhatIf(link: string): SampledWhatIf {
  const route = readRoute(`#/lab/${link}`) as RouteOf<'lab'>;
  const { run, start, warnings } = openRun(protocols[route.protocol]!, route);
  if (warnings.length > 0) throw new Error(warnings.join(' '));
  const cause = lastAction(run.branch, start, latest(run).index)!;
  const workload = route.workload === 'on' ? workloadOf(run.protocol) : undefined;
  const { index: from } = run.branch.moments.findLast(({ by }) => by === 'user')!;
  return { name: link, run, start, from, cause, workload };
}
