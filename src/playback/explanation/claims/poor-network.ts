/** Claims about a network that is slower or less reliable than the cluster was set up for. */
import { reachesIn } from '../../../simulator/liveness/reach.ts';
import { isCut, nodeOf, slownessOf } from '../../../engine/world.ts';
import { listInWords } from '../../../engine/words.ts';
import { type MessageRecord, messagesUpTo } from '../../../simulator/timeline/messages.ts';
import { failureTimeoutOf, isNetworkPoor, rangeInWords } from '../failure-timeout.ts';
import { leaderIn } from '../../lab/workload.ts';
import { expiredTimer, raceWinners } from '../analysis/election-starts.ts';
import { present } from '../phrases.ts';
import { claimKind, type RunContext } from './claim.ts';

/** One repair ends both the loss and the delay, so neither is named without the other. */
export const poorNetwork = claimKind(
  'poor network',
  ({ protocol, world }) => {
    const { network, setup } = world;
    const delay = network.latencyMax > setup.network.latencyMax && network.latencyMax;
    const timeout = failureTimeoutOf(protocol, setup);
    const isOutlasted = delay !== false && timeout !== undefined && 2 * delay > timeout.min;
    return isNetworkPoor(world) && { loss: network.loss, delay, timeout: isOutlasted ? timeout : undefined };
  },
  ({ loss, delay, timeout }) =>
    `The network ${listInWords(present(delay !== false && `takes up to ${delay} ms each way`, loss > 0 && `loses ${Math.round(100 * loss)}% of the messages`))}.${timeout ? ` A round trip can outlast the ${timeout.name} of ${rangeInWords(timeout)}.` : ''}`,
);

/** The messages to a node that were lost or late while its timer ran. */
function missedBy({ branch, index, world }: RunContext, node: string): readonly MessageRecord[] {
  const { startedAt } = expiredTimer(branch, index);
  return messagesUpTo(branch, index).filter(
    ({ message: { to, lost, sentAt, endsAt } }) =>
      to === node &&
      endsAt > startedAt &&
      (lost === 'loss' || (lost === '' && endsAt - sentAt > world.setup.network.latencyMax + 1)),
  );
}

/** The claim's moment is the first timeout against a leader that has no fault but the network's. */
export const givesUpOnHealthy = claimKind(
  'gives up on healthy',
  (context, _: { readonly isHeadline?: true }) => {
    const { protocol, branch, index, moment } = context;
    if (raceWinners(context, index - 1, index).length === 0) return false;
    const [{ world }, { node }] = [branch.moments[index - 1]!, moment.fired[0]!];
    const leader = leaderIn(protocol, world);
    const own = protocol.facts.node(nodeOf(world, node), world);
    if (!leader || leader.epoch !== own.epoch || own.isElecting) return false;
    const hasOtherFault =
      Object.keys(world.byzantine).length + world.off.length > 0 ||
      [node, leader.id].some((id) => nodeOf(world, id).faults !== undefined) ||
      isCut(world, node, leader.id) ||
      isCut(world, leader.id, node) ||
      slownessOf(world, leader.id, node) > 0 ||
      reachesIn(protocol, world)?.find((one) => one.node === leader.id)?.suffices === false;
    const missed = hasOtherFault || !isNetworkPoor(world) ? [] : missedBy(context, node);
    const waited = Math.round(moment.world.now - expiredTimer(branch, index).startedAt);
    return missed.length > 0 && { node, leader: leader.id, missed, waited };
  },
  ({ node, leader, missed, waited, isHeadline }, { protocol: { epoch } }) => {
    const isLost = missed.map(({ message }) => message.lost !== '');
    const fate = present(isLost.includes(false) && 'too slow', isLost.includes(true) && 'lost').join(' or ');
    // In PBFT the primary runs the same timer as its backups.
    if (isHeadline)
      return `${node} gives up ${node === leader ? `its ${epoch}` : `on ${leader}`}, because messages are ${fate}`;
    return node === leader
      ? `${node} times out after ${waited} ms, and cannot tell a poor network from a crash.`
      : `${leader} is running, but ${node} times out after ${waited} ms, and cannot tell a poor network from a crashed leader.`;
  },
);

/** The lesson of a delay that has cost a healthy leader its place. */
export const needsLongerTimeout = claimKind(
  'needs longer timeout',
  ({ protocol, world: { network, setup } }) => {
    const timeout = failureTimeoutOf(protocol, setup);
    return timeout !== undefined && network.latencyMax > setup.network.latencyMax && { timeout };
  },
  ({ timeout }) => `A leader lasts only if the ${timeout.name} is several times the delay.`,
);
