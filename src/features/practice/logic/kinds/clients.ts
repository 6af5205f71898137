/** The client workload and the timeouts that the VR and PBFT problems share. */
import { type Body, type NodeId, nodeOf } from '../../../../engine/world.ts';
import type { ClientState } from '../../../../protocols/kit/client.ts';
import { numbered } from '../lists.ts';
import type { Recorder } from '../recorder.ts';

export const CLIENTS = numbered('C', 3);

const clientOf = <S, B extends Body>(run: Recorder<S, B>, id: NodeId): ClientState =>
  run.state(id) as ClientState;

export const hasTimer = <S, B extends Body>(run: Recorder<S, B>, id: NodeId, key: string): boolean =>
  key in nodeOf(run.world, id).timers;

/** Requests are named with letters, in the order in which they were first sent. */
export const REQUESTS = 'a b c d e f g h i j k l'.split(' ');

/** Delivers the client's pending request, or else a new one, to the primary only. */
export function request<S, B extends Body>(run: Recorder<S, B>, client: NodeId, primary: NodeId): void {
  const sent = CLIENTS.reduce((sum, id) => sum + clientOf(run, id).nextSeq - 1, 0);
  if (!hasTimer(run, client, 'retry')) run.do(`submit ${REQUESTS[sent]} to ${client}`);
  if (!run.world.inFlight.some(({ to }) => to === primary)) run.do(`fire retry of ${client}`);
  run.deliver('ClientRequest', [primary]);
}
