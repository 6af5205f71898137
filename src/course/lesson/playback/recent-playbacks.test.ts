import { assert, expect, it } from 'vitest';
import { act } from '../../../simulator/drivers/run.ts';
import { raft } from '../../../protocols/raft/raft.ts';
import { parseLesson } from '../parser/parse.ts';
import { playbackOf } from './recent-playbacks.ts';

const parsed = parseLesson('## Crash\n\nS1 crashes.\n=> crash S1\n');
assert(parsed.ok);
const { lesson } = parsed;
const endOf = (one = lesson, protocol = raft) => playbackOf(one, protocol, undefined).branch.moments.at(-1);

it('shares the moments of a lesson, but not what a caller adds to them', () => {
  const end = endOf();
  act({ protocol: raft, branch: playbackOf(lesson, raft, undefined).branch }, { kind: 'crash', node: 'S2' });
  expect(endOf()).toBe(end);
});

it('plays the lesson again with another protocol, and after several other lessons', () => {
  const end = endOf();
  expect(endOf(lesson, { ...raft })).not.toBe(end);
  for (let i = 0; i < 3; i++) endOf({ ...lesson });
  expect(endOf()).not.toBe(end);
});
