/** Search guides for Raft's deep counterexamples. A guide only prunes actions. */
import type { Guide } from '../../engine/protocol.ts';
import type { Action } from '../../engine/action.ts';
import { findInFlight, type NodeId, nodeOf, type World } from '../../engine/world.ts';
import type { ClientState } from '../kit/client.ts';
import { isQuery } from '../kit/machine.ts';
import type { AppendEntries, ServerState } from './state.ts';

const server = (world: World, id: NodeId): ServerState => nodeOf(world, id).state as ServerState;

const leads = (world: World, id: NodeId): boolean => server(world, id).role === 'leader';

/** The last index that an AppendEntries covers. */
const reachOf = ({ prevLogIndex, entries }: AppendEntries): number => prevLogIndex + entries.length;

/** Excludes faults, although a message may stay undelivered. */
const isFaultFree = ({ kind }: Action): boolean => ['deliver', 'fire', 'command'].includes(kind);

/** Whether a message is between these two, in either direction. */
function isBetween(world: World, action: Action, a: NodeId, b: NodeId): boolean {
  const flight = 'message' in action ? findInFlight(world, action.message) : undefined;
  return (
    flight !== undefined && ((flight.from === a && flight.to === b) || (flight.from === b && flight.to === a))
  );
}

/** The server whose election timer this action fires, if any. */
const timedOutServer = (action: Action): NodeId | undefined =>
  action.kind === 'fire' && action.timer === 'election' ? action.node : undefined;

const client = (world: World, id: NodeId): ClientState => nodeOf(world, id).state as ClientState;

const hasReply = (world: World, id: NodeId): boolean => client(world, id).answers.length > 0;

const isRead = (action: Action): boolean => action.kind === 'command' && isQuery(action.command);

/** Whether this is a write, and the first request of its client. */
const isFirstWrite = (world: World, { node, command }: Extract<Action, { kind: 'command' }>): boolean =>
  !isQuery(command) && client(world, node).nextSeq === 1;

