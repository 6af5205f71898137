/** Names the reason why a stalled run repeats, from the events of one round. */
import type { Protocol } from '../../../engine/protocol.ts';
import { listInWords } from '../../../engine/words.ts';
import { isCut, nodeOf } from '../../../engine/world.ts';
import { isQuorumIn } from './connected-quorum.ts';
import { eventsOf, nodesIn, type StalledRound } from './round-events.ts';
import { leaderOf, serversOf } from './time-scale.ts';

type Cause = (protocol: Protocol, round: StalledRound) => string | undefined;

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
  return rivals[0]
    ? `A leader is elected but does not last: ${rivals[0].node} times out and starts a higher ${epoch}, which deposes ${leader.node}.`
    : `A leader is elected but does not last: ${leader.node} is replaced in a higher ${epoch}.`;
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
  return `No attempt wins a quorum: ${listInWords(nodes)} ${nodes.length > 1 ? 'time out and start' : 'times out and starts'} again before enough nodes have agreed.`;
};

const strandedLeader: Cause = (protocol, { world, raisesEpoch }) => {
  const leader = leaderOf(protocol, world)?.id;
  if (leader === undefined || raisesEpoch) return undefined;
  const reached = serversOf(world).filter(
    (id) => id === leader || (nodeOf(world, id).up && !isCut(world, id, leader) && !isCut(world, leader, id)),
  );
  if (isQuorumIn(protocol, world, reached)) return undefined;
  const loyal = serversOf(world).filter(
    (id) => id !== leader && nodeOf(world, id).up && !isCut(world, leader, id),
  );
  const hearing =
    loyal.length > 0
      ? `, while ${listInWords(loyal)} still ${loyal.length > 1 ? 'hear' : 'hears'} from it`
      : '';
  return `${leader} remains the leader although it cannot exchange messages with a quorum. It can complete nothing, and no other node replaces it${hearing}.`;
};

const risingEpoch: Cause = ({ epoch }, round) => {
  if (!round.raisesEpoch) return undefined;
  const nodes = nodesIn(eventsOf(round, 'starts'));
  const who = nodes.length > 0 ? `, after a timeout at ${listInWords(nodes)}` : '';
  return `Each ${epoch} is abandoned for a higher one before its work is done${who}.`;
};

function fruitlessRetries(round: StalledRound): string {
  const senders = eventsOf(round, 'timer').filter(({ sends }) => sends.length > 0);
  const starters = eventsOf(round, 'starts');
  if (round.events.every(({ kind }) => kind === 'timer') && senders.length === 0)
    return 'Timers keep expiring, but nothing more is sent.';
  const messages = listInWords([...new Set(senders.flatMap(({ sends }) => sends))]);
  if (messages === '' || starters.length > 0)
    return 'The same messages go back and forth, and none of them brings the result closer.';
  const nodes = nodesIn(senders);
  return `${listInWords(nodes)} ${nodes.length > 1 ? 'keep' : 'keeps'} sending ${messages}, but no node takes the step that would end the wait.`;
}

/** The first cause that fits. The more specific ones come first. */
export function causeOf(protocol: Protocol, round: StalledRound): string {
  for (const cause of [deposedLeader, strandedLeader, failedElection, risingEpoch]) {
    const says = cause(protocol, round);
    if (says !== undefined) return says;
  }
  return fruitlessRetries(round);
}
