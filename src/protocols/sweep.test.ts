/** The lemmas, progress and a bound on traffic, for every supported cluster size and every pair of options. */
// @module-tag slow: it makes over a thousand runs of each protocol.
// @module-tag search
import { describe, expect, it } from 'vitest';
import { mutantOf } from '../../tools/mutations/mutant.ts';
import { MUTATED_PROTOCOLS } from '../../tools/mutations/mutation.ts';
import { mutationsIn } from '../../tools/mutations/sets.ts';
import { RUNS } from '../../tools/testing/random-runs.ts';
import {
  flood,
  stall,
  type SweptModel,
  sweptModels,
  wrongStepOrViolation,
} from '../../tools/testing/sweep.ts';
import { withLemmas } from '../simulator/drivers/monitor.ts';
import { protocolCalled } from './index.ts';

/** Paxos promises no progress to competing proposers. Many of them that never back off keep preempting each other. */
const mayDuel = ({ nodes: { server = 0 }, options: { backoff = 'random', leader } }: SweptModel) =>
  server > 5 && backoff !== 'random' && leader === 'none';

for (const id of MUTATED_PROTOCOLS) {
  const protocol = await withLemmas((await protocolCalled(id))!);
  const models = sweptModels(protocol);
  // A run of a large cluster costs many of a small one.
  const weights = models.map(({ nodes }) => Math.max(4, nodes.server ?? nodes.acceptor!) ** -3);
  const total = weights.reduce((sum, weight) => sum + weight);

  describe(`${id}`, () => {
    it.each(models.map((model, i) => [JSON.stringify(model), model, weights[i]! / total] as const))(
      '%s',
      (_, model, share) => {
        expect(protocol.lemmas).toBeDefined();
        expect(
          wrongStepOrViolation(protocol, model, Math.ceil((share * RUNS.safety.all) / 2)),
        ).toBeUndefined();
        if (!mayDuel(model))
          expect(stall(protocol, model, Math.ceil(share * RUNS.liveness.all * 2))).toBeUndefined();
        expect(flood(protocol, model)).toBeUndefined();
      },
    );
  });
}

it.each([
  ['violates', wrongStepOrViolation, 'raft-late-registration-reopens-session', /session/],
  ['stalls', stall, 'raft-removed-leader-ignores-pre-votes', /C1/],
  ['floods', flood, 'raft-traffic-grows', /messages are in flight/],
])('notices a protocol that %s', async (_, check, id, says) => {
  const mutation = (await mutationsIn('real')).find((one) => one.id === id)!;
  const { nodes, options = {} } = mutation.witness;
  const mutant = await withLemmas(await mutantOf(mutation));
  let found: string | undefined;
  for (let seed = 1; seed <= 40 && !found; seed++) found = check(mutant, { nodes, options, seed }, 150);
  expect(found).toMatch(says);
});
