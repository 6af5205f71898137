import { expect, it } from 'vitest';
import type { Stage } from '../logic/exercise.ts';
import { paxos } from '../logic/paxos/paxos.ts';
import { raft } from '../logic/raft/raft.ts';
import type { Interruption, TestResult } from './result.ts';
import { verdictOf } from './verdict.ts';

const stages = [1, 2, 3].map((stage): Stage => ({
  ...raft.stages[0]!,
  tests: [
    { id: `${stage}.0`, title: 'Timed', kind: 'timed', play: () => undefined },
    { id: `${stage}.1`, title: 'Search', kind: 'search', steps: 1 },
  ],
}));

const STATUS: Readonly<Record<string, TestResult['status']>> = {
  '+': 'passed',
  '-': 'failed',
  '?': 'skipped',
};

function verdictOn(signs: string, interruption?: Interruption) {
  const tests = signs
    .split(' ')
    .flatMap((own, i) =>
      own
        .split('')
        .map((sign, k) => ({ stage: i + 1, id: `${i + 1}.${k}`, title: '', status: STATUS[sign]! })),
    );
  return verdictOf(stages, { tests, interruption });
}

it.each([
  ['correct code', '++ ++ ++', 6, 3],
  ['a skipped test', '++ +? ++', 5, 3],
  ['a late mistake that the first search finds', '+- -+ ++', 4, 0],
  ['stages that were never written', '++ -+ ?+', 2, 1],
  ['code that does nothing', '-+ ++ -+', 0, 0],
])('scores %s', (_, signs, points, passed) => {
  expect(verdictOn(signs)).toMatchObject({ points, passed });
});

it('keeps the points and the first failure of a file that is stopped, and says that it was', () => {
  const stop = { status: 'stopped', message: 'Too slow.' } as const;
  expect(verdictOn('++ +', stop)).toMatchObject({ ...stop, points: 3, passed: 1 });
  expect(verdictOn('+- +', stop)).toMatchObject({
    status: 'failed',
    points: 2,
    notes: ['3 tests did not run. Too slow.'],
  });
});

it.each([raft, paxos])(
  'can score $name, whose ids are unique and whose stages each have a timed scenario',
  (exercise) => {
    const ids = exercise.stages.flatMap(({ tests }) => tests.map(({ id }) => id));
    expect([...new Set(ids)]).toEqual(ids);
    expect(exercise.stages.filter(({ tests }) => tests.every(({ kind }) => kind !== 'timed'))).toEqual([]);
  },
);
