/** Claims about who leads, and why there is an election. */
import { absenceInWords } from '../../../simulator/liveness/reach-in-words.ts';
import { absentees, reachesIn } from '../../../simulator/liveness/reach.ts';
import { entryAt, type Leader, leadersOf, newestOf } from '../../../engine/facts.ts';

import { teachingOf } from '../../../engine/teaching.ts';
import { displayName } from '../../../engine/view-model.ts';
import { isMetBy, needsOf } from '../../../engine/quorum.ts';
import { type MessageRecord, messagesUpTo } from '../../../simulator/timeline/messages.ts';
import type { Moment } from '../../../simulator/timeline/timeline.ts';
import { capitalized, listInWords, withVerb } from '../../../engine/words.ts';
import { entryText } from '../display-text.ts';
import { repliesInWords } from '../phrases.ts';
import { isCut, type Node, type NodeId, nodeOf, nodesOf, type World } from '../../../engine/world.ts';
import { decidesOnce, leaderIn } from '../../lab/workload.ts';
import { keyEventAt } from '../analysis/events.ts';
import { type Forecast, RESTLESS } from '../analysis/forecast.ts';
import type { Future } from '../analysis/futures.ts';
import { pastOf } from '../analysis/guarantees.ts';
import { lastChange } from '../analysis/last-change.ts';
import { isDelivered } from '../analysis/replacement.ts';
import { claimKind, type RunContext, contextAt } from './claim.ts';
import type { Compared } from './effects.ts';

const epochOf = ({ protocol }: RunContext, world: World, id: NodeId): number =>
  protocol.facts.node(nodeOf(world, id), world).epoch ?? 0;

/** The newest leader before the context's moment. */
export function predecessorOf(context: RunContext): Leader | undefined {
  let found: Leader | undefined;
  // A newer leader may have crashed or stepped down, and left only a stale one.
  for (const { world } of pastOf(context, context.index - 1).toReversed()) {
    const leader = newestOf(leadersOf(context.protocol.facts, world));
    if (leader && leader.epoch > (found?.epoch ?? -1)) found = leader;
    const epoch = found?.epoch ?? -1;
    if (world.nodes.every(({ id }) => epochOf(context, world, id) <= epoch)) break;
  }
  return found;
}

/** The claim's moment is an election. With `isSupposed`, it is one that only a new request would bring about. With `since`, nobody else has led in between. */
export const takesOver = claimKind(
  'takes over',
  (
    context,
    { since }: { readonly isSupposed?: boolean; readonly follows?: true; readonly since?: number },
  ) => {
    const [event, old] = [keyEventAt(context, context.index), predecessorOf(context)];
    return (
      event?.kind === 'elected' &&
      old !== undefined &&
      old.id !== event.subject &&
      (since === undefined || old.epoch <= (predecessorOf(contextAt(context, since + 1))?.epoch ?? -1)) && {
        leader: event.subject!,
        old: old.id,
      }
    );
  },
  ({ leader, old, isSupposed, follows }) => {
    if (follows) return `and ${leader} takes over`;
    return isSupposed ? `${leader} would take over at the next request` : `${leader} takes over from ${old}`;
  },
);

/** The claim's moment is an election, and `messages` are its evidence. */
export const wins = claimKind(
  'wins',
  (context, { messages }: { readonly messages: readonly MessageRecord[]; readonly isLater?: boolean }) => {
    const { protocol, world, moment } = context;
    const event = keyEventAt(context, context.index);
    if (event?.kind !== 'elected') return false;
    const leader = event.subject!;
    const supporters = messages
      .flatMap(({ message: { from, to, body } }) =>
        to === leader && body.type === moment.message?.body.type ? from : [],
      )
      .sort();
    const needs = needsOf(protocol, world, nodeOf(world, leader));
    return (
      supporters.length > 0 &&
      needs.length > 0 &&
      isMetBy(needs, [leader, ...supporters]) && {
        leader,
        supporters,
        epoch: event.epoch,
        voters:
          needs.length === 1 && needs[0]!.voters.length < nodesOf(world, nodeOf(world, leader).kind).length
            ? needs[0]!.voters
            : undefined,
      }
    );
  },
  ({ leader, supporters, epoch, voters, isLater }, { protocol, moment }) =>
    protocol.rotatesLeader
      ? `${isLater ? 'Later it' : 'It'} is ${leader}’s turn in ${protocol.epoch} ${epoch}, which starts once ${withVerb(supporters, 'has', 'have')} joined it.`
      : `${isLater ? 'Later, ' : ''}${leader} wins ${protocol.epoch} ${epoch} with ${repliesInWords(protocol, moment.message!.body.type)} from ${listInWords([...new Set(['itself', ...supporters])])}${voters ? `, a quorum of ${listInWords(voters)}` : ''}.`,
);

