/** Reads `lessons/puzzles.yaml`. */
import * as v from 'valibot';
import { parse } from 'yaml';
import { readSlideText } from '../../src/course/lecture/slide-text.ts';
import { type Puzzle, PUZZLE_LEVELS } from '../../src/course/lesson/course/puzzle.ts';
import type { Inline, Lesson } from '../../src/course/lesson/lesson.ts';
import { playLesson } from '../../src/course/lesson/playback/playback.ts';
import { fewestMoves, type OpenTask, openLessonTask } from '../../src/course/lesson/task/task.ts';
import type { Protocol } from '../../src/engine/protocol.ts';
import { EARLIER_RELEASES } from '../../src/stored/editions/releases.ts';
import { parseLesson } from '../../src/course/lesson/parser/parse.ts';
import { fixture } from '../release/fixture-files.ts';

export const PUZZLE_FILE = 'puzzles.yaml';

const schema = v.array(
  v.strictObject({
    id: v.pipe(v.string(), v.slug()),
    title: v.string(),
    level: v.picklist(PUZZLE_LEVELS),
    lesson: v.string(),
    edition: v.optional(v.picklist(EARLIER_RELEASES.map(({ release }) => release))),
    teaser: v.string(),
    story: v.string(),
    proves: v.string(),
  }),
);

type ProtocolsById = Readonly<Record<string, Protocol>>;

function paragraphOf(markdown: string, place: string): readonly Inline[] {
  const { prose, problems, notices } = readSlideText(markdown, { definitions: {}, lang: 'en' });
  const [problem] = [...problems, ...notices];
  if (problem) throw new Error(`${place}: ${problem.message}`);
  if (prose.length !== 1 || prose[0]!.kind !== 'paragraph') throw new Error(`${place}: write one paragraph`);
  return prose[0]!.text;
}

export function taskOf(lesson: Lesson, protocols: ProtocolsById): OpenTask | undefined {
  const protocol = protocols[lesson.protocol]!;
  const played = playLesson(lesson, protocol, lesson.beside && protocols[lesson.beside.protocol]);
  return openLessonTask(lesson, protocol, played);
}

function releasedLesson(id: string, edition: string): Lesson | undefined {
  const { name } = EARLIER_RELEASES.find(({ release }) => release === edition)!;
  const texts = Object.values(fixture<Record<string, string>>(name, 'lesson-files'));
  const parsed = parseLesson(texts.find((text) => text.includes(`\nid: ${id}\n`)) ?? '');
  return parsed.ok ? parsed.lesson : undefined;
}

/** Throws with the place of the first error. */
export function readPuzzles(
  text: string,
  lessons: readonly Lesson[],
  protocols: ProtocolsById,
): readonly Puzzle[] {
  const parsed = v.safeParse(schema, parse(text));
  if (!parsed.success) throw new Error(`${PUZZLE_FILE}: ${v.summarize(parsed.issues)}`);
  return parsed.output.map((written, i, all) => {
    const place = `${PUZZLE_FILE}, "${written.id}"`;
    if (
      all
        .slice(0, i)
        .some(
          ({ id, lesson, edition }) =>
            id === written.id || (lesson === written.lesson && edition === written.edition),
        )
    )
      throw new Error(`${place}: an earlier puzzle has the same id or lesson`);
    const lesson = written.edition
      ? releasedLesson(written.lesson, written.edition)
      : lessons.find(({ id }) => id === written.lesson);
    const task = lesson && taskOf(lesson, protocols);
    if (!task) throw new Error(`${place}: there is no lesson "${written.lesson}" with a task`);
    return {
      ...written,
      task: task.task.id,
      story: paragraphOf(written.story, place),
      proves: paragraphOf(written.proves, place),
      fewestMoves: fewestMoves(task),
    };
  });
}
