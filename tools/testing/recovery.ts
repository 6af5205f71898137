/** Random runs whose faults have ended, for the liveness tests. */
import { mixedOptions } from '../../src/features/checker/logic/models.ts';
import { randomWalk } from '../../src/simulator/drivers/random-walk.ts';
import { act, latest, type Run } from '../../src/simulator/drivers/run.ts';
import { setupOf } from '../../src/simulator/drivers/setup.ts';
import type { Protocol } from '../../src/engine/protocol.ts';
import type { Setup } from '../../src/engine/world.ts';

/** The lengths of the fault phase in steps, cycled by seed. */
const FAULT_STEPS = [20, 40, 80, 160];

/** The deadline after recovery, in virtual ms. */
export const DEADLINE = 10_000;

/** A small cluster with mixed options, excluding those that give up liveness. */
function setupFor(protocol: Protocol, seed: number): Setup {
  const options = Object.entries(mixedOptions(protocol, seed)).filter(
    ([name, value]) => !protocol.options[name]!.mayStall?.includes(value),
  );
  return setupOf(protocol, {
    nodes: protocol.searchClusters[seed % protocol.searchClusters.length]!,
    seed,
    options: Object.fromEntries(options),
  });
}

/**
 * A run with faults, followed by recovery. Only half the runs add requests, because a new request can mask a
 * stall.
 */
export function recoveredRun(protocol: Protocol, seed: number, mayBeByzantine: boolean): Run {
  const { last } = randomWalk(
    protocol,
    setupFor(protocol, seed),
    seed,
    FAULT_STEPS[seed % FAULT_STEPS.length]!,
    {
      allows: ({ kind }) => kind !== 'turn' || mayBeByzantine,
    },
  );
  const run: Run = { protocol, branch: { id: 0, moments: [last], forked: undefined } };
  act(run, { kind: 'heal' });
  for (const { id: node, up } of last.world.nodes) if (!up) act(run, { kind: 'restart', node });
  if (seed % 2 === 0) for (const request of protocol.requests(latest(run).world)) act(run, request);
  return run;
}