/** The claim's moment is the end of a run in which nobody is elected after moment `since`. */
export const remainsLeader = claimKind(
  'remains leader',
  ({ protocol, branch, world }, { since }: { readonly since: number }) => {
    const [was, is] = [
      newestOf(leadersOf(protocol.facts, branch.moments[since]!.world)),
      leaderIn(protocol, world),
    ];
    return is && was?.id === is.id && was.epoch === is.epoch && { leader: is.id };
  },
  ({ leader }) => `${leader} goes on leading`,
);

/** The claim's moment is the step in which a node gives up on the leader. */
export const missesLeader = claimKind(
  'misses leader',
  (context) => {
    const { action } = context.moment;
    const old = predecessorOf(context);
    if (action?.kind !== 'fire' || !old || context.moment.by === 'user' || old.id === action.node)
      return false;
    const absent = absentees(context.protocol, context.world, action.node, [old.id], true);
    return (
      (absent.length > 0 || old.id in context.world.byzantine) && { node: action.node, old: old.id, absent }
    );
  },
  ({ node, old, absent }, { protocol }) =>
    absent.length > 0
      ? `${absenceInWords(absent, node)}, so ${teachingOf(protocol).timeout ?? `${node} stops hearing from it and times out`}.`
      : `${node} times out and blames ${old}, because it cannot tell a faulty leader from a slow network.`,
);

/** The claim's moment is the step in which a leader steps down for a message from a higher epoch. */
export const higherEpoch = claimKind(
  'higher epoch',
  (context, _: { readonly isHeadline?: true; readonly isShort?: true }) => {
    const {
      protocol,
      branch,
      index,
      world,
      moment: { message },
    } = context;
    const event = keyEventAt(context, index);
    // Where nodes may lie, the epoch in one message deposes nobody.
    if (event?.kind !== 'deposed' || !message || protocol.tolerates) return false;
    const [leader, rival, epoch] = [event.subject!, message.from, epochOf(context, world, message.from)];
    if (
      epoch <= epochOf(context, branch.moments[index - 1]!.world, leader) ||
      event.because === 'not a member'
    )
      return false;
    const hasEpoch = (node: Node, then: World): boolean =>
      (protocol.facts.node(node, then).epoch ?? 0) >= epoch;
    // The rival may only have passed on what another node began.
    const timedOut = [nodeOf(world, rival), ...world.nodes].find(
      (node) =>
        epochOf(context, world, node.id) === epoch &&
        lastChange(branch, index, node.id, hasEpoch).action?.kind === 'fire',
    );
    const hasLeader = leadersOf(protocol.facts, world).some((one) => one.epoch >= epoch);
    return { leader, rival, epoch, type: message.body.type, timedOut: hasLeader ? undefined : timedOut?.id };
  },
  ({ leader, rival, epoch, type, timedOut, isHeadline, isShort }, { protocol }) =>
    isShort
      ? `When ${leader} leads, it steps down as soon as it sees the higher ${protocol.epoch} in ${rival}’s ${displayName(protocol, type)}.`
      : isHeadline
        ? `${rival}’s higher ${protocol.epoch} makes ${leader} step down`
        : `${timedOut ?? rival} ${timedOut ? `has raised its ${protocol.epoch} to ${epoch} by timing out${timedOut === rival ? '' : `, and ${rival} has learned of it`}` : `is in ${protocol.epoch} ${epoch}`}. ${leader} sees that ${protocol.epoch} in ${rival}’s ${displayName(protocol, type)} and steps down.`,
);

