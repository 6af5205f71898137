/** Random runs of the built-in Raft with a fixed membership, as a course's tests make them. */
import { randomWalkFrom } from '../../src/simulator/drivers/random-walk.ts';
import { latest, startRun } from '../../src/simulator/drivers/run.ts';
import { setupOf } from '../../src/simulator/drivers/setup.ts';
import type { Action } from '../../src/engine/action.ts';
import type { Options, World } from '../../src/engine/world.ts';
import { raft } from '../../src/protocols/raft/raft.ts';
import type { Moment } from '../../src/simulator/timeline/timeline.ts';

export interface RecordedWalk {
  readonly seed: number;
  readonly servers?: number;
  readonly steps?: number;
  readonly options?: Options;
  readonly off?: readonly string[];
}

export const newCommands = (world: World): readonly Action[] =>
  world.nodes
    .filter((node) => raft.facts.node(node, world).leads)
    .map(({ id }) => ({ kind: 'command', node: id, command: `X=${Math.floor(world.now)}` }));

const protocol = { ...raft, requests: newCommands, adminCommands: () => [] };

export function randomRun({
  seed,
  servers = 3,
  steps = 500,
  options = {},
  off = [],
}: RecordedWalk): readonly Moment[] {
  const moments = [
    latest(startRun(protocol, setupOf(protocol, { nodes: { server: servers }, seed, options }))),
  ];
  const faultRates = { fault: 0.06, request: 0.08, cut: 0.02, messages: 0.93 };
  randomWalkFrom(protocol, moments[0]!, seed, steps, {
    off,
    faultRates,
    until: () => false,
    visit: (moment) => moments.push(moment),
  });
  return moments;
}
