/** Lets a worker tell its page that it is only waiting, for example for a download. `watch-worker.ts` is the page's side. */
export const HEARTBEAT = 'heartbeat';

const INTERVAL_MS = 250;

/**
 * Sends heartbeats until the work ends. A computation that never yields blocks them, so silence means that the worker is stuck.
 * The timer also wakes the worker: WebKit can miss that WebAssembly has been compiled, and then sleeps until the next event.
 */
export async function withHeartbeat<T>(work: () => Promise<T>): Promise<T> {
  const beat = (): void => self.postMessage(HEARTBEAT);
  beat();
  const timer = setInterval(beat, INTERVAL_MS);
  try {
    return await work();
  } finally {
    clearInterval(timer);
  }
}