/** The figure shows a second crown. With `node`, the claim is about that one. */
export const staleLeader = claimKind(
  'stale leader',
  (context, { node }: { readonly node?: NodeId }) => {
    const { protocol, branch, index, world } = context;
    const leaders = leadersOf(protocol.facts, world);
    const newest = newestOf(leaders);
    const stale = leaders.find(
      ({ id, epoch }) => epoch < newest!.epoch && !(id in world.byzantine) && (node ?? id) === id,
    );
    if (!stale) return false;
    // In some protocols, a leader needs more than one message to give way.
    const hasHeard = messagesUpTo(branch, index).some(
      (one) =>
        one.message.to === stale.id &&
        isDelivered(one) &&
        epochOf(context, one.sent.world, one.message.from) >= newest!.epoch,
    );
    const until = branch.moments.findIndex((one) =>
      leadersOf(protocol.facts, one.world).some(
        ({ id, epoch }) => id === newest!.id && epoch === newest!.epoch,
      ),
    );
    return { stale, newest: newest!, hasHeard, until };
  },
  ({ stale, newest, node, hasHeard }, { protocol: { epoch } }) => {
    if (hasHeard)
      return `${stale.id} still believes that it leads, although ${newest.id} leads ${epoch} ${newest.epoch}.`;
    return node
      ? `By now ${newest.id} leads ${epoch} ${newest.epoch}, but ${stale.id} has not heard of it.`
      : `${stale.id} still believes that it leads, because it has not heard of ${newest.id}’s ${epoch} ${newest.epoch}.`;
  },
);

/** The claim's moment is the end of a `future` in which no election came, although the leader cannot be heard. It introduces the trial. */
export const awaitsRequest = claimKind(
  'awaits request',
  (_, { future: { forecast, trial } }: { readonly future: Future }) =>
    !forecast.events.some(({ kind }) => kind === 'elected') && { requester: trial()!.probe!.node },
  ({ requester }) =>
    `The replicas replace their leader only when a request has to wait, so suppose that ${requester} makes one.`,
);

/** The claim's moment is the end of a run in which the last leader has stopped or lost its quorum, and no timer runs. */
export const awaitsTimers = claimKind(
  'awaits timers',
  (context, _: { readonly isHeadline?: true }) => {
    const { protocol, world } = context;
    const able =
      world.held && !decidesOnce(protocol)
        ? reachesIn(protocol, world)?.filter(({ suffices }) => suffices)
        : undefined;
    const old = able?.length && !able.some(({ leads }) => leads) && predecessorOf(context);
    const absent = old ? absentees(protocol, world, able[0]!.node, [old.id], true) : [];
    return absent.length > 0 && { absent, node: able![0]!.node };
  },
  ({ absent, node, isHeadline }) =>
    isHeadline
      ? `Nobody replaces ${absent[0]!.node} while the timers are paused`
      : `${absenceInWords(absent, node)}, but the others can notice that only by timing out.`,
);

/** The claim's moment is the start of an epoch, where nodes lead in turn. */
export const skipsTurn = claimKind(
  'skips turn',
  (context, _: { readonly isLater?: boolean | undefined }) => {
    const { protocol, world } = context;
    const [event, old] = [keyEventAt(context, context.index), predecessorOf(context)];
    if (!protocol.rotatesLeader || event?.kind !== 'elected' || !old) return false;
    const ids = nodesOf(world, nodeOf(world, old.id).kind).map(({ id }) => id);
    const turnOf = (epoch: number): NodeId => ids[(ids.indexOf(old.id) + epoch - old.epoch) % ids.length]!;
    const epoch = event.epoch! - 1;
    const absent = epoch > old.epoch ? absentees(protocol, world, event.subject!, [turnOf(epoch)]) : [];
    const hasLed = (one: Moment): boolean =>
      leadersOf(protocol.facts, one.world).some((leader) => leader.epoch === epoch);
    return (
      absent.length > 0 &&
      turnOf(epoch + 1) === event.subject &&
      !pastOf(context, context.index).some(hasLed) && { epoch, absent }
    );
  },
  ({ epoch, absent, isLater }, { protocol }) =>
    `${capitalized(protocol.epoch)} ${epoch} ${isLater ? 'will be' : 'is'} passed over, because it is ${absent[0]!.node}’s turn and ${absenceInWords(absent)}.`,
);

