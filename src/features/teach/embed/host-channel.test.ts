import { afterEach, expect, it, vi } from 'vitest';
import { type HostMessage, openHostChannel } from './host-channel.ts';

function embedded(referrer: string, early: readonly unknown[] = []) {
  const [parent, addEventListener] = [
    { postMessage: vi.fn() },
    vi.fn<(type: string, hear: (message: object) => void) => void>(),
  ];
  vi.stubGlobal('window', { parent, location: {}, addEventListener });
  vi.stubGlobal('document', { referrer });
  const channel = openHostChannel(
    early.map((data) => ({ data, origin: 'null', source: parent }) as unknown as HostMessage),
  );
  const send = (data: unknown, origin = 'https://b.example', source: object = parent) =>
    addEventListener.mock.calls[0]![1]({ data, origin, source });
  return { channel, send, posted: parent.postMessage.mock.calls };
}
afterEach(() => vi.unstubAllGlobals());

it('hears only the parent, and posts to the origin that it last heard from', () => {
  const { channel, send, posted } = embedded('https://a.example/course');
  const heard: unknown[] = [];
  channel.listen((data) => heard.push(data));
  send('stranger', 'https://c.example', {});
  channel.post(1);
  send('host');
  channel.post(2);
  send('file', 'null');
  channel.post(3);
  expect(heard).toEqual(['host', 'file']);
  expect(posted).toEqual([
    [1, 'https://a.example'],
    [2, 'https://b.example'],
    [3, '*'],
  ]);
});

it('keeps the first hundred messages for a listener, and delivers each once', () => {
  const numbers = Array.from({ length: 101 }, (_, i) => i);
  const { channel, send } = embedded('', numbers);
  const [first, second]: [unknown[], unknown[]] = [[], []];
  const stop = channel.listen((data) => first.push(data));
  stop();
  send('between');
  channel.listen((data) => second.push(data));
  stop();
  send('after');
  expect([first, second]).toEqual([numbers.slice(0, 100), ['between', 'after']]);
});
