import type { IncomingMessage, ServerResponse } from 'node:http';
import { expect, it } from 'vitest';
import { privateLecture } from './private-lecture.ts';

const ARCHIVE = new Uint8Array([1]);
const [LAPTOP, PHONE] = ['192.0.2.1', '192.0.2.2'];

function server(isLocalOnly: boolean) {
  const { route, handler } = privateLecture(
    ARCHIVE,
    isLocalOnly,
    (_, response) => response.writeHead(404).end(),
    () => undefined,
  );
  const key = route.split('/').at(-1)!;
  function get(remoteAddress: string, given = key) {
    const answer: unknown[] = [];
    const request = {
      method: 'GET',
      url: `/class-lecture/${given}`,
      socket: { remoteAddress, localAddress: LAPTOP },
    };
    const response = {
      writeHead: (status: number) => ({ end: (...body: unknown[]) => answer.push(status, ...body) }),
    };
    handler(request as IncomingMessage, response as unknown as ServerResponse);
    return answer;
  }
  return { key, get };
}

it('needs the key of this start, even from this machine, where a proxy may run', () => {
  const { key, get } = server(false);
  for (const wrong of ['', key.slice(0, -1), server(false).key])
    expect(get('127.0.0.1', wrong)).toEqual([404]);
  expect(get(PHONE)).toEqual([200, ARCHIVE]);
});

it('on a laptop, refuses a phone that has the key', () => {
  const { get } = server(true);
  expect(get(PHONE)).toEqual([403]);
  for (const own of [LAPTOP, '127.0.0.1', '::ffff:127.0.0.1']) expect(get(own)).toEqual([200, ARCHIVE]);
});