/** Nodes that the action has cut off begin an election at moment `since`, without a quorum for it. */
export const electsAlone = claimKind(
  'elects alone',
  ({ protocol, branch, world }, { compared: { lost, futures } }: { readonly compared: Compared }) => {
    const short = reachesIn(protocol, world)?.filter(
      ({ node, suffices }) => !suffices && lost.includes(node),
    );
    const electing = (then: World): readonly NodeId[] =>
      (short ?? []).flatMap(({ node }) =>
        protocol.facts.node(nodeOf(then, node), then).isElecting ? node : [],
      );
    const start =
      short?.length && electing(futures.fork.world).length === 0
        ? branch.moments.slice(futures.fork.index + 1).find((one) => electing(one.world).length > 0)
        : undefined;
    return start && !decidesOnce(protocol) && { node: electing(start.world)[0]!, since: start.index };
  },
  ({ node }, { protocol }) =>
    `On its side of the cut, ${node} starts ${protocol.rotatesLeader ? `a ${protocol.epoch} change` : 'an election'}, but cannot reach a quorum for it.`,
);

/** A leader's log ends with an entry of an earlier epoch, which it may not commit by counting copies. */
export const awaitsOwnEntry = claimKind(
  'awaits own entry',
  ({ protocol: { facts, commitment }, world }, { node }: { readonly node: NodeId }) => {
    const { leads, epoch = 0 } = facts.node(nodeOf(world, node), world);
    const log = facts.log(nodeOf(world, node));
    const entry = log && entryAt(log, log.last);
    return (
      commitment?.countsOwnEpoch === true &&
      world.off.length === 0 &&
      leads &&
      entry !== undefined &&
      entry.epoch < epoch &&
      log!.committed < log!.last && { position: log!.last, epoch: entry.epoch }
    );
  },
  ({ node, position, epoch }, { protocol, world }) =>
    `${node} still does not count ${entryText(protocol, nodeOf(world, node), position)} as committed, because that entry is from an earlier ${protocol.epoch}, ${epoch}.`,
);

export const restless = claimKind(
  'restless',
  ({ protocol }, { forecast: { events, run } }: { readonly forecast: Forecast }) => {
    const { world } = run.branch.moments.at(-1)!;
    const electing = world.nodes.filter((node) => node.up && protocol.facts.node(node, world).isElecting);
    const isNextDue = electing.length > 0 && 2 * electing.length > nodesOf(world, electing[0]!.kind).length;
    return events.filter(({ kind }) => kind === 'elected').length + Number(isNextDue) >= RESTLESS;
  },
  () => 'One leader after another is deposed',
);

export const neverWins = claimKind(
  'never wins',
  ({ protocol, world }, { forecast: { events } }: { readonly forecast: Forecast }) => {
    const losers = new Set(events.flatMap(({ kind, subject }) => (kind === 'lost election' ? subject! : [])));
    const winner = events.findLast(({ kind }) => kind === 'elected')?.subject;
    const nodes = [...losers]
      .filter((id) => winner === undefined || !isCut(world, id, winner))

      .filter((id) => !events.some(({ kind, subject }) => kind === 'elected' && subject === id))
      .sort();

    const needs = winner === undefined ? [] : needsOf(protocol, world, nodeOf(world, winner));
    return (
      nodes.length > 0 && {
        nodes,
        until: Math.max(
          ...nodes.map(
            (id) => events.find(({ kind, subject }) => kind === 'lost election' && subject === id)!.index,
          ),
        ),
        isRemoved: needs.length > 0 && needs.every(({ voters }) => nodes.every((id) => !voters.includes(id))),
      }
    );
  },
  ({ nodes, isRemoved }, { protocol }) =>
    `${isRemoved ? `${withVerb(nodes, 'is', 'are')} no longer in the leader’s configuration, and so ${nodes.length > 1 ? 'get' : 'gets'} no heartbeats. ${nodes.length > 1 ? 'They keep' : 'It keeps'}` : withVerb(nodes, 'keeps', 'keep')} timing out without winning, and each attempt raises the ${protocol.epoch}.`,
);
