/**
 * Forwards unhandled keys to the host, so that a clicker can move through the demo and deck shortcuts still
 * work.
 */
import { movesWithin } from '../../../views/shared/input/pointed-element.ts';
import type { HostKind } from './address.ts';
import { VERSION } from './host-commands.ts';

/** `KeyboardEvent.key` values for next and previous. Shift+Space goes back. */
const ON: readonly string[] = ['PageDown', 'ArrowRight', 'ArrowDown', ' ', 'Enter', 'n'];
const BACK: readonly string[] = ['PageUp', 'ArrowLeft', 'ArrowUp', 'Backspace', 'p'];

/** The slide change that a key requests. */
export type PageTurn = 'next' | 'prev' | undefined;

/** The fields of a key event that are forwarded. */
export type Press = Pick<KeyboardEvent, 'key' | 'code' | 'shiftKey'>;

/** Which way a key turns the page. */
export function pageTurnOf({ key, shiftKey }: Press): PageTurn {
  if (key === ' ' && shiftKey) return 'prev';
  if (ON.includes(key)) return 'next';
  return BACK.includes(key) ? 'prev' : undefined;
}

/** Key codes for reveal.js. Letters and digits use their character codes. */
const NUMBERS: ReadonlyMap<string, number> = new Map([
  ['Escape', 27],
  ['Home', 36],
  ['End', 35],
  ['Period', 190],
  ['Comma', 188],
  ['Slash', 191],
  ['F5', 116],
  ['Pause', 19],
]);

const numberOf = ({ key, code }: Press): number | undefined =>
  NUMBERS.get(code) ??
  NUMBERS.get(key) ??
  (/^[a-z0-9]$/i.test(key) ? key.toUpperCase().charCodeAt(0) : undefined);

/** The message that makes this host change slide, if it has one. */
export function turnMessage(host: HostKind, turn: 'next' | 'prev'): unknown {
  switch (host) {
    case 'reveal':
      return JSON.stringify({ method: turn });
    case 'slidev':
      return { target: 'slidev', type: 'navigate', operation: turn };
    case 'page':
    case 'splice':
      return { parley: VERSION, type: 'edge', turn };
  }
}

/** The message that forwards a key; undefined if the host cannot use it. */
export function keyMessage(host: HostKind, press: Press): unknown {
  if (host === 'slidev') return undefined;
  if (host === 'reveal') {
    const number = numberOf(press);
    return number === undefined ? undefined : JSON.stringify({ method: 'triggerKey', args: [number] });
  }
  const { key, code, shiftKey } = press;
  return { parley: VERSION, type: 'key', key, code, shiftKey };
}

const TEXT = 'input, textarea, select, [contenteditable]';

/** Whether an open dialog or the focused control handles the key natively. */
export function isWanted({ key, target }: KeyboardEvent): boolean {
  if (document.querySelector('dialog[open]')) return true;
  if (!(target instanceof Element)) return false;
  if (target.closest(TEXT) || movesWithin(target, key)) return true;
  return (key === ' ' || key === 'Enter') && target.closest('button, a, summary, [role=button]') !== null;
}
