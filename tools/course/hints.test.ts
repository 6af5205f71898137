/** A reader on the way of any listed solution is never told to undo, whichever nodes they have chosen. */
import { describe, expect, it } from 'vitest';
import { moveInWords } from '../../src/app/stop/task/move-words.ts';
import type { ScriptLine } from '../../src/course/lesson/lesson.ts';
import { playLesson } from '../../src/course/lesson/playback/playback.ts';
import { adviceFor } from '../../src/course/lesson/task/advice.ts';
import {
  attemptStatus,
  attemptWith,
  movesFor,
  openLessonTask,
  type OpenTask,
} from '../../src/course/lesson/task/task.ts';
import { latest } from '../../src/simulator/drivers/run.ts';
import { course, protocols } from '../release/test-support.ts';
import { courseChallenges } from './challenges.ts';

function taskOf(id: string) {
  const lesson = course.get(id)!;
  const protocol = protocols[lesson.protocol]!;
  return openLessonTask(
    lesson,
    protocol,
    playLesson(lesson, protocol, protocols[lesson.beside?.protocol ?? '']),
  )!;
}

/** The lines as they are, and with the nodes of each kind rotated, reversed, or two of them swapped. */
function renamings(open: OpenTask, lines: readonly ScriptLine[]) {
  const kinds = [...latest(open.run).world.setup.cluster.byKind.values()];
  const renamed = kinds.flatMap((ids) =>
    [
      [...ids.slice(1), ids[0]!],
      ids.toReversed(),
      ...ids.flatMap((a, i) => ids.slice(0, i).map((b, j) => ids.with(i, b).with(j, a))),
    ].map((names) =>
      lines.map((line) => ({
        ...line,
        text: line.text.replace(/\w+/g, (word) => names[ids.indexOf(word)] ?? word),
      })),
    ),
  );
  return [...new Map([lines, ...renamed].map((one) => [JSON.stringify(one), one])).values()];
}

/** The prefixes at which the hint turns back, among the first `most` renamings of each solution that still win. */
function turnsBack(open: OpenTask, most: number) {
  const { solution, cases = [] } = open.task;
  const isSolvedBy = (moves: OpenTask['solution']) => {
    const run = attemptWith(open, moves.slice(0, open.task.moves));
    return attemptStatus(open, run.branch, latest(run).index).solvedAt !== undefined;
  };
  return [solution, ...cases.filter(({ accepted }) => accepted).map(({ moves }) => moves)].flatMap(
    (lines) => {
      const wins = renamings(open, lines)
        .map((one) => movesFor(one, open, () => undefined) ?? [])
        .filter(isSolvedBy);
      expect(wins).not.toEqual([]);
      return wins
        .slice(0, most)
        .flatMap((moves) => moves.map((_, i) => moves.slice(0, i)))
        .filter((prefix) => {
          const run = attemptWith(open, prefix);
          return !isSolvedBy(prefix) && adviceFor(open, run, latest(run).index).kind === 'undo';
        })
        .map((prefix) => prefix.map((move) => moveInWords(open.run, move)).join('. '));
    },
  );
}

it('follows the other solutions of Three crowns, and words a cut as an isolation', () => {
  const open = taskOf('raft-one-leader');
  expect(turnsBack(open, 2)).toEqual([]);
  expect(moveInWords(open.run, open.solution[0]!)).toMatch(/^Isolate S\d$/);
});

describe('no hint turns back', { tags: 'slow' }, () => {
  it.each([...course.keys()])('in the task of %s', (id) => expect(turnsBack(taskOf(id), 3)).toEqual([]));
  it.each(courseChallenges())('in $id', ({ challenge }) => expect(turnsBack(challenge.weak, 3)).toEqual([]));
});
