import { expect, it } from 'vitest';
import { lessonsOnFile } from '../../../tools/course/lessons-on-file.ts';
import { stepRange } from './step-range.ts';

const lessons = lessonsOnFile().map(({ read }) => read());

it.each([
  ['both ends exist', 'raft-log-repair', 'probe..short', 'probe..short'],
  ['steps are numbered', 'raft-log-repair', '2..3', 'probe..conflict'],
  ['the ends are reversed', 'raft-log-repair', 'short..probe', 'probe..short'],
  ['both ends moved here', 'raft-diverging-logs', 'nap..alone', 'nap..alone'],
  ['the start moved away', 'raft-log-repair', 'nap..conflict', 'differ..conflict'],
  ['the start moved here, and the end did not', 'raft-diverging-logs', 'memory..probe', 'memory..portrait'],
  ['the end never existed', 'raft-log-repair', 'probe..nowhere', undefined],
])('finds the range when %s', (_, id, asked, expected) => {
  const lesson = lessons.find((one) => one.id === id)!;
  const [from, to] = asked.split('..');
  const range = stepRange(lesson, from!, to!);
  expect(range?.map((index) => lesson.steps[index]!.id).join('..')).toBe(expected);
});
