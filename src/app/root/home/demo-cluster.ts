/** The home page's cluster. */
import { createPlayer, type Player } from '../../../playback/player/player.ts';
import { workloadOf } from '../../../playback/lab/workload.ts';
import { advance } from '../../../simulator/drivers/run.ts';
import type { Protocol } from '../../../engine/protocol.ts';
import { openScenario } from '../../../playback/player/scenario.ts';

/** Virtual ms to simulate so that a leader has been elected and has an entry. */
const WARM_UP = 420;

/** Opens the protocol's first scenario with one client, which keeps writing. */
export function openDemoCluster(protocol: Protocol): Player {
  const scenario = protocol.scenarios[0]!;
  const { run } = openScenario(protocol, { ...scenario, nodes: { ...scenario.nodes, client: 1 } });
  const workload = workloadOf(protocol);
  advance(run, WARM_UP, Infinity, workload);
  const player = createPlayer(run);
  player.store.setState({ workload });
  return player;
}
