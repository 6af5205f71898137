/** The home page's cluster. */
import { advance, type Run } from '../../../simulator/drivers/run.ts';
import type { Protocol } from '../../../engine/protocol.ts';
import { openScenario } from '../../../playback/player/scenario.ts';

/** Virtual ms to simulate so that a leader has been elected. */
const WARM_UP = 420;

/** Opens the protocol's first scenario without its clients. */
export function openDemoCluster(protocol: Protocol): Run {
  const scenario = protocol.scenarios[0]!;
  const nodes = Object.fromEntries(Object.entries(scenario.nodes).slice(0, 1));
  const { run } = openScenario(protocol, { ...scenario, nodes });
  advance(run, WARM_UP);
  return run;
}