export const guides: readonly Guide[] = [
  {
    off: 'SW-COMMIT-TERM',
    says: 'S1 and S2 take turns as leader. Each reaches only S3.',
    nodes: { server: 3 },
    allows: (action, world) =>
      isFaultFree(action) && timedOutServer(action) !== 'S3' && !isBetween(world, action, 'S1', 'S2'),
  },
  {
    off: 'SW-IS6',
    says: 'S1 appends two entries. S3 receives the first; S2 receives both, then requests S3’s vote.',
    nodes: { server: 3 },
    options: { snapshotEvery: 1 },
    allows: (action, world) => {
      const one = server(world, 'S1');
      const stands = timedOutServer(action);
      if (stands === 'S1') return one.currentTerm === 0;
      if (stands !== undefined)
        return stands === 'S2' && one.commitIndex > 1 && server(world, 'S2').currentTerm < 3;
      if (action.kind === 'command') return action.node === 'S1' && one.log.length < 2;
      const body = 'message' in action ? findInFlight(world, action.message)?.body : undefined;
      const isMore = body?.type === 'AppendEntries' && reachOf(body as AppendEntries) > 1;
      const isDeaf = isMore || one.commitIndex > 1 || server(world, 'S2').currentTerm > 1;
      return isFaultFree(action) && !(isDeaf && isBetween(world, action, 'S1', 'S3'));
    },
  },
  {
    off: 'SW-READ-CONFIRM',
    says: 'S3 replaces S1, which does not notice. C1 writes, and C2 reaches only S1.',
    nodes: { server: 3, client: 2 },
    options: { reads: 'read-index' },
    allows: (action, world) => {
      const stands = timedOutServer(action);
      const one = server(world, 'S1');
      if (stands !== undefined)
        return stands === 'S1'
          ? one.currentTerm === 0
          : stands === 'S3' && one.commitIndex > 0 && server(world, 'S3').currentTerm < 2;
      const isOver = server(world, 'S3').currentTerm > 1;
      if (action.kind === 'command')
        return action.node === 'C1'
          ? leads(world, 'S3') && isFirstWrite(world, action)
          : hasReply(world, 'C1') && isRead(action);
      const isElsewhere = isBetween(world, action, 'C2', 'S2') || isBetween(world, action, 'C2', 'S3');
      const isNews = isBetween(world, action, 'S1', 'S2') || isBetween(world, action, 'S1', 'S3');
      return isFaultFree(action) && !isElsewhere && !(isOver && isNews);
    },
  },
  {
    off: 'SW-READ-NOOP',
    says: 'S1 acknowledges a write to C1, and S2 replaces it before learning of the commit. C2 reaches only S2.',
    nodes: { server: 3, client: 2 },
    options: { reads: 'read-index' },
    allows: (action, world) => {
      const isWritten = hasReply(world, 'C1');
      const stands = timedOutServer(action);
      if (stands !== undefined)
        return stands === 'S1'
          ? server(world, 'S1').currentTerm === 0
          : stands === 'S2' && isWritten && server(world, 'S2').currentTerm < 2;
      if (action.kind === 'command')
        return action.node === 'C1'
          ? leads(world, 'S1') && isFirstWrite(world, action)
          : leads(world, 'S2') && isRead(action);
      if (action.kind === 'fire') return action.timer === 'retry';
      const isElsewhere = isBetween(world, action, 'C2', 'S1') || isBetween(world, action, 'C2', 'S3');
      const body = 'message' in action ? findInFlight(world, action.message)?.body : undefined;
      const { term = 0, leaderCommit = 0, entries = [] } = (body ?? {}) as Partial<AppendEntries>;
      const revealsCommit = term === 1 ? leaderCommit > 1 : entries.length > 0;
      return isFaultFree(action) && !isElsewhere && !revealsCommit;
    },
  },
  {
    off: 'SW-RV3',
    says: 'S1 takes a lease and is then isolated with C2. S3 times out, and C1 writes.',
    nodes: { server: 3, client: 2 },
    options: { lease: 90 },
    allows: (action, world) => {
      const isIsolated = nodeOf(world, 'S1').timers.lease !== undefined && server(world, 'S3').log.length > 0;
      const stands = timedOutServer(action);
      if (stands !== undefined)
        return stands === 'S1'
          ? server(world, 'S1').currentTerm === 0
          : stands === 'S3' && isIsolated && server(world, 'S3').currentTerm < 2;
      if (action.kind === 'command')
        return action.node === 'C1'
          ? leads(world, 'S3') && isFirstWrite(world, action)
          : hasReply(world, 'C1') && isRead(action);
      if (action.kind === 'fire') return action.timer === 'retry';
      const isElsewhere = isBetween(world, action, 'C2', 'S2') || isBetween(world, action, 'C2', 'S3');
      const isNews = isBetween(world, action, 'S1', 'S2') || isBetween(world, action, 'S1', 'S3');
      return isFaultFree(action) && !isElsewhere && !(isIsolated && isNews);
    },
  },
  {
    off: 'SW-SS3',
    says: 'S1 adds S5 and reaches only S5. S2 is elected by S3 and S4, and removes S1.',
    nodes: { server: 5 },
    options: { voters: 4, membership: 'single', catchUp: false },
    allows: (action, world) => {
      const stands = timedOutServer(action);
      if (stands !== undefined)
        return stands === 'S1'
          ? server(world, 'S1').currentTerm === 0
          : stands === 'S2' && leads(world, 'S1') && server(world, 'S2').currentTerm < 2;
      if (action.kind === 'command')
        return action.node === 'S1'
          ? action.command === 'add S5'
          : action.node === 'S2' && action.command === 'remove S1';
      const flight = 'message' in action ? findInFlight(world, action.message) : undefined;
      const isTold = flight?.body.type === 'AppendEntries' && flight.to !== 'S5';
      return isFaultFree(action) && !isTold && !isBetween(world, action, 'S1', 'S2');
    },
  },
];
