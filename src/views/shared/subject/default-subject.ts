/** What a stop's picture is about if its author names nothing: the few messages that mattered, and what they changed. */
import { sameContent } from '../../../engine/fingerprint.ts';
import { nodeOf, type World } from '../../../engine/world.ts';
import { deletionsIn } from '../../../simulator/timeline/deletions.ts';
import { keyEventOf } from '../../../simulator/timeline/key-events.ts';
import { endOf, type MessageRecord, messagesUpTo, runStart } from '../../../simulator/timeline/messages.ts';
import type { Stretch } from '../../../simulator/timeline/schedule.ts';
import { emptySubject, type Subject } from '../../../simulator/timeline/subject.ts';
import { eventAt } from '../../../simulator/timeline/timeline.ts';
import { quorumsAt } from './quorums-at.ts';

/** How much a message matters. */
const [ROUTINE, ORDINARY, EFFECTIVE, DECISIVE] = [0, 1, 2, 3];
/** The most arrows that are kept: one broadcast in a cluster of seven. */
export const MOST_ARROWS = 6;

function weightOf(record: MessageRecord, { protocol: { facts, viewModel }, branch }: Stretch): number {
  const { message, cause, sent } = record;
  const ended = record.ended!;
  const before = branch.moments[ended.index - 1]!;
  const isHeartbeat = (one: MessageRecord | undefined): boolean =>
    one !== undefined && viewModel.messageDisplay(one.message, one.sent.world).shape === 'heartbeat';
  const isRoutine =
    viewModel.messageDisplay(message, sent.world).isRedundant === true ||
    isHeartbeat(record) ||
    (isHeartbeat(cause) && cause!.message.from === message.to);
  if (facts.isRefusal(message, sent.world)) return DECISIVE;
  if (endOf(ended) !== 'delivered') return isRoutine ? ROUTINE : EFFECTIVE;
  if (keyEventOf(facts, eventAt(branch, ended.index)!, ended.history, before.history)) return DECISIVE;
  const factsIn = (world: World): unknown => {
    const node = nodeOf(world, message.to);
    const { role, epoch = 0, vote = null } = facts.node(node, world);
    return [role, epoch, vote, facts.log(node)?.last ?? 0];
  };
  return !sameContent(factsIn(before.world), factsIn(ended.world))
    ? EFFECTIVE
    : isRoutine
      ? ROUTINE
      : ORDINARY;
}

/** Messages of one type stay or go together, because half a broadcast or half a quorum would mislead. */
function keptOf(
  ended: readonly MessageRecord[],
  flying: readonly MessageRecord[],
  stretch: Stretch,
): readonly MessageRecord[] {
  const linkOf = ({ message }: MessageRecord): string => `${message.from} ${message.to}`;
  const weights = new Map(ended.map((record) => [record, weightOf(record, stretch)]));
  const ranked = ended
    .filter((record) => weights.get(record) !== ROUTINE)
    .sort((a, b) => weights.get(b)! - weights.get(a)! || b.ended!.index - a.ended!.index);
  const kept: MessageRecord[] = [];
  for (const type of new Set(ranked.map(({ message }) => message.body.type))) {
    const ofType = ranked.filter(({ message }) => message.body.type === type);
    // A link shows its latest word, so that an old refusal does not stand beside a later success.
    const latest = [
      ...new Map(
        ofType.toSorted((a, b) => a.sent.index - b.sent.index).map((one) => [linkOf(one), one]),
      ).values(),
    ];
    // When all write to all, one receiver stands for the rest.
    const group =
      latest.length > MOST_ARROWS
        ? latest.filter(({ message }) => message.to === ofType[0]!.message.to)
        : latest;
    const taken = new Set([...kept, ...flying].map(linkOf));
    const isCrowded = kept.length > 0 && kept.length + flying.length + group.length > MOST_ARROWS;
    if (!isCrowded && !group.some((one) => taken.has(linkOf(one)))) kept.push(...group);
  }
  return kept;
}

/** Whether a message that has ended changed what the picture shows, or failed to. */
export const hasEffect = (record: MessageRecord, stretch: Stretch): boolean =>
  weightOf(record, stretch) >= EFFECTIVE;

export function defaultSubject(stretch: Stretch, withFlying = true): Subject {
  const { protocol, branch, to } = stretch;
  const from = Math.max(stretch.from, runStart(branch, to));
  const records = messagesUpTo(branch, to);
  const flying = records.filter(({ ended }) => withFlying && !ended);
  const ended = records.filter((record) => (record.ended?.index ?? 0) > from);
  const [before, after] = [branch.moments[from]!.world, branch.moments[to]!.world];
  const valueIn = (world: World, i: number): string | undefined =>
    protocol.viewModel.nodeDisplay(world.nodes[i]!, world).card?.find(({ strong }) => strong)?.text;
  // Two quorums already tell the story, and leave no room for arrows.
  const hasOutlines = quorumsAt(protocol.viewModel, branch, to).length > 1;
  return {
    ...emptySubject(to),
    messages: [...(hasOutlines ? [] : keptOf(ended, flying, stretch)), ...flying],
    changed: after.nodes
      .filter(({ up }, i) => up && valueIn(before, i) !== valueIn(after, i))
      .map(({ id }) => id),
    deletions: deletionsIn(protocol.facts, branch, from, to),
  };
}
