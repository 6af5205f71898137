import { expect, it, vi } from 'vitest';
import { isSession, newSession, overBroadcast, overWindowHandles } from './channels.ts';

it('makes session tokens that differ, and recognizes only whole ones', () => {
  const [a, b] = [newSession(), newSession()];
  expect(a).not.toBe(b);
  expect([a, a.slice(1), `${a}0`, 'z'.repeat(24)].map(isSession)).toEqual([true, false, false, false]);
});

it('broadcasts to the other tabs of the same session', async () => {
  const session = newSession();
  const heard: unknown[][] = [[], [], []];
  const tabs = [session, newSession(), session].map((one, i) =>
    overBroadcast(one, (letter) => heard[i]!.push(letter))!,
  );
  tabs[0]!.send('hello');
  await vi.waitFor(() => expect(heard).toEqual([[], [], ['hello']]), 20_000);
  for (const tab of tabs) tab.close();
});

it('answers only windows of its own origin and session, until they close', () => {
  const origin = 'https://course.example';
  vi.stubGlobal('window', Object.assign(new EventTarget(), { origin }));
  const heard: unknown[] = [];
  const channel = overWindowHandles('ours', (letter) => heard.push(letter))!;
  function hear(from: string, session: string, letter: string) {
    const source = { closed: false, postMessage: vi.fn() };
    window.dispatchEvent(
      Object.assign(new Event('message'), { origin: from, source, data: { parley: 1, session, letter } }),
    );
    return source;
  }
  const sources = [
    hear(origin, 'ours', 'a'),
    hear(origin, 'theirs', 'b'),
    hear('https://other.example', 'ours', 'c'),
  ];
  channel.send('reply');
  sources[0]!.closed = true;
  channel.send('too late');
  channel.close();
  hear(origin, 'ours', 'd');
  expect(heard).toEqual(['a']);
  expect(sources.map(({ postMessage }) => postMessage.mock.calls)).toEqual([
    [[{ parley: 1, session: 'ours', letter: 'reply' }, origin]],
    [],
    [],
  ]);
});
