/** A postMessage channel restricted to the parent window. */

/** A received message and its sender. */
export type HostMessage = Pick<MessageEvent<unknown>, 'data' | 'origin' | 'source'>;

export interface HostChannel {
  /** Delivers buffered and future messages. Returns an unsubscribe function. */
  readonly listen: (handleMessage: (data: unknown) => void) => () => void;
  /** Posts to the host, if there is one. */
  readonly post: (data: unknown) => void;
}

/** The limit on buffered messages. */
const MAX_UNREAD = 100;

/** The host's origin, or `*` if it is unknown or opaque. */
function originOf(): string {
  const [above] = 'ancestorOrigins' in window.location ? Array.from(window.location.ancestorOrigins) : [];
  const origin = above ?? (document.referrer === '' ? '*' : new URL(document.referrer).origin);
  return origin === 'null' ? '*' : origin;
}

/** `early` holds the messages that arrived before this module loaded. */
export function openHostChannel(early: HostMessage[]): HostChannel {
  const host = window.parent === window ? undefined : window.parent;
  let target = originOf();
  let handleMessage: ((data: unknown) => void) | undefined;
  const unread: unknown[] = [];
  const hear = ({ data, origin, source }: HostMessage): void => {
    if (!host || source !== host) return;
    // Reply to the sender's origin. A file: page has an opaque one.
    target = origin === 'null' ? '*' : origin;
    if (handleMessage) handleMessage(data);
    else if (unread.length < MAX_UNREAD) unread.push(data);
  };
  window.addEventListener('message', hear);
  for (const letter of early.splice(0)) hear(letter);
  return {
    listen: (next) => {
      handleMessage = next;
      for (const data of unread.splice(0)) next(data);
      return () => {
        if (handleMessage === next) handleMessage = undefined;
      };
    },
    post: (data) => {
      try {
        host?.postMessage(data, target);
      } catch {
        // The host has navigated to another origin.
      }
    },
  };
}
