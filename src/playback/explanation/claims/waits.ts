/** Claims about what a node waits for. */
import { absenceInWords } from '../../../simulator/liveness/reach-in-words.ts';
import { absentees } from '../../../simulator/liveness/reach.ts';
import { displayName } from '../../../engine/view-model.ts';
import { listInWords } from '../../../engine/words.ts';
import { type NodeId, nodeOf } from '../../../engine/world.ts';
import { waitsAt } from '../../../simulator/timeline/waits.ts';
import { decidesOnce } from '../../lab/workload.ts';
import { keyEventAt } from '../analysis/events.ts';
import { waitingIn } from '../analysis/forecast.ts';
import { lastChange } from '../analysis/last-change.ts';
import { isDrawn, timerEvent } from '../display-text.ts';
import { repliesInWords } from '../phrases.ts';
import { isSameValue } from '../../../engine/facts.ts';
import { claimKind, contextAt } from './claim.ts';
import { resultFor } from './stalls.ts';
import { needsOf } from '../../../engine/quorum.ts';

/** What a node has of the quorum that it collects, or whom it has asked. Without either, the protocol says that it waits. */
export const waits = claimKind(
  'waits',
  (context, { node }: { readonly node: NodeId }) => {
    const { protocol, branch, index, world } = context;
    const own = nodeOf(world, node);
    const { isElecting, role, decision } = protocol.facts.node(own, world);
    const waitsThen = (at: number): ReturnType<typeof waitsAt> =>
      waitsAt(protocol, branch, at).filter((one) => one.node === node);
    // What a node was collecting before an election is of no use to it now.
    const start =
      isElecting &&
      lastChange(branch, index, node, (one, then) => protocol.facts.node(one, then).isElecting).index;
    const abandoned = start
      ? waitsThen(start - 1).flatMap((one) => ('needed' in one ? [one.awaits] : []))
      : [];
    const all = waitsThen(index).filter(
      (one) => !('needed' in one) || !abandoned.includes(one.awaits) || !protocol.rotatesLeader,
    );
    // Rules come in the order of a request's phases, and those of a change of leader come last.
    const wait = isElecting ? all.findLast((one) => 'request' in one || one.position === undefined) : all[0];
    const isInRound =
      protocol.inRounds === true && decision === undefined && Object.keys(own.timers).length > 0;
    const log = protocol.facts.log(own);
    // A node that is up to date may count messages without needing them.
    const hasWork = !log || log.last > log.committed;
    const isListed =
      waitingIn(protocol, world).includes(node) || isElecting || role === 'blocked' || role === 'recovering';
    return (
      own.up &&
      (isListed || isInRound || (wait !== undefined && decision === undefined && hasWork)) && {
        wait,
        isInRound,
        isElecting,
      }
    );
  },
  ({ node, wait, isInRound, isElecting }, context) => {
    const { protocol } = context;
    if (isElecting && protocol.rotatesLeader && !(wait && 'needed' in wait))
      return `${node} waits for the new ${protocol.epoch} to start.`;
    const own = nodeOf(context.world, node);
    // A vote that is broadcast asks for no answer.
    const isAsking =
      own.kind === 'client' ||
      (decidesOnce(protocol) && !needsOf(protocol, context.world, own)[0]?.isBroadcast);
    if (!wait || ('request' in wait && !isAsking))
      return `${node} waits for ${isInRound ? 'the end of the round' : resultFor(context, node)}.`;
    if ('request' in wait)
      return `${node} waits for ${resultFor(context, node)}, and its ${displayName(protocol, wait.request)} to ${listInWords(wait.missing)} is unanswered.`;
    const replies = wait.awaits ? repliesInWords(protocol, wait.awaits) : 'replies';
    return `${node} has ${wait.had.length} of the ${wait.needed} ${replies} that it needs${wait.position === undefined ? '' : ` for position ${wait.position}`}${wait.had.includes(node) ? ', counting its own' : ''}.`;
  },
);

export const absent = claimKind(
  'absent',
  ({ protocol, world }, { node, among }: { readonly node: NodeId; readonly among: readonly NodeId[] }) => {
    const found = absentees(
      protocol,
      world,
      node,
      among.filter((id) => isDrawn(protocol, world, id)),
    );
    return found.length > 0 && { found };
  },
  ({ found, node }) => `${absenceInWords(found, node)}.`,
);

/** The claim's moment is the step that ends a node's wait in a forecast. */
export const waitEnds = claimKind(
  'wait ends',
  (context, { node, since }: { readonly node: NodeId; readonly since: number }) => {
    if (context.moment.fired[0]?.node !== node) return false;
    const [was, is] = [contextAt(context, since), context].map((one) => waits(one, { node })?.terms);
    const [old, now] = [was!.wait, is?.wait].map((wait) =>
      wait && 'needed' in wait ? [wait.awaits, wait.position] : undefined,
    );
    // A node that has its quorum may go on to wait for the next.
    // In an election, though, what counts is its end.
    const { isElecting, leads } = context.protocol.facts.node(nodeOf(context.world, node), context.world);
    // A client may go straight on to its next request.
    const event = keyEventAt(context, context.index);
    const isServed = (event?.kind === 'answered' || event?.kind === 'completed') && event.subject === node;
    const { world: then } = context.branch.moments[since]!;
    const wasElecting = context.protocol.facts.node(nodeOf(then, node), then).isElecting;
    return (
      (!is ||
        isServed ||
        (wasElecting && !isElecting) ||
        (!isElecting && old !== undefined && !isSameValue(old, now))) && {
        isCounted: old !== undefined,
        isDefeated:
          wasElecting &&
          !isElecting &&
          !leads &&
          context.protocol.commitment !== undefined &&
          context.protocol.rotatesLeader !== true,
      }
    );
  },
  ({ node, since, isCounted, isDefeated }, { protocol, branch, world, moment: { message, action } }) => {
    const cause = message
      ? `${displayName(protocol, message.body.type)} from ${message.from} arrives`
      : action!.kind === 'fire'
        ? timerEvent(protocol, action)
          ? `it ${timerEvent(protocol, action)}`
          : `its ${displayName(protocol, action.timer)} timer expires`
        : 'it gets a command';
    const delay = Math.round(world.now - branch.moments[since]!.world.now);
    const when = delay > 0 ? `in ${delay} ms` : 'at once';
    return isCounted && action!.kind === 'fire'
      ? `If the run goes on by itself, ${cause} ${when}, before it has enough.`
      : `If the run goes on by itself, ${isDefeated ? `${node} gives up` : 'this wait ends'} ${when}, when ${cause}.`;
  },
);
