import { expect, it } from 'vitest';
import { latest, startRun } from '../drivers/run.ts';
import { setupOf } from '../drivers/setup.ts';
import { raft } from '../../protocols/raft/raft.ts';
import { playLines } from '../../../tools/testing/scenes.ts';
import { explainStall } from '../../features/checker/logic/timed/explain-stall.ts';
import { stallAfter } from './stall.ts';

function stallOf(lines: readonly string[], { isOwed = true, mayContinue = true } = {}) {
  const run = startRun(raft, setupOf(raft, { nodes: { server: 3, client: 1 } }));
  playLines(run, ['submit X=1 to C1', ...lines]);
  return stallAfter(
    raft,
    latest(run),
    10,
    () => mayContinue,
    () => isOwed,
    true,
  );
}
const MINORITY = ['crash S1', 'crash S2'];

it('finds no stall if the request completes, nobody is owed a result, or the search ends early', () => {
  expect([
    stallOf([]),
    stallOf(MINORITY, { isOwed: false }),
    stallOf(MINORITY, { mayContinue: false }),
  ]).toEqual([undefined, undefined, undefined]);
});

it('runs up to the bound, and explains who waited and which fault remained', () => {
  const stall = stallOf(MINORITY)!;
  expect(stall).toMatchObject({ waiting: ['C1'], leaders: 0, isIdle: false });
  const { stall: report, shown } = explainStall(raft, stall, { kind: 'crashed node', node: 'S1' });
  expect(report).toMatchObject({ kind: 'bound', faults: 'The only fault that remains is the crash of S1.' });
  expect(report.what).toMatch(/^C1 got no result within [\d.]+ s/);
  expect(report.why).toContain('S1 and S2 are down. S3 needs 2 of the 3 servers, but it is alone.');
  expect(report.why).toContain('S3 times out and tries again');
  expect(shown[0]).toBeLessThan(shown[1]);
  expect(explainStall(raft, { ...stall, isIdle: true }, undefined)).toMatchObject({
    says: 'C1 will wait forever. No fault remains.',
    stall: { kind: 'deadlock' },
  });
});
