/** A client's connection to the class server. */
import { io, type Socket } from 'socket.io-client';
import { socketAddress } from '../../../../playback/links/class-addresses.ts';
import type { Refused, ReplyTo, RequestName, RequestOf } from './messages.ts';
import { VOTING_VERSION } from './version.ts';

const ACK_TIMEOUT_MS = 8000;

export const UNREACHABLE: Refused = {
  ok: false,
  error: 'unavailable',
  message: 'The class server cannot be reached.',
};

/** With WebSocket only, a load balancer needs no sticky sessions. */
export function connect(server: string): Socket {
  const { origin, pathname } = socketAddress(server);
  return io(origin, {
    path: pathname,
    transports: ['websocket'],
    auth: { version: VOTING_VERSION },
    forceNew: true,
    reconnectionDelayMax: 3000,
  });
}

/** Never rejects. While disconnected it waits for the connection, up to the timeout. */
export const request = <N extends RequestName>(
  socket: Socket,
  name: N,
  data: RequestOf<N>,
): Promise<ReplyTo<N>> =>
  (socket.timeout(ACK_TIMEOUT_MS).emitWithAck(name, data) as Promise<ReplyTo<N>>).catch(() => UNREACHABLE);

/** A server of another version counts as unavailable, so that no vote is dropped while it is being replaced. */
export const isTemporary = ({ error }: Refused): boolean =>
  error === 'busy' || error === 'unavailable' || error === 'version';
