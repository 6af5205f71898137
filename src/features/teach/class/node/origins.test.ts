import { io } from 'socket.io-client';
import { expect, it, onTestFinished, vi } from 'vitest';
import { startClassServer } from '../../../../../tools/testing/class-server.ts';
import { newSession } from '../../../../playback/player/channels.ts';
import { request } from '../logic/connection.ts';
import { CLASS_LIMITS } from '../logic/limits.ts';
import { isAcceptedOrigin } from './origins.ts';

const SITE = 'https://cs.example';

it.each([
  [SITE, 'vote.example', true],
  // nginx sends the name of its upstream block as the host.
  ['https://vote.example', 'parley', true],
  ['http://localhost:4290', 'localhost:4290', true],
  [undefined, 'vote.example', true],
  ['http://localhost:4280', 'localhost:4290', false],
  ['http://cs.example', 'parley', false],
  [`${SITE}:8443`, 'parley', false],
  [`${SITE}.other.example`, 'parley', false],
  ['https://www.cs.example', 'parley', false],
  ['null', 'null', false],
  ['', undefined, false],
])('a page of %s that asks for the host %s is accepted: %s', (origin, host, isAccepted) => {
  expect(isAcceptedOrigin({ origin, host }, ['https://vote.example/parley/', SITE])).toBe(isAccepted);
});

function pageOf(origin: string, server: string) {
  const socket = io(server, { transports: ['websocket'], forceNew: true, extraHeaders: { origin } });
  onTestFinished(() => void socket.close());
  return socket;
}

it('refuses the WebSocket of another site, and tells the administrator', async () => {
  const onRefusedOrigin = vi.fn();
  const socket = pageOf(
    'https://other.example',
    await startClassServer({ origins: [SITE], onRefusedOrigin }),
  );
  const outcome = new Promise((resolve) =>
    socket.on('connect_error', resolve).on('connect', () => resolve('in')),
  );
  expect(await outcome).toBeInstanceOf(Error);
  expect(onRefusedOrigin).toHaveBeenCalledWith('https://other.example');
});

it('keeps its password and limits for an accepted site', async () => {
  const limits = { ...CLASS_LIMITS, rooms: 1 };
  const socket = pageOf(SITE, await startClassServer({ origins: [SITE], secret: 'right', limits }));
  const create = (secret: string) => request(socket, 'create', { key: newSession(), secret });
  expect([await create('wrong'), await create('right'), await create('right')]).toMatchObject([
    { error: 'secret' },
    { ok: true },
    { error: 'full' },
  ]);
});
