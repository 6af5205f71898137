/** Keyboard shortcuts. One list drives both the listener and the help dialog. */
import { useEffect, useLayoutEffect, useRef } from 'react';
import { useStableCallback } from '../../views/shared/drawing/memo.ts';
import { movesWithin, isFocusFromPointer } from '../../views/shared/input/pointed-element.ts';
import { isBlackedOut, endBlackout } from './presenting.ts';
import { recall, remember } from './local-storage.ts';

/** A key and what it does. */
export interface Shortcut {
  /** As people read them: `→`, `PageDown`, `C`, `Shift T`, `Ctrl K` (⌘ on a Mac); `code:Period` is a physical key. */
  readonly keys: readonly string[];
  /** The description in the help dialog. Without it the shortcut is unlisted. */
  readonly does?: string;
  /**
   * Active wherever the focus is, except in text fields, so that a stray click does not disable a clicker.
   */
  readonly always?: boolean;
  /** Whether it is active. If not, another shortcut may handle the key. */
  readonly when?: () => boolean;
  /** Repeats while the key is held down. */
  readonly repeats?: boolean;
  /** Absent for entries that only appear in the help. */
  readonly run?: () => void;
}

const isOn = (value: unknown): value is boolean => typeof value === 'boolean';

/** Whether single-character shortcuts are enabled. Speech input users need to disable them (WCAG 2.1.4). */
export function areCharacterKeysOn(): boolean {
  return recall('letters', isOn) ?? true;
}

/** Switches single characters on or off. */
export function setCharacterKeysOn(act: boolean): void {
  remember('letters', act);
}

/** Display names for `KeyboardEvent.key` values. */
const CAPS: Readonly<Record<string, string>> = {
  ArrowLeft: '←',
  ArrowRight: '→',
  ArrowUp: '↑',
  ArrowDown: '↓',
  Escape: 'Esc',
  ' ': 'Space',
};

/** The character that a key press stands for. Where that is none of ours, it is the letter at the key's place in QWERTY. */
function characterOf({ key, code, altKey }: KeyboardEvent): string {
  // On a Mac, Alt changes the character: M becomes µ, wherever the layout has that key.
  if (altKey && key === 'µ') return 'm';
  const isForeign = altKey ? !/^[ -~]$/.test(key) : /^(?!\p{Script=Latin})[\p{L}\p{M}]$/u.test(key);
  return isForeign && code.startsWith('Key') ? code.slice('Key'.length) : key;
}

/** The names of a key press, as in `Shortcut.keys`. */
function namesOf(event: KeyboardEvent): readonly string[] {
  const { code, shiftKey, ctrlKey, metaKey, altKey } = event;
  const key = characterOf(event);
  const shift = shiftKey ? 'Shift ' : '';
  const cap = CAPS[key] ?? (key.length === 1 ? key.toUpperCase() : key);
  // Many layouts type brackets with AltGr or Option.
  if (altKey) return [/^[[\]]$/.test(key) && !metaKey ? key : `Alt ${cap}`];
  if (ctrlKey || metaKey) return [`Ctrl ${shift}${cap}`];
  // A letter is never a physical key: Dvorak has V in the place of the period.
  if (/^[a-z]$/i.test(key)) return [`${shift}${cap}`];
  const names = [`${shift}code:${code}`, `${shift}${cap}`, `code:${code}`];
  // Shift is implied by characters such as `?`, `+` and `_`.
  return key.length === 1 && key !== ' ' ? [cap, ...names] : names;
}

const TEXT =
  'input:not([type=range]):not([type=radio]):not([type=checkbox]), textarea, select, [contenteditable]';
/** These keep Space even after a click, as they do on any page. */
const CHOICE = '[role=radio], [role=checkbox], [role=menu]';
const PRESSABLE = 'button, a, summary, [role=button]';

/** A list of choices has no undo of its own, and whoever has clicked it does not type to choose. */
const isNeededByList = ({ key, ctrlKey, metaKey }: KeyboardEvent, { options }: HTMLSelectElement): boolean =>
  !ctrlKey &&
  !metaKey &&
  (isFocusFromPointer()
    ? /^(Arrow(Up|Down)|Enter)$/.test(key)
    : !/^\S$/.test(key) || [...options].some(({ text }) => text.toLowerCase().startsWith(key.toLowerCase())));

