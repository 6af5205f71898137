import { expect, it } from 'vitest';
import { falseClaims } from '../../../../tools/testing/claims/verify.ts';
import { nodeOf } from '../../../engine/world.ts';
import { protocolCalled } from '../../../protocols/index.ts';
import { act, advance, latest } from '../../../simulator/drivers/run.ts';
import { openRun } from '../../lab/open-run.ts';
import { leaderIn, workloadOf } from '../../lab/workload.ts';
import { outcomeAt } from '../situation.ts';
import { claimOf } from './claim.ts';
import { attemptFails } from './failed-attempts.ts';

it('says why a takeover in Raft needs several terms, whenever it does', async () => {
  const raft = (await protocolCalled('raft'))!;
  const workload = workloadOf(raft);
  const reasons = new Set<string>();
  for (let seed = 1; seed <= 60; seed++) {
    const { run, start } = openRun(raft, {
      protocol: 'raft',
      scenario: 'two-clients',
      options: '',
      userActions: '',
      seed,
    });
    advance(run, 400, Infinity, workload);
    if (seed % 3 === 0) act(run, { kind: 'network', loss: 0.25 });
    advance(run, 500 + 7 * seed, Infinity, workload);
    const old = leaderIn(raft, latest(run).world);
    if (!old) continue;
    const cause = act(run, { kind: 'crash', node: old.id });
    const explained = outcomeAt({ run, start, index: cause.index, workload });
    if (!/^S\d takes over/.test(explained.headline)) continue;
    const { world } = explained.outcome.forecast.run.branch.moments[explained.subject.at]!;
    const { epoch } = raft.facts.node(nodeOf(world, explained.headline.slice(0, 2)), world);
    const failure = claimOf(attemptFails, explained.claims);
    expect(failure?.terms.failed.length ?? 0, `seed ${seed}: ${explained.reasons.join(' ')}`).toBe(
      epoch! - old.epoch - 1,
    );
    expect(falseClaims(explained, { run, start, from: cause.index, cause, workload })).toEqual([]);
    if (failure) reasons.add(failure.terms.failure.why);
  }
  expect([...reasons]).toEqual(expect.arrayContaining(['split vote', 'loss']));
});
