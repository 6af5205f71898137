/**
 * The SPLICE protocol (cssplice.org), by which an exercise reports a score and a state to a learning management system.
 * Each report replaces the saved record, so nothing is reported until that record has been read.
 */
import { newSession } from '../../../playback/player/channels.ts';
import type { EmbeddedView } from './embedded-view.ts';
import type { HostChannel } from './host-channel.ts';

/** The first interval at which an unanswered request is repeated, in ms. It doubles up to a minute. */
const RETRY_MS = 5000;

/** Changes closer together than this are reported once, in ms. */
const BATCH_MS = 400;

/** Why results are not being reported. */
export type SaveBlocker = 'waiting' | 'newer' | 'unreadable';

export interface Splice {
  /** Handles a message from the host; false if it is not a SPLICE message. */
  readonly handleMessage: (data: unknown) => boolean;
  /** Reports the score and state soon, if they have changed. */
  readonly changed: () => void;
  /** Starts reporting although the host has not replied. A reply that arrives later is still merged. */
  readonly assumeNoRecord: () => void;
  /** Requests a frame size in CSS px. */
  readonly size: (width: number, height: number) => void;
  readonly close: () => void;
}

/** Some hosts return the state as the JSON text that they stored. */
function decoded(state: unknown): unknown {
  try {
    return typeof state === 'string' ? JSON.parse(state) : state;
  } catch {
    return state;
  }
}

const isEmpty = (state: unknown): boolean =>
  state === undefined ||
  state === null ||
  state === '' ||
  (typeof state === 'object' && Object.keys(state).length === 0);

/** Requests the saved record, and reports every change once it has been restored. */
export function beginSplice(
  view: EmbeddedView,
  box: Pick<HostChannel, 'post'>,
  onBlocked: (blocker: SaveBlocker | undefined) => void,
): Splice {
  const request = newSession();
  const signature = (): string => view.changeKey(view.state());
  const initial = signature();
  let reported = initial;
  let phase: 'requesting' | 'reading' | 'settled' | 'closed' = 'requesting';
  let mayReport = false;
  let batch: ReturnType<typeof setTimeout> | undefined;
  let retry: ReturnType<typeof setTimeout> | undefined;

  function report(): void {
    batch = undefined;
    if (!mayReport || signature() === reported) return;
    reported = signature();
    box.post({
      subject: 'SPLICE.reportScoreAndState',
      message_id: newSession(),
      score: view.score() ?? 0,
      state: view.state(),
    });
  }

  function changed(): void {
    // Not postponed by further changes: an answer must be saved while its animation is still playing.
    batch ??= setTimeout(report, BATCH_MS);
  }

  function settle(blocker?: SaveBlocker): void {
    clearTimeout(retry);
    mayReport = blocker === undefined;
    onBlocked(blocker);
    changed();
  }

  function ask(interval: number): void {
    retry = setTimeout(() => {
      if (phase === 'requesting') onBlocked('waiting');
      ask(Math.min(2 * interval, 60_000));
    }, interval);
    box.post({ subject: 'SPLICE.getState', message_id: request });
  }

  async function restore(state: unknown): Promise<void> {
    const saved = isEmpty(state)
      ? undefined
      : (view.read(state) ?? (await view.migrate(state).catch(() => undefined)));
    if (phase === 'closed') return;
    phase = 'settled';
    if (saved) {
      const isUntouched = signature() === initial && reported === initial;
      view.put(isUntouched ? saved : view.merge(saved));
      if (isUntouched) reported = signature();
    }
    if (saved ?? isEmpty(state)) settle();
    else settle(Number((state as { readonly v?: unknown }).v) > 1 ? 'newer' : 'unreadable');
  }

  ask(RETRY_MS);
  return {
    handleMessage: (data) => {
      if (typeof data !== 'object' || data === null) return false;
      const { subject, message_id: id, state, error, success } = data as Record<string, unknown>;
      if (typeof subject !== 'string' || !subject.startsWith('SPLICE.')) return false;
      const isReply = subject === 'SPLICE.getState.response' && (id === undefined || id === request);
      // A failed lookup does not mean that there is no record.
      if (isReply && phase === 'requesting' && !error && success !== false) {
        phase = 'reading';
        mayReport = false;
        void restore(decoded(state));
      }
      return true;
    },
    changed,
    assumeNoRecord: () => {
      if (phase === 'requesting') settle();
    },
    size: (width, height) =>
      box.post({ subject: 'lti.frameResize', message_id: newSession(), width, height }),
    close: () => {
      phase = 'closed';
      clearTimeout(retry);
      clearTimeout(batch);
    },
  };
}
