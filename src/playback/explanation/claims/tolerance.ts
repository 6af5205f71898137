/** Claims about a fault that the protocol tolerates. Their moment is the end of the run with the fault. */
import { absentees, lacksQuorum, type QuorumReach, reachesIn } from '../../../simulator/liveness/reach.ts';
import { latest } from '../../../simulator/drivers/run.ts';
import { isActive } from '../../../engine/node-faults.ts';
import { collectorsOf, needsOf } from '../../../engine/quorum.ts';
import { teachingOf } from '../../../engine/teaching.ts';
import { listInWords, pluralOf, withVerb } from '../../../engine/words.ts';
import { isCut, type NodeId, nodeOf } from '../../../engine/world.ts';
import { endOf } from '../../../simulator/timeline/messages.ts';
import type { Moment } from '../../../simulator/timeline/timeline.ts';
import { leaderIn } from '../../lab/workload.ts';
import { absentFrom } from '../analysis/differences.ts';
import { waitingIn } from '../analysis/forecast.ts';
import { lastOf } from '../analysis/futures.ts';
import { isGuaranteed, pastOf } from '../analysis/guarantees.ts';
import { shownBound } from '../display-text.ts';
import { departuresIn, isBounded } from '../analysis/departures.ts';
import { claimKind } from './claim.ts';
import type { Compared } from './effects.ts';

export interface Tolerated {
  readonly compared: Compared;
}

/** A request was served while the `lost` nodes were out of reach. An `actor` has led throughout, or is the client that was served. */
export const worksWithout = claimKind(
  'works without',
  (context, { compared: { futures, lost, witness } }: Tolerated) => {
    const { protocol, world } = context;
    const last = lastOf(futures.actual);
    const absent = absentFrom(context, latest(last.run).world, witness);
    const [was, is] = [futures.fork.world, world, latest(last.run).world].map((one) =>
      leaderIn(protocol, one),
    );
    const isServed = last.isTested || (last.isFruitful && last.isLive && last.probe !== undefined);
    // A side of a partition that can carry on too is not done without.
    const reaches = reachesIn(protocol, world);
    const isOut = (id: NodeId): boolean =>
      !isActive(nodeOf(world, id)) ||
      (reaches?.every(({ node, suffices }) => !suffices || node !== id) ??
        nodeOf(world, id).kind === 'client');
    const hasLed =
      lost.some((id) => nodeOf(world, id).kind !== 'client') &&
      was?.id === witness &&
      is?.id === witness &&
      was.epoch === is.epoch;
    // Where only some links of a node fail, the others may go on using it.
    const isPartial = absentees(protocol, world, witness, lost).some((one) => one.onlyFrom ?? one.oneWay);
    const hasFinished = last.events.some(({ kind, subject }) => kind === 'completed' && subject === witness);
    return (
      lost.length > 0 &&
      lost.every((id) => absent.includes(id) && isOut(id)) &&
      isServed &&
      (hasLed || !isPartial || hasFinished) && {
        nodes: lost,
        actor: hasLed || isPartial ? witness : undefined,
      }
    );
  },
  ({ nodes, actor }) => `${actor ? `${actor} carries` : 'The others carry'} on without ${listInWords(nodes)}`,
);

/** Where nobody is left to make a request, a count is all that shows a tolerated fault. */
export const stillQuorum = claimKind(
  'still quorum',
  ({ protocol, world }, { compared: { lost, witness } }: Tolerated) => {
    const reach = reachesIn(protocol, world)?.find(({ node, suffices }) => node === witness && suffices);
    const nodes = lost.filter((id) => reach?.absent.some(({ node }) => node === id));
    return nodes.length > 0 && { nodes };
  },
  ({ nodes }) => `A quorum remains without ${listInWords(nodes)}`,
);

export const rejoins = claimKind(
  'rejoins',
  ({ protocol, world }, { compared: { regained, witness } }: Tolerated) => {
    const reach = reachesIn(protocol, world)?.find(({ node }) => node === witness);
    const epochOf = (id: NodeId): number | undefined => protocol.facts.node(nodeOf(world, id), world).epoch;
    // A replica that is still in an older epoch has no part in this one's quorums.
    const nodes = regained.filter(
      (id) => reach?.present.includes(id) && (!protocol.commitment || epochOf(id) === epochOf(witness)),
    );
    return nodes.length > 0 && { nodes };
  },
  ({ nodes }) => `${withVerb(nodes, 'counts', 'count')} toward the quorum again`,
);

