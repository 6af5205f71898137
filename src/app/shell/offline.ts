/** Registers the service worker and tracks offline availability and updates. */
import { createStore } from 'zustand/vanilla';
import { preloadLazyParts } from '../../views/ui/lazy.tsx';

/** `no`: the page was opened from disk, or the browser blocks caching. */
export type OfflineState = 'unknown' | 'no' | 'ready';

export const offlineStore = createStore<{
  readonly keeping: OfflineState;
  readonly isNewer: boolean;
  readonly isDownloading: boolean;
}>(() => ({
  keeping: 'unknown',
  isNewer: false,
  isDownloading: false,
}));

let begun = false;

/**
 * Starts caching the app. Call it after the first render, because it uses bandwidth. If caching is
 * impossible, it preloads this page's lazy parts instead.
 */
export function keepOffline(): void {
  // A whole class downloading the site at once would saturate the room's Wi-Fi.
  if (begun || location.hash.startsWith('#/join')) return;
  begun = true;
  if (!import.meta.env.PROD || import.meta.env.MODE === 'single') {
    offlineStore.setState({ keeping: 'no' });
    return;
  }
  const refuse = (): void => {
    offlineStore.setState({ keeping: 'no' });
    void preloadLazyParts();
  };
  if (!('serviceWorker' in navigator)) {
    refuse();
    return;
  }
  // A browser that blocks service workers may return no registration.
  const asked: Promise<ServiceWorkerRegistration | undefined> =
    navigator.serviceWorker.register('./offline.js');
  asked.then((registration) => {
    if (!registration) {
      refuse();
      return;
    }
    const stand = async (): Promise<void> => {
      const { active, waiting } = registration;
      const isServed = active !== null && navigator.serviceWorker.controller !== null;
      // If the site was redeployed before the worker installed, it caches a different build.
      const isOurs = isServed && (await caches.match(import.meta.url)) !== undefined;
      offlineStore.setState({
        keeping: isServed ? 'ready' : 'unknown',
        isDownloading: isServed && registration.installing !== null,
        isNewer: isServed && (waiting !== null || !isOurs),
      });
    };
    const look = (): void => void stand();
    look();
    navigator.serviceWorker.addEventListener('controllerchange', look);
    const watch = (worker: ServiceWorker | null): void => worker?.addEventListener('statechange', look);
    watch(registration.installing);
    registration.addEventListener('updatefound', () => {
      watch(registration.installing);
      look();
    });
  }, refuse);
}

/** Undefined where service workers are unavailable or blocked. */
async function currentRegistration(): Promise<ServiceWorkerRegistration | undefined> {
  try {
    return await navigator.serviceWorker.getRegistration();
  } catch {
    return undefined;
  }
}

/** Asks the server for a newer version if this one is cached. The result appears in `offlineStore`. */
export async function checkForUpdate(): Promise<void> {
  const registration = await currentRegistration();
  if (!registration) return;
  keepOffline();
  await registration.update().catch(() => undefined);
}

/** Activates the waiting version and reloads this page at the same address. */
export async function applyUpdate(): Promise<void> {
  const waiting = (await currentRegistration())?.waiting;
  if (waiting)
    await new Promise((activated) => {
      navigator.serviceWorker.addEventListener('controllerchange', activated);
      waiting.postMessage('update');
    });
  location.reload();
}
