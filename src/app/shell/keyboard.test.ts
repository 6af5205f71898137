import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { stubLocalStorage } from '../../../tools/testing/local-storage.ts';
import { renderHook } from '../../../tools/testing/render-hook.ts';
import { setCharacterKeysOn, type Shortcut, shortcutsNow, useShortcuts } from './keyboard.ts';
import { blackOut, endBlackout, isBlackedOut } from './presenting.ts';

/** The tag of the focused element, and whether a dialog is open. */
let page: { focused: string; hasDialog: boolean };

beforeEach(() => {
  page = { focused: 'body', hasDialog: false };
  stubLocalStorage();
  const matches = (selector: string) => selector.split(', ').includes(page.focused);
  vi.stubGlobal('window', new EventTarget());
  vi.stubGlobal('Element', Map);
  vi.stubGlobal('document', {
    body: { matches, closest: (selector: string) => (matches(selector) ? {} : null) },
    querySelector: () => (page.hasDialog ? {} : null),
  });
});
afterEach(endBlackout);

/** `press` returns the first key of each shortcut that ran. */
function listen(...shortcuts: Shortcut[]) {
  const ran: string[] = [];
  const { unmount } = renderHook(
    useShortcuts,
    shortcuts.map((one) => ({ ...one, run: () => void ran.push(one.keys[0]!) })),
  );
  function press(key: string, fields = {}) {
    window.dispatchEvent(Object.assign(new Event('keydown', { cancelable: true }), { key, ...fields }));
    return ran.splice(0).join();
  }
  return { press, unmount };
}

it('tells keys apart by their modifiers', () => {
  const { press } = listen(
    ...['T', 'Shift T', 'Ctrl K', '?', '→', 'code:Period', 'Alt M'].map((key) => ({ keys: [key] })),
  );
  expect([press('t'), press('T', { shiftKey: true }), press('k', { metaKey: true })]).toEqual([
    'T',
    'Shift T',
    'Ctrl K',
  ]);
  expect([press('?', { shiftKey: true }), press('ArrowRight'), press(':', { code: 'Period' })]).toEqual([
    '?',
    '→',
    'code:Period',
  ]);
  expect(
    [press('t', { ctrlKey: true }), press('t', { altKey: true, code: 'KeyT' }), press('k')].join(''),
  ).toBe('');
  expect(press('µ', { altKey: true, code: 'KeyM' })).toBe('Alt M');
});

it.each([
  ['French', 'm', { code: 'Semicolon', altKey: true }, 'Alt M'],
  ['French', ',', { code: 'KeyM', altKey: true }, ''],
  ['French Mac', 'µ', { code: 'Semicolon', altKey: true }, 'Alt M'],
  ['French', 'z', { code: 'KeyW', ctrlKey: true }, 'Ctrl Z'],
  ['German', '[', { code: 'Digit8', altKey: true, ctrlKey: true }, '['],
  ['German Mac', '[', { code: 'Digit5', altKey: true }, '['],
  ['Dvorak', 'v', { code: 'Period' }, 'V'],
  ['Russian', 'ь', { code: 'KeyM', altKey: true }, 'Alt M'],
  ['Russian', 'я', { code: 'KeyZ', ctrlKey: true }, 'Ctrl Z'],
  ['Greek', 'ω', { code: 'KeyV' }, 'V'],
])('on a %s keyboard takes %s with %o for %j', (_, key, fields, expected) => {
  const { press } = listen(...['code:Period', 'V', '[', 'Ctrl Z', 'Alt M'].map((name) => ({ keys: [name] })));
  expect(press(key, fields)).toBe(expected);
});

it('runs the first active shortcut, repeats only those that say so, and ends with its component', () => {
  const { press, unmount } = listen(
    { keys: ['off', 'A'], when: () => false },
    { keys: ['A'] },
    { keys: ['B', 'A'], repeats: true },
  );
  expect([press('a'), press('a', { repeat: true }), press('b', { repeat: true })]).toEqual(['A', '', 'B']);
  unmount();
  expect([press('a'), shortcutsNow()]).toEqual(['', []]);
});

it.each([
  [{ focused: 'textarea' }, []],
  [{ focused: 'button' }, ['A', '→', 'F5']],
  [{ focused: '[role=slider]' }, ['A', 'Space', 'F5']],
  [{ hasDialog: true }, ['F5']],
])('with %o leaves only %j', (change, expected) => {
  Object.assign(page, change);
  const { press } = listen(
    { keys: ['A'] },
    { keys: ['Space'] },
    { keys: ['→'] },
    { keys: ['F5'], always: true },
  );
  expect(['a', ' ', 'ArrowRight', 'F5'].map((key) => press(key)).filter(Boolean)).toEqual(expected);
});

it('can ignore single characters, for speech input', () => {
  const { press } = listen({ keys: ['A'] }, { keys: ['Space'] });
  setCharacterKeysOn(false);
  expect([press('a'), press(' ')]).toEqual(['', 'Space']);
});

it('spends a key on ending a blackout', () => {
  const { press } = listen({ keys: ['→'] });
  blackOut('black');
  expect([press('ArrowRight'), isBlackedOut(), press('ArrowRight')]).toEqual(['', false, '→']);
});
