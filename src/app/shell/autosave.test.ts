import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { type AutosaveOptions, createAutosave, type SaveStatus } from './autosave.ts';

beforeEach(() => {
  vi.useFakeTimers();
  vi.stubGlobal('window', new EventTarget());
  vi.stubGlobal('document', new EventTarget());
});
afterEach(() => vi.useRealTimers());

const wait = (ms: number) => vi.advanceTimersByTimeAsync(ms);
const warnsOnClosing = () => !window.dispatchEvent(new Event('beforeunload', { cancelable: true }));

/** An editor that pauses for 100 ms, and whose writes take 50 ms. */
function editor(options: Partial<AutosaveOptions> = {}) {
  const state = { text: '', stored: '', isFull: false, isRefused: false, shown: 'saved' as SaveStatus };
  const writes: string[] = [];
  const autosave = createAutosave({
    pause: 100,
    async save() {
      const { text } = state;
      writes.push(text);
      await new Promise((resolve) => {
        setTimeout(resolve, 50);
      });
      state.isRefused = state.isFull;
      if (!state.isFull) state.stored = text;
    },
    isRefused: () => state.isRefused,
    onStatus: (status) => (state.shown = status),
    ...options,
  });
  const type = (text: string) => {
    state.text = text;
    autosave.edited();
  };
  return { ...autosave, state, writes, type, leave: autosave.watchPage() };
}

it('saves once typing pauses, and says so only when the write has finished', async () => {
  const { type, state, writes } = editor();
  for (const text of ['a', 'ab', 'abc']) {
    type(text);
    await wait(99);
  }
  expect([writes, state.shown]).toEqual([[], 'saving']);
  await wait(50);
  expect([writes, state.shown]).toEqual([['abc'], 'saving']);
  await wait(1);
  expect(state).toMatchObject({ stored: 'abc', shown: 'saved' });
});

it('never overlaps writes, and takes the edits made during one in the next', async () => {
  const { type, state, writes } = editor({ pause: 0 });
  for (const text of ['a', 'ab', 'abc']) type(text);
  expect(writes).toEqual(['a']);
  await wait(50);
  expect(state).toMatchObject({ stored: 'a', shown: 'saving' });
  await wait(500);
  expect([writes, state.shown]).toEqual([['a', 'abc'], 'saved']);
});

it('resolves a requested save only when the latest text is stored', async () => {
  const { type, state, saveNow } = editor();
  type('a');
  await wait(110);
  type('ab');
  const stored = saveNow().then(() => state.stored);
  await wait(500);
  expect(await stored).toBe('ab');
});

it.each([
  ['window', 'beforeunload'],
  ['window', 'pagehide'],
  ['document', 'visibilitychange'],
] as const)('copies and saves unsaved text at the %s’s %s event', (target, name) => {
  const saveCopy = vi.fn(() => true);
  const { type, writes } = editor({ saveCopy });
  globalThis[target].dispatchEvent(new Event(name));
  type('last words');
  globalThis[target].dispatchEvent(new Event(name));
  expect(writes).toEqual(['last words']);
  expect(saveCopy).toHaveBeenCalledOnce();
});

it.each([
  ['a write is unfinished', {}, true],
  ['a write is unfinished and the copy fails', { saveCopy: () => false }, true],
  ['there is a copy', { saveCopy: () => true }, false],
  ['the storage is synchronous', { save: () => undefined }, false],
])('decides whether to warn before closing when %s', (_, options, warns) => {
  const { type } = editor(options);
  expect(warnsOnClosing()).toBe(false);
  type('a');
  expect(warnsOnClosing()).toBe(warns);
});

it('reports a refusal, also while typing goes on, until a write succeeds', async () => {
  const { type, state } = editor();
  state.isFull = true;
  type('a');
  await wait(150);
  type('ab');
  expect(state.shown).toBe('refused');
  await wait(150);
  state.isFull = false;
  expect(warnsOnClosing()).toBe(true);
  await wait(50);
  expect(state).toMatchObject({ stored: 'ab', shown: 'saved' });
});

it('saves when the editor is left, and then ignores the page', async () => {
  const { type, writes, leave } = editor();
  type('a');
  leave();
  expect([writes, warnsOnClosing()]).toEqual([['a'], false]);
  await wait(500);
  expect(writes).toEqual(['a']);
});

it('does not count a save that throws, and still runs the next', async () => {
  const save = vi.fn<AutosaveOptions['save']>().mockRejectedValue(new Error('a bug'));
  const { type, saveNow, status } = editor({ save });
  type('a');
  await expect(saveNow()).rejects.toThrow('a bug');
  expect(status()).toBe('saving');
  const [failing, next] = [saveNow(), saveNow()];
  save.mockResolvedValue(undefined);
  await expect(failing).rejects.toThrow('a bug');
  await next;
  expect(status()).toBe('saved');
});
