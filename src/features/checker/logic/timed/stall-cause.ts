/** Names the reason why a stalled run repeats, from the events of a round. */
import type { Protocol } from '../../../../engine/protocol.ts';
import { listInWords } from '../../../../engine/words.ts';
import { isCut, type NodeId, nodeOf } from '../../../../engine/world.ts';
import { quorumTest } from '../../../../simulator/liveness/connected-quorum.ts';
import { absentees, reachesIn } from '../../../../simulator/liveness/reach.ts';
import {
  eventsOf,
  nodesWithVerb,
  nodesIn,
  type RoundEvent,
  sendersIn,
  type StalledRound,
} from './round-events.ts';
import { highestEpoch, leaderOf, serversOf } from '../../../../simulator/liveness/time-scale.ts';

type Cause = (protocol: Protocol, round: StalledRound) => string | undefined;

/** The running, correct servers. */
const workingIn = ({ world }: StalledRound): readonly NodeId[] =>
  serversOf(world).filter((id) => nodeOf(world, id).up && !(id in world.byzantine));

const deposedLeader: Cause = ({ epoch }, round) => {
  const [leader] = eventsOf(round, 'elected');
  if (!leader || !round.raisesEpoch) return undefined;
  const rivals = eventsOf(round, 'starts').filter(
    (one) =>
      one.node !== leader.node &&
      one.index > leader.index &&
      (one.epoch ?? -Infinity) > (leader.epoch ?? -Infinity),
  );
  const deaf = rivals.find(({ node }) => isCut(round.world, leader.node, node));
  if (deaf) {
    const hearsNobody = serversOf(round.world).every(
      (id) => id === deaf.node || isCut(round.world, id, deaf.node),
    );
    const lost = hearsNobody
      ? `No server’s messages reach ${deaf.node}, so whoever leads,`
      : `Messages from ${leader.node} do not reach ${deaf.node}, so`;
    return `A leader is elected and then deposed by a server that cannot hear it. ${lost} ${deaf.node} times out and starts a higher ${epoch}.`;
  }
  const nodes = nodesIn(rivals);
  return nodes.length > 0
    ? `No ${leader.title} lasts. Before ${leader.node} has finished its work, ${nodesWithVerb(nodes, 'time')} out and ${nodes.length > 1 ? 'start' : 'starts'} a higher ${epoch}.`
    : `No ${leader.title} lasts: the ${epoch} of ${leader.node} is followed by a higher one before its work is done.`;
};

const failedElection: Cause = (protocol, round) => {
  const starts = eventsOf(round, 'starts');
  if (eventsOf(round, 'elected').length > 0 || leaderOf(protocol, round.world)) return undefined;
  const failed = starts.filter(({ isShort }) => isShort);
  if (failed.length === 0) return undefined;
  const rivals = nodesIn(
    starts.filter(
      (one) => one.role === 'candidate' && one.epoch !== undefined && one.epoch === starts.at(-1)!.epoch,
    ),
  );
  if (rivals.length > 1)
    return `The election ends in a split vote. ${listInWords(rivals)} become candidates in the same ${protocol.epoch}, so none of them collects a quorum, and they all time out and try again.`;
  const nodes = nodesIn(failed);
  const refusers = nodesIn(eventsOf(round, 'refused').filter(({ from }) => nodes.includes(from)));
  const refusal =
    refusers.length > 0
      ? `, because ${listInWords(refusers)} ${refusers.length > 1 ? 'refuse' : 'refuses'}`
      : '';
  return `No attempt wins a quorum${refusal}. ${nodesWithVerb(nodes, 'time')} out and ${nodes.length > 1 ? 'try' : 'tries'} again.`;
};

const strandedLeader: Cause = (protocol, round) => {
  const { world } = round;
  const leader = leaderOf(protocol, world)?.id;
  if (leader === undefined || eventsOf(round, 'elected').length > 0) return undefined;
  const servers = serversOf(world);
  const absent = absentees(protocol, world, leader, servers).map(({ node }) => node);
  const suffices =
    reachesIn(protocol, world)?.find(({ node }) => node === leader)?.suffices ??
    quorumTest(protocol, world)(servers.filter((id) => !absent.includes(id)));
  if (suffices) return undefined;
  const stranded = `${leader} remains the leader although it cannot exchange messages with a quorum, so it can complete nothing.`;
  const loyal = workingIn(round).filter((id) => id !== leader && !isCut(world, leader, id));
  if (loyal.length === 0) return `${stranded} No other node replaces it.`;
  const starters = nodesIn(eventsOf(round, 'starts'));
  const rivals = sendersIn(
    [...eventsOf(round, 'refused'), ...eventsOf(round, 'ignored')].filter(
      ({ node, from }) => loyal.includes(node) && starters.includes(from),
    ),
  );
  const support =
    rivals.length > 0 ? ` and ${loyal.length > 1 ? 'do' : 'does'} not support ${listInWords(rivals)}` : '';
  return `${stranded} No other node replaces it, ${rivals.length > 0 ? 'because' : 'while'} ${listInWords(loyal)} still ${loyal.length > 1 ? 'hear' : 'hears'} from it${support}.`;
};

