/**
 * Messaging between windows. BroadcastChannel reaches the site's tabs, but not across the storage partition
 * of a third-party frame. Window handles reach openers and popups anywhere. Both are used, and duplicates are
 * harmless. A session token authenticates messages, because the origin cannot on `file://`.
 */

/** A connection to the other windows of a session. */
export interface Channel {
  send(letter: unknown): void;
  close(): void;
}

/** Opens a channel; undefined if the browser does not support it. */
export type OpenChannel = (session: string, onMessage: (letter: unknown) => void) => Channel | undefined;

interface Envelope {
  readonly parley: 1;
  readonly session: string;
  readonly letter: unknown;
}

const isEnvelope = (data: unknown, session: string): data is Envelope =>
  typeof data === 'object' &&
  data !== null &&
  (data as Partial<Envelope>).parley === 1 &&
  (data as Partial<Envelope>).session === session;

/** Reaches every tab of this site. */
export const overBroadcast: OpenChannel = (session, onMessage) => {
  if (typeof BroadcastChannel === 'undefined') return undefined;
  let channel: BroadcastChannel;
  try {
    channel = new BroadcastChannel(`parley ${session}`);
  } catch {
    return undefined;
  }
  channel.onmessage = ({ data }: MessageEvent<unknown>) => {
    if (isEnvelope(data, session)) onMessage(data.letter);
  };
  return {
    send: (letter) => channel.postMessage({ parley: 1, session, letter } satisfies Envelope),
    close: () => channel.close(),
  };
};

const opened = new Set<Window>();

/** Registers a window opened by this one. */
export function noteWindow(child: Window): void {
  opened.add(child);
}

/** Reaches the opener, opened windows, and any window that has sent a valid message. */
export const overWindowHandles: OpenChannel = (session, onMessage) => {
  if (window.opener) opened.add(window.opener as Window);
  const hear = ({ data, origin, source }: MessageEvent<unknown>): void => {
    if (origin !== window.origin || !isEnvelope(data, session)) return;
    // A reload loses the handles of opened windows. Their next message restores them.
    if (source && 'closed' in source) opened.add(source);
    onMessage(data.letter);
  };
  window.addEventListener('message', hear);
  // Local files have an opaque origin, so they rely on the session token.
  const target = window.origin === 'null' ? '*' : window.origin;
  return {
    send: (letter) => {
      for (const other of opened) {
        if (other.closed) opened.delete(other);
        else other.postMessage({ parley: 1, session, letter } satisfies Envelope, target);
      }
    },
    close: () => window.removeEventListener('message', hear),
  };
};

/** Generates an unguessable session token. */
export function newSession(): string {
  return [...crypto.getRandomValues(new Uint8Array(12))]
    .map((byte) => byte.toString(16).padStart(2, '0'))
    .join('');
}

export const isSession = (text: string): boolean => /^[0-9a-f]{24}$/.test(text);