export const back = claimKind(
  'back',
  (context, { compared: { regained, witness, futures } }: Tolerated & { readonly isHeadline?: true }) => {
    const nodes = regained.filter((id) => !absentFrom(context, context.world, witness).includes(id));
    return (
      nodes.length > 0 && { nodes, wasCut: nodes.every((id) => isActive(nodeOf(futures.fork.world, id))) }
    );
  },
  ({ nodes, wasCut, compared, isHeadline }) =>
    `${wasCut ? `${compared.witness} is connected to ${nodes.length > 2 ? 'the other side' : listInWords(nodes)} again` : withVerb(nodes, 'is back', 'are back')}${isHeadline ? '' : '.'}`,
);

/** `itself, S2 and S3`. */
const membersInWords = ({ node, present }: QuorumReach): string =>
  listInWords([...(present.includes(node) ? ['itself'] : []), ...present.filter((id) => id !== node)]);

/** One node's count says nothing about a further failure, because its voters may need quorums of their own. */
export const quorumCount = claimKind(
  'quorum count',
  (
    { protocol, world },
    { node }: { readonly node: NodeId; readonly now?: 'now' | 'still'; readonly until?: number },
  ) => {
    const reach = reachesIn(protocol, world)?.find((one) => one.node === node && one.suffices);
    return reach?.present.every((id) => !isCut(world, node, id)) && { reach };
  },
  ({ node, now = 'still', reach }, { protocol, world }) => {
    const { need, present, hasOutsiders, isJoint, leads } = reach;
    const voters =
      hasOutsiders || isJoint
        ? listInWords(need.voters.toSorted())
        : `the ${need.voters.length} ${pluralOf(need.noun)}`;
    const purpose =
      teachingOf(protocol).quorumFor ??
      (leads && protocol.commitment && protocol.facts.log(nodeOf(world, node))?.last ? ' to commit' : '');
    const liars = present.filter((id) => id in world.byzantine);
    return `${isJoint ? 'In its joint configuration, ' : ''}${node} needs ${need.needed} of ${voters}${purpose}, and ${now} reaches ${present.length === need.voters.length ? 'all of them' : membersInWords(reach)}.${liars.length > 0 ? ` That includes the Byzantine ${listInWords(liars)}.` : ''}`;
  },
);

/** No node had a quorum before the action. */
export const quorumRestored = claimKind(
  'quorum restored',
  ({ protocol, world }, { compared: { witness, regained, futures } }: Tolerated) => {
    const reach = reachesIn(protocol, world)?.find(({ node, suffices }) => node === witness && suffices);
    const nodes = regained.filter((id) => reach?.present.includes(id));
    return nodes.length > 0 && lacksQuorum(protocol, futures.fork.world) && { nodes, reach: reach! };
  },
  ({ nodes, reach, compared: { futures } }) => {
    const woken = nodes.filter((id) => !isActive(nodeOf(futures.fork.world, id)));
    if (woken.join() === reach.node)
      return `${reach.node} is back, and reaches a quorum again: ${membersInWords(reach)}.`;
    return `${woken.length > 0 ? `With ${listInWords(woken)} back, ` : ''}${reach.node} reaches a quorum again: ${membersInWords(reach)}.`;
  },
);

/** The claim's moment is the first commit after the action, before which no node had a quorum. */
export const commitsResume = claimKind(
  'commits resume',
  ({ protocol, world }, { compared: { futures } }: Tolerated) =>
    protocol.commitment !== undefined &&
    lacksQuorum(protocol, futures.fork.world) &&
    !lacksQuorum(protocol, world),
  () => 'A quorum is back, and commits resume',
);

export const noVote = claimKind(
  'no vote',
  ({ protocol, world }, { compared: { lost, regained, futures } }: Tolerated) => {
    const needs = [futures.fork.world, world]
      .flatMap((one) => collectorsOf(protocol, one))
      .flatMap((one) => one.needs);
    const nodes = [...lost, ...regained];
    const areClients = nodes.every((id) => nodeOf(world, id).kind === 'client');
    const isIdle =
      areClients && protocol.waiting?.(futures.fork.world).every((id) => !nodes.includes(id)) === true;
    const hasAsked = nodes.every((id) => waitingIn(protocol, futures.fork.world).includes(id));
    return (
      (needs.length > 0 || isIdle) &&
      nodes.length > 0 &&
      !needs.some(({ voters }) => nodes.some((id) => voters.includes(id))) && {
        nodes,
        areClients,
        isIdle,
        hasAsked,
      }
    );
  },
  ({ nodes, areClients, isIdle, hasAsked, compared: { lost } }, { protocol }) => {
    const them = nodes.length > 1 ? 'them' : 'it';
    if (!areClients) return `${withVerb(nodes, 'has', 'have')} no vote, so no quorum depends on ${them}.`;
    const clients = withVerb(nodes, 'is a client', 'are clients');
    if (hasAsked && lost.length > 0 && protocol.commitment)
      return `${withVerb(nodes, 'had already sent its request', 'had already sent their requests')}, and no quorum depends on a client.`;
    if (!isIdle) return `${clients}, so no quorum depends on ${them}.`;
    return `${clients} with no request under way, so ${lost.length > 0 ? `no other node needs ${them}` : 'there is nothing to send again'}.`;
  },
);

