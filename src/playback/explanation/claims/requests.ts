/** Claims about clients, and about the requests that they could still make. */
import { isStranded } from '../../../simulator/liveness/reach.ts';
import { latest } from '../../../simulator/drivers/run.ts';
import { isActive } from '../../../engine/node-faults.ts';
import { needsOf } from '../../../engine/quorum.ts';
import { teachingOf } from '../../../engine/teaching.ts';
import { listInWords, withVerb } from '../../../engine/words.ts';
import { isCut, type NodeId, nodeOf, nodesOf } from '../../../engine/world.ts';
import { endOf } from '../../../simulator/timeline/messages.ts';
import { isSameValue } from '../../../engine/facts.ts';
import { roundTripIn } from '../analysis/differences.ts';
import { type Forecast, waitingIn } from '../analysis/forecast.ts';
import { claimKind } from './claim.ts';
import type { Tolerated } from './tolerance.ts';

/** A lesson may not draw a client that has had no part in it. */
function sourceOf({ run, from, probe }: Forecast, isAnother: boolean): string {
  const { world } = run.branch.moments[from - 1]!;
  const { kind, sent } = nodeOf(world, probe!.node);
  if (kind !== 'client') return ` at ${probe!.node}`;
  // The trial does not test a storage server beside the cluster.
  if (nodesOf(world, 'storage').length > 0) return ` from ${probe!.node} to the lock service`;
  if (world.cuts.some(Boolean)) return ` from ${probe!.node}`;
  if (isAnother) return ' from another client';
  return sent.some(Boolean) ? ` from ${probe!.node}` : '';
}

/** The step that serves a trial's request. */
const endOfTrial = ({ events }: Forecast): number | undefined =>
  (
    events.find(({ kind }) => kind === 'answered' || kind === 'completed') ??
    events.find(({ kind }) => kind === 'committed')
  )?.index;

/** How long it takes, in virtual ms. */
function durationOf(trial: Forecast): number | undefined {
  const [{ moments }, done] = [trial.run.branch, endOfTrial(trial)];
  return done && Math.round(moments[done]!.world.now - moments[trial.from]!.world.now);
}

/** The nodes that the requester has heard from by then. */
function serversOf(trial: Forecast): readonly NodeId[] {
  const { run, from, probe } = trial;
  const { world } = latest(run);
  const client = nodeOf(world, probe!.node);
  // Of a quorum, any members will do.
  if (client.kind !== 'client' || run.protocol.commitment || needsOf(run.protocol, world, client).length > 0)
    return [];
  const senders = run.branch.moments
    .slice(from, (endOfTrial(trial) ?? 0) + 1)
    .flatMap((one) =>
      endOf(one) === 'delivered' && one.message!.to === probe!.node ? one.message!.from : [],
    );
  return [...new Set(senders)].sort();
}

/** The claim's moment is the end of a trial, in which a request that nobody has made is served. `usual` is the trial without the action, and `isAnother` tells its client from one that the action has stopped. */
export const wouldServe = claimKind(
  'would serve',
  (
    { world, moment, branch },
    {
      trial,
      usual,
    }: {
      readonly trial: Forecast;
      readonly usual?: Forecast | undefined;
      readonly isAnother?: boolean;
      readonly isHeadline?: true;
    },
  ) => {
    const [takes = 0, took = Infinity] = [
      durationOf(trial),
      usual && isSameValue(usual.probe, trial.probe) ? durationOf(usual) : undefined,
    ];
    return (
      trial.probe !== undefined &&
      trial.isLive &&
      trial.isFruitful &&
      moment.broken.length === branch.moments[trial.from - 1]!.broken.length && {
        times: takes - took > roundTripIn(world) ? [takes, took] : undefined,
        servers: serversOf(trial),
      }
    );
  },
  ({ trial, times, servers, isAnother = false, isHeadline }, { protocol }) => {
    const { stillServed } = teachingOf(protocol);
    if (isHeadline && !times && stillServed) return `${trial.probe!.node} ${stillServed}`;
    const served = `be served${servers.length > 0 && !isHeadline ? `, with ${servers.length > 1 ? 'replies' : 'a reply'} from ${listInWords(servers)}` : ''}`;
    return `A new request${sourceOf(trial, isAnother)} would ${times ? `take ${times[0]} ms instead of ${times[1]}` : served}${isHeadline ? '' : '.'}`;
  },
);

export const strandedClients = claimKind(
  'stranded clients',
  ({ protocol, world }, { compared: { lost } }: Tolerated) => {
    const nodes = lost.filter(
      (id) =>
        nodeOf(world, id).kind === 'client' && isActive(nodeOf(world, id)) && isStranded(protocol, world, id),
    );
    const reachesAny = (id: NodeId): boolean =>
      world.nodes.some(
        (node) => node.kind !== 'client' && !isCut(world, id, node.id) && !isCut(world, node.id, id),
      );
    return nodes.length > 0 && { nodes, isAlone: !nodes.some(reachesAny) };
  },
  ({ nodes, isAlone }, { protocol }) => {
    const { quorumFor } = teachingOf(protocol);
    const they = nodes.length > 1 ? 'they' : 'it';
    if (isAlone)
      return `${withVerb(nodes, 'reaches', 'reach')} no server, so ${nodes.length > 1 ? 'their' : 'its'} requests would get no answer.`;
    const [one, many] = quorumFor
      ? [`has no quorum${quorumFor}`, `have no quorum${quorumFor}`]
      : ['gets no service', 'get no service'];
    return `${withVerb(nodes, 'is', 'are')} cut off from the nodes that carry on, so ${they} ${nodes.length > 1 ? many : one}.`;
  },
);

export const nobodyWaits = claimKind(
  'nobody waits',
  ({ protocol, world }) => protocol.waiting !== undefined && waitingIn(protocol, world).length === 0,
  (_, { protocol }) => teachingOf(protocol).allServed ?? 'No running node is waiting for a result.',
);

export const nobodyRuns = claimKind(
  'nobody runs',
  ({ world }) => !world.nodes.some(isActive),
  () => 'No node is left running',
);

export const noClient = claimKind(
  'no client',
  ({ world }, _: { readonly isHeadline?: true }) =>
    nodesOf(world, 'client').length > 0 && !nodesOf(world, 'client').some(isActive),
  ({ isHeadline }) => `No client is left to make a request${isHeadline ? '' : '.'}`,
);
