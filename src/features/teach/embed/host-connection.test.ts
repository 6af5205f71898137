/** The embed API, as a host page sees it. */
import { expect, it, onTestFinished, vi } from 'vitest';
import { fakeTime } from '../../../../tools/testing/fake-time.ts';
import { answerAt, samplePlayer, STOPS } from '../../../../tools/testing/sample-lesson.ts';
import { embeddedLesson } from './embedded-lesson.ts';
import { begin } from './frame.ts';
import { connectHost } from './host-connection.ts';

const ORIGIN = 'https://host.example';

function embedIn(host = 'page', early: unknown[] = []) {
  fakeTime();
  const parent = { postMessage: vi.fn(), focus: vi.fn() };
  const location = { href: `https://course.example/?embed&host=${host}#/lesson/sample` };
  vi.stubGlobal('window', Object.assign(new EventTarget(), { parent, location, focus: vi.fn() }));
  vi.stubGlobal('document', {
    referrer: `${ORIGIN}/slides`,
    documentElement: { dataset: {} },
    querySelector: () => null,
  });
  vi.stubGlobal('history', { replaceState: vi.fn() });
  vi.stubGlobal('Element', Map);
  begin(early.map((data) => ({ data, origin: ORIGIN, source: window.parent })));
  const player = samplePlayer();
  const connection = connectHost(embeddedLesson(player), () => undefined);
  onTestFinished(connection.close);
  /** The messages to the host since the last call. */
  const taken = () =>
    parent.postMessage.mock.calls.splice(0).map(([data]) => data as Record<string, unknown>);
  function dispatch(type: string, fields: object) {
    taken();
    window.dispatchEvent(Object.assign(new Event(type, { cancelable: true }), fields));
    return taken();
  }
  const send = (data: unknown, source: object = parent) =>
    dispatch('message', { data, source, origin: ORIGIN });
  return {
    player,
    parent,
    connection,
    taken,
    send,
    command: (fields: object) => send({ parley: 1, id: 7, ...fields }),
    press: (key: string, fields = {}) => dispatch('keydown', { key, code: key, shiftKey: false, ...fields }),
  };
}

it('announces itself to the origin of its host, and obeys what was sent while it loaded', () => {
  const { parent, player, taken } = embedIn('page', [{ parley: 1, type: 'goto', step: 'crash' }]);
  expect(new Set(parent.postMessage.mock.calls.map(([, origin]) => origin as string))).toEqual(
    new Set([ORIGIN]),
  );
  expect(taken()).toContainEqual(expect.objectContaining({ type: 'ready', place: 'lesson/sample' }));
  expect(player.store.getState().stopIndex).toBe(STOPS.asksOne);
});

it('answers each command with its id and the new position', () => {
  const { command } = embedIn();
  expect(command({ type: 'goto', step: 'election', beat: 2 })).toMatchObject([
    { type: 'step', id: 7, step: 'election', beat: 2 },
  ]);
  expect(command({ type: 'next' })).toMatchObject([{ step: 'crash', beat: 0 }]);
  expect(command({ type: 'prev' })).toMatchObject([{ step: 'election', beat: 2 }]);
  command({ type: 'goto', step: 'election' });
  expect(command({ type: 'play' })).toMatchObject([{ playing: true }]);
  expect(command({ type: 'pause' })).toMatchObject([{ playing: false }]);
});

it.each([
  [{ parley: 2, type: 'next' }, 'version'],
  [{ type: 'jump' }, 'type'],
  [{ type: 'goto', step: 'missing' }, 'step'],
  [{ type: 'goto', step: 'crash', beat: 0.5 }, 'step'],
  [{ type: 'goto', step: 'crash', at: -1 }, 'step'],
])('refuses %j', (fields, code) => {
  expect(embedIn().command(fields)).toMatchObject([{ type: 'error', id: 7, code }]);
});

it('ignores other windows, messages for other programs, and everything once it is closed', () => {
  const { send, command, connection } = embedIn();
  expect([send({ parley: 1, type: 'next' }, {}), send({ type: 'next' }), send(null)].flat()).toEqual([]);
  connection.close();
  expect(command({ type: 'next' })).toEqual([]);
});

it('reports an answer at once, and then the position and the state once each', async () => {
  const { player, taken } = embedIn();
  taken();
  answerAt(player, STOPS.asksOne, 'S2');
  await Promise.resolve();
  expect(taken()).toMatchObject([
    { type: 'answer', right: true, score: 0.5 },
    { type: 'step' },
    { type: 'state', score: 0.5 },
  ]);
});

it('restores a state, and answers in order while it examines one that it cannot read', async () => {
  const { command, taken } = embedIn();
  const [{ state } = {}] = command({ type: 'getState' });
  command({ type: 'goto', step: 'crash' });
  expect(command({ type: 'setState', state })).toMatchObject([{ step: 'election' }]);
  expect([...command({ type: 'setState', state: {} }), ...command({ type: 'getState', id: 8 })]).toEqual([]);
  const replies: unknown[] = [];
  await expect
    .poll(() => (replies.push(...taken().filter(({ id }) => id)), replies))
    .toMatchObject([{ code: 'state', id: 7 }, { id: 8 }]);
});

it.each([
  ['page', { parley: 1, type: 'edge', turn: 'prev' }],
  ['reveal', '{"method":"prev"}'],
  ['slidev', { target: 'slidev', type: 'navigate', operation: 'prev' }],
])('lets the host %s change slide only at an end of the lesson', (host, message) => {
  const { connection, taken } = embedIn(host);
  taken();
  connection.turn('prev');
  connection.turn('next');
  expect(taken()).toEqual([message]);
});

it('forwards a clicker’s keys and plain letters to a deck, but no browser shortcut', () => {
  const { press } = embedIn('reveal');
  expect([press('PageDown'), press(' ', { shiftKey: true }), press('b'), press('Escape')].flat()).toEqual([
    '{"method":"next"}',
    '{"method":"prev"}',
    '{"method":"triggerKey","args":[66]}',
    '{"method":"triggerKey","args":[27]}',
  ]);
  expect([press('b', { ctrlKey: true }), press('PageDown', { repeat: true })].flat()).toEqual([]);
});

it('pauses when its slide is left, and resumes only what it paused', () => {
  const { send, command, player } = embedIn('reveal');
  const playsAfter = (message: string) => (send(message), player.player.store.getState().playing);
  expect(['slide:stop', 'slide:start'].map(playsAfter)).toEqual([false, false]);
  command({ type: 'next' });
  expect(['slide:stop', 'slide:start'].map(playsAfter)).toEqual([false, true]);
});