export const fallsBehind = claimKind(
  'falls behind',
  ({ protocol, world, branch }, { compared: { lost, witness, futures } }: Tolerated) => {
    const { facts } = protocol;
    const voters = needsOf(protocol, world, nodeOf(world, witness)).flatMap((need) => need.voters);
    const lastAt = (id: NodeId, then = world): number => facts.log(nodeOf(then, id))?.last ?? Infinity;
    const { fork } = futures;
    const nodes =
      lastAt(witness) > lastAt(witness, fork.world)
        ? lost.filter(
            (id) => (voters.length === 0 || voters.includes(id)) && lastAt(id) <= lastAt(witness, fork.world),
          )
        : [];
    const isNew = (one: Moment): boolean =>
      one.index > fork.index && lastAt(witness, one.world) > lastAt(witness, fork.world);
    return nodes.length > 0 && { nodes, until: branch.moments.findIndex(isNew) };
  },
  ({ nodes }) => `${withVerb(nodes, 'misses', 'miss')} the new entries.`,
);

/** The run has come to rest, and nothing has sent the nodes that are back what they missed. */
export const staysBehind = claimKind(
  'stays behind',
  ({ protocol: { facts }, world }, { compared: { regained, futures } }: Tolerated) => {
    const lengths = world.nodes.flatMap((node) => facts.log(node)?.last ?? []);
    const nodes = regained.filter(
      (id) => (facts.log(nodeOf(world, id))?.last ?? Infinity) < Math.max(...lengths),
    );
    return futures.actual.forecast.isIdle && nodes.length > 0 && { nodes };
  },
  ({ nodes }) =>
    `${withVerb(nodes, 'is', 'are')} still behind, because so far nothing sends ${nodes.length > 1 ? 'them what they have' : 'it what it has'} missed.`,
);

/** The bound on faults that the figure shows, if it counts every kind of fault in the run. */
export const bound = claimKind(
  'bound',
  (context) => {
    const { protocol, moment, index, world } = context;
    const shown = shownBound(protocol, moment);
    const isCounted = (one: Moment): boolean =>
      endOf(one) === 'lost' && !(one.message!.from in world.byzantine);
    const hasLosses = pastOf(context, index).some(isCounted);
    const departures = departuresIn(context, pastOf(context, index));
    const countsAll = departures.every((one) => isBounded(protocol, one));
    // The figure takes the late copy of a punctual message for a fault.
    const hasCopies =
      world.network.duplication > 0 ||
      pastOf(context, index).some(({ action }) => action?.kind === 'duplicate');
    return (
      shown &&
      countsAll &&
      (shown.holds || (!hasCopies && departures.length > 0)) &&
      world.off.length === 0 &&
      moment.broken.length === 0 && { shown, hasLosses }
    );
  },
  ({ shown: { holds, says }, hasLosses }, { protocol }) =>
    holds
      ? `The faults are within the bound: ${says}`
      : `No property is violated, although the run exceeds the bound${hasLosses && teachingOf(protocol).hasTraitors ? ', toward which lost messages count' : ''}. ${says}`,
);

export const whyTolerated = claimKind(
  'why tolerated',
  (context) =>
    teachingOf(context.protocol).tolerance !== undefined &&
    context.world.off.length === 0 &&
    isGuaranteed(context, context.index),
  (_, { protocol }) => teachingOf(protocol).tolerance!,
);

export const unusedLinks = claimKind(
  'unused links',
  (
    _,
    {
      compared: {
        futures: { actions, fork, actual },
      },
    }: Tolerated,
  ) =>
    actions.length > 0 &&
    actions.every(({ action }) => action!.kind === 'cut') &&
    !lastOf(actual)
      .run.branch.moments.slice(fork.index + 1)
      .some(
        (one) =>
          endOf(one) === 'lost' &&
          actions.some(
            ({ action }) =>
              action!.kind === 'cut' &&
              action.links.some(([from, to]) => one.message!.from === from && one.message!.to === to),
          ),
      ),
  () => 'No message has to cross the cut for now.',
);
