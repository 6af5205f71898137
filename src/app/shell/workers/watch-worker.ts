/** Follows one request to a worker, and tells a stuck computation from a worker that is loading or cannot start. */
import { HEARTBEAT } from './heartbeat.ts';

/** How long the worker's own script may take to arrive, in ms. Until it has, the worker cannot send heartbeats. */
const START_MS = 120_000;
/** Time is counted in ticks of the page's own timer, so none passes while the whole browser stands still. */
const TICK_MS = 100;

export interface WorkerWatcher<Message> {
  /** How long the worker may be silent once it has begun, in ms. */
  readonly silenceMs: number;
  readonly onMessage: (message: Message) => void;
  /** The request has kept the worker busy for `silenceMs`. */
  readonly onStuck: () => void;
  /** The worker did not start, which says nothing about the request. */
  readonly onUnavailable: () => void;
}

/** The worker must handle the request in `withHeartbeat`. Returns a function that stops watching. */
export function watchWorker<Message>(
  worker: Worker,
  { silenceMs, onMessage, onStuck, onUnavailable }: WorkerWatcher<Message>,
): () => void {
  const listening = new AbortController();
  const { signal } = listening;
  let timer: ReturnType<typeof setTimeout> | undefined;
  function wait(ms: number, onEnd: () => void): void {
    clearTimeout(timer);
    timer = setTimeout(ms > TICK_MS ? () => wait(ms - TICK_MS, onEnd) : onEnd, Math.min(ms, TICK_MS));
  }
  wait(START_MS, onUnavailable);
  const receive = ({ data }: MessageEvent<Message | typeof HEARTBEAT>): void => {
    wait(silenceMs, onStuck);
    if (data !== HEARTBEAT) onMessage(data);
  };
  worker.addEventListener('message', receive, { signal });
  worker.addEventListener('error', onUnavailable, { signal });
  return () => {
    clearTimeout(timer);
    listening.abort();
  };
}
