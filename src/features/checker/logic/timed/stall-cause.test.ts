import { expect, it } from 'vitest';
import { latest, startRun } from '../../../../simulator/drivers/run.ts';
import { setupOf } from '../../../../simulator/drivers/setup.ts';
import { raft } from '../../../../protocols/raft/raft.ts';
import { playLines } from '../../../../../tools/testing/scenes.ts';
import { roundOf } from './round-events.ts';
import { summaryOf } from './round-summary.ts';
import { causeOf } from './stall-cause.ts';

/** Explains a scripted round on three Raft servers. */
function explained(opening: readonly string[], lines: readonly string[]) {
  const run = startRun(raft, setupOf(raft, { nodes: { server: 3 }, held: true }));
  playLines(run, opening);
  const { index } = latest(run);
  playLines(run, lines);
  const round = roundOf(raft, run.branch.moments.slice(index), []);
  return { cause: causeOf(raft, round, round), steps: summaryOf(raft, round).map(({ says }) => says) };
}
const timeouts = (...ids: readonly string[]) => [...ids.map((id) => `timeout ${id}`), 'settle'];

it('recognizes a split vote, and tells the candidates’ timeouts as one step', () => {
  const { cause, steps } = explained(timeouts('S1', 'S2', 'S3'), timeouts('S1', 'S2', 'S3'));
  expect(cause).toContain('split vote. S1, S2 and S3 become candidates in the same term');
  expect(steps).toEqual([
    'S1, S2 and S3 time out without a quorum and start term 2.',
    'S1, S2 and S3 reject RequestVote.',
  ]);
});

it('recognizes a lone candidate whose requests are lost', () => {
  const { cause, steps } = explained(['partition S1 | S2 S3', ...timeouts('S1')], timeouts('S1'));
  expect(cause).toBe('No attempt wins a quorum. S1 times out and tries again.');
  expect(steps[1]).toBe('RequestVote from S1 does not reach S2 and S3.');
});

it('tells a rival that cannot hear the leader from one that is too quick', () => {
  const lines = [...timeouts('S1'), ...timeouts('S2'), ...timeouts('S2')];
  const quick = explained([], lines.slice(0, 4));
  expect(quick.cause).toContain('Before S1 has finished its work, S2 times out');
  expect(quick.steps.slice(0, 3)).toEqual([
    'S1 becomes the leader of term 1.',
    'S2 times out and starts term 2.',
    'S1 receives RequestVote from S2 and steps down.',
  ]);
  expect(explained(['cut S1 - S2'], lines).cause).toContain('Messages from S1 do not reach S2');
  expect(explained(['partition S2 | S1 S3'], lines).cause).toContain('No server’s messages reach S2');
});

it('blames a leader only if it has lost its quorum', () => {
  const causeAfter = (partition: string) =>
    explained([...timeouts('S1'), `partition ${partition}`], ['fire heartbeat of S1', 'settle']).cause;
  expect(causeAfter('S1 | S2 S3')).toMatch(/^S1 remains the leader .* No other node replaces it\.$/);
  expect(causeAfter('S3 | S1 S2')).toMatch(
    /^S1 keeps sending AppendEntries.*S2 receives it; it does not reach S3\.$/,
  );
});

it('recognizes a term that rises without the others', () => {
  expect(explained([...timeouts('S1'), 'partition S3 | S1 S2'], timeouts('S3')).cause).toBe(
    'S3 keeps timing out and starting a higher term, but S1 and S2 do not follow.',
  );
});