/** Whether the focused control does something of its own with the key. */
const isUsedBy = (target: Element, key: string): boolean =>
  movesWithin(target, key) ||
  ((key === ' ' || key === 'Enter' || key === 'Backspace') && target.closest(PRESSABLE) !== null);

function keepsOut(event: KeyboardEvent, shortcut: Shortcut): boolean {
  const target = event.target instanceof Element ? event.target : document.body;
  const passesList = target.matches('select') && !isNeededByList(event, target);
  if (event.isComposing || (target.closest(TEXT) && !passesList)) return true;
  // Esc only cancels a drag.
  if (event.key === 'Escape' && document.querySelector('.cut-preview')) return true;
  if (event.repeat && !shortcut.repeats) return true;
  if (document.querySelector('dialog[open]') && event.key !== '?' && !shortcut.always) return true;
  if (
    event.key.length === 1 &&
    event.key !== ' ' &&
    !event.ctrlKey &&
    !event.metaKey &&
    !event.altKey &&
    !areCharacterKeysOn()
  )
    return true;
  if (shortcut.always) return false;
  if (event.key === ' ' && target.matches('input[type=checkbox]'))
    return !target.matches('[role=switch]') || !isFocusFromPointer();
  if (event.key === ' ' && isFocusFromPointer() && !target.closest(CHOICE)) return false;
  return isUsedBy(target, event.key);
}

/** The active shortcut lists, in priority order. */
const lists: { readonly read: () => readonly Shortcut[] }[] = [];

/** All registered shortcuts. */
export const shortcutsNow = (): readonly Shortcut[] => lists.flatMap(({ read }) => read());

/** Registers shortcuts while the component is mounted. `isFirst` gives them priority. */
export function useShortcuts(shortcuts: readonly Shortcut[], isFirst = false): void {
  const newest = useRef(shortcuts);
  useEffect(() => {
    newest.current = shortcuts;
  });
  const listener = useStableCallback((event: KeyboardEvent) => {
    if (event.defaultPrevented) return;
    const names = namesOf(event);
    const shortcut = shortcuts.find(
      ({ keys, when, run }) => run && keys.some((name) => names.includes(name)) && (when?.() ?? true),
    );
    if (!shortcut?.run || keepsOut(event, shortcut)) return;
    // During a blackout, a key press only ends the blackout.
    if (isBlackedOut() && !event.key.startsWith('F')) {
      event.preventDefault();
      endBlackout();
      return;
    }
    // Preventing the default of Esc would stop it from closing dialogs.
    if (event.key !== 'Escape' || isFirst) event.preventDefault();
    shortcut.run();
  });
  // A page answers keys from its first frame on.
  useLayoutEffect(() => {
    const list = { read: () => newest.current };
    if (isFirst) lists.unshift(list);
    else lists.push(list);
    window.addEventListener('keydown', listener, isFirst);
    return () => {
      lists.splice(lists.indexOf(list), 1);
      window.removeEventListener('keydown', listener, isFirst);
    };
  }, [listener, isFirst]);
}

/**
 * Buffers the last unhandled key press while lazy shortcuts load. Call the returned function to replay it.
 */
export function useEarlyKey(): () => void {
  const early = useRef<KeyboardEvent>(undefined);
  const isOver = useRef(false);
  useEffect(() => {
    const keep = (event: KeyboardEvent): void => {
      const { target, key } = event;
      // The replay has no target, so a key that a control has used would act twice.
      const isUsed =
        target instanceof Element && (target.closest(`input, ${TEXT}`) !== null || isUsedBy(target, key));
      if (!isOver.current && !event.defaultPrevented && !isUsed) early.current = event;
    };
    window.addEventListener('keydown', keep);
    return () => window.removeEventListener('keydown', keep);
  }, []);
  return useStableCallback(() => {
    if (isOver.current) return;
    isOver.current = true;
    const { current: event } = early;
    if (event) window.dispatchEvent(new KeyboardEvent('keydown', event));
  });
}
