/** The retry delay for a throttled URL update, in ms. */
const AGAIN_MS = 1000;

/**
 * Replaces the URL's hash without adding to the history. Browsers throttle frequent updates (Chromium
 * silently, Safari with an error), so it retries until one succeeds. Returns a cancel function.
 */
export function keepAddress(hash: string, delayMs = 0): () => void {
  let again: ReturnType<typeof setTimeout> | undefined;
  const write = (): void => {
    try {
      history.replaceState(null, '', hash);
    } catch {
      // The check below schedules a retry.
    }
    if (new URL(hash, location.href).href !== location.href) again = setTimeout(write, AGAIN_MS);
  };
  const { href } = location;
  // A navigation in the meantime must not be undone.
  if (delayMs > 0) again = setTimeout(() => location.href === href && write(), delayMs);
  else write();
  return () => clearTimeout(again);
}