const risingEpoch: Cause = (protocol, round) => {
  const { epoch, facts } = protocol;
  const { world, raisesEpoch } = round;
  if (!raisesEpoch) return undefined;
  const nodes = nodesIn(eventsOf(round, 'starts'));
  if (nodes.length === 0) return `Each ${epoch} is abandoned for a higher one before its work is done.`;
  const rising = `${nodesWithVerb(nodes, 'keep')} timing out and starting a higher ${epoch}`;
  const refusals = eventsOf(round, 'refused').filter(({ from }) => nodes.includes(from));
  const last = refusals.filter(({ name }) => name === refusals.at(-1)!.name);
  if (last.length > 0)
    return `${rising}, and each time ${nodesWithVerb(nodesIn(last), 'reject')} ${last[0]!.name}.`;
  const behind = workingIn(round).filter(
    (id) =>
      !nodes.includes(id) &&
      (facts.node(nodeOf(world, id), world).epoch ?? Infinity) < highestEpoch(protocol, world),
  );
  return behind.length > 0
    ? `${rising}, but ${listInWords(behind)} ${behind.length > 1 ? 'do' : 'does'} not follow.`
    : `${rising}, so no ${epoch} lasts long enough to finish its work.`;
};

const forgottenAttempt: Cause = ({ epoch, facts }, round) => {
  const { world } = round;
  const stuck = workingIn(round).filter((id) => {
    const node = nodeOf(world, id);
    return facts.node(node, world).isElecting && Object.keys(node.timers).length === 0;
  });
  if (stuck.length === 0) return undefined;
  return `${listInWords(stuck)} ${stuck.length > 1 ? 'are' : 'is'} stuck in the change to a new ${epoch}, and no timer is running that would make ${stuck.length > 1 ? 'them' : 'it'} try again.`;
};

/** Follows the message that a waiting node repeats, or else the first that any node repeats. */
function fruitlessRetries(round: StalledRound): string {
  const retries = eventsOf(round, 'timer').filter(({ sends }) => sends.length > 0);
  const name = (retries.find(({ node }) => round.waiting.includes(node)) ?? retries[0])?.sends[0];
  if (name === undefined)
    return round.events.every(({ kind }) => kind === 'timer')
      ? 'Timers keep expiring, but nothing more is sent.'
      : 'The same messages go back and forth, and none of them brings the result closer.';
  const nodes = nodesIn(retries.filter(({ sends }) => sends.includes(name)));
  const arrivals = round.events.filter(
    (event) => event.name === name && sendersIn([event]).some((from) => nodes.includes(from)),
  );
  const at = (kind: RoundEvent['kind']): readonly NodeId[] =>
    nodesIn(arrivals.filter((one) => one.kind === kind));
  const [handled, refused, ignored, lost] = [at('handled'), at('refused'), at('ignored'), at('lost')];
  const fates = [
    handled.length > 0 && `${nodesWithVerb(handled, 'receive')} it`,
    refused.length > 0 && `${nodesWithVerb(refused, 'reject')} it`,
    ignored.length > 0 && `it changes nothing at ${listInWords(ignored)}`,
    lost.length > 0 && `it does not reach ${listInWords(lost)}`,
  ].filter((clause) => typeof clause === 'string');
  return `${nodesWithVerb(nodes, 'keep')} sending ${name}, but that does not end the wait${fates.length > 0 ? `: ${fates.join('; ')}` : ''}.`;
}

/**
 * The first cause that fits. The more specific ones come first. `stretch` spans several rounds, because a client may try
 * another server in each.
 */
export function causeOf(protocol: Protocol, round: StalledRound, stretch: StalledRound): string {
  for (const cause of [deposedLeader, strandedLeader, failedElection, risingEpoch, forgottenAttempt]) {
    const says = cause(protocol, round);
    if (says !== undefined) return says;
  }
  return fruitlessRetries(stretch);
}
