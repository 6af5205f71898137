/** Finds the faults that are worth trying at a stop, by simulating each as the presentation would play it. */
import type { Action } from '../../engine/action.ts';
import { isActive } from '../../engine/node-faults.ts';
import type { NodeId } from '../../engine/world.ts';
import type { Explanation } from '../../playback/explanation/explanation.ts';
import { outcomeAt } from '../../playback/explanation/situation.ts';
import type { LessonPlayer } from '../../playback/player/lesson-player.ts';
import { isProp, topicOf } from '../../playback/player/stop-topic.ts';
import { act, forkRun, latest } from '../../simulator/drivers/run.ts';
import { nodeActionsOf } from '../workbench/node-actions.ts';

export interface CandidateFault {
  readonly label: string;
  readonly action: Action;
}

export interface TriedFault extends CandidateFault, Pick<Explanation, 'kind' | 'headline'> {}

/** Each costs a forecast. */
const MOST_NODES = 6;

/** A crash of each node, beginning with those that the stop is about, and a partition around a leader. */
export function candidateFaults(lessonPlayer: LessonPlayer): readonly CandidateFault[] {
  if (isProp(lessonPlayer) || lessonPlayer.player.task()) return [];
  const { player } = lessonPlayer;
  const { world } = player.moment();
  const topic = topicOf(lessonPlayer);
  const rank = (id: NodeId): number => (topic.includes(id) ? topic.indexOf(id) : topic.length);
  return world.nodes
    .filter((node) => node.kind !== 'client' && isActive(node))
    .toSorted((a, b) => rank(a.id) - rank(b.id))
    .slice(0, MOST_NODES)
    .flatMap((node) => {
      const { power, network } = nodeActionsOf(player.run(), world, node);
      const isolates = network.action.kind === 'cut' && player.protocol.facts.node(node, world).leads;
      return (isolates ? [power, network] : [power]).map(({ label, action }) => ({
        label: `${label} ${node.id}`,
        action,
      }));
    });
}

export function tryFault(lessonPlayer: LessonPlayer, fault: CandidateFault): TriedFault {
  const { player } = lessonPlayer;
  const start = player.moment().index;
  const run = forkRun(player.run(), start, 1);
  act(run, fault.action, 'user', player.head.t);
  if (latest(run).world.held) act(run, { kind: 'hold', held: false }, 'user');
  const { hidden } = player.protocol.viewModel;
  const topic = topicOf(lessonPlayer);
  const { kind, headline } = outcomeAt({ run, index: latest(run).index, start, hidden, topic });
  return { ...fault, kind, headline };
}

/** From the most instructive outcome to the least. */
const KINDS: readonly Explanation['kind'][] = ['stuck', 'recovers', 'violated', 'unchanged'];

/** The most instructive fault, and one that ends differently. */
export function worthTrying(tried: readonly TriedFault[]): readonly TriedFault[] {
  const [first, ...rest] = tried
    .filter(({ kind }) => KINDS.includes(kind))
    .toSorted((a, b) => KINDS.indexOf(a.kind) - KINDS.indexOf(b.kind));
  if (!first) return [];
  const withoutNames = ({ headline }: TriedFault): string => headline.replace(/\b[A-Z]\d+\b/g, '');
  const others = rest.filter((one) => withoutNames(one) !== withoutNames(first));
  const second = others.find(({ kind }) => kind !== first.kind) ?? others[0];
  return second ? [first, second] : [first];
}
