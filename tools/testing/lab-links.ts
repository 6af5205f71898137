/** Builds lab links for tests by running the engine. */
import type { Protocol } from '../../src/engine/protocol.ts';
import { scenesOf, scriptOf } from './scenes.ts';
import { act, latest, tick } from '../../src/simulator/drivers/run.ts';
import type { Moment } from '../../src/simulator/timeline/timeline.ts';
import { writeUserActions } from '../../src/simulator/timeline/user-actions.ts';
import { languageOf } from '../../src/course/lesson/language/script.ts';
import { openScenario } from '../../src/playback/player/scenario.ts';
import { raft } from '../../src/protocols/raft/raft.ts';

function open(id: string, protocol: Protocol = raft) {
  const scenario = protocol.scenarios.find((candidate) => candidate.id === id);
  if (!scenario) throw new Error(`${protocol.title} has no scenario "${id}"`);
  return openScenario(protocol, scenario);
}

/** The first moment of a scenario that meets a condition, as `raft/five?at=17`. */
export function momentWhere(
  scenario: string,
  isSo: (moment: Moment) => boolean,
  protocol: Protocol = raft,
): string {
  const { run } = open(scenario, protocol);
  while (!isSo(latest(run))) if (!tick(run)) throw new Error(`nothing of the kind happens in "${scenario}"`);
  return `${protocol.id}/${scenario}?at=${latest(run).index}`;
}

export const hasLeader = ({ world }: Moment): boolean =>
  world.nodes.some((node) => raft.viewModel.nodeDisplay(node, world).mark === 'crown');

/** A link to the `three` scenario after a script, optionally with a rule off. */
export function scheduleLink(schedule: readonly string[], off?: string, protocol: Protocol = raft): string {
  const { run, start } = open('three', protocol);
  act(run, { kind: 'hold', held: true });
  if (off) act(run, { kind: 'switch', rule: off, on: false });
  const language = languageOf(protocol);
  for (const text of schedule) {
    const line = language.action(text, { nodes: latest(run).world.setup.cluster.ids });
    if (!line.ok) throw new Error(`"${text}": ${line.message}`);
    line.play(run, 0);
  }
  // Record deliveries as user actions, or the replay would choose another order.
  const userActions = run.branch.moments
    .slice(start + 1)
    .map(({ index, world, action }) => ({ after: index - 1, at: world.now, action: action! }));
  return `${protocol.id}/three?do=${writeUserActions(latest(run).world.setup.cluster, userActions)}&at=${latest(run).index}`;
}

/** The script of the scene for a rule switch. */
export const scheduleWithout = (off: string, protocol: Protocol = raft): readonly string[] =>
  scriptOf(scenesOf(protocol).find((scene) => scene.off === off)!);
