/** Registers the service worker and tracks offline availability and updates. */
import { createStore } from 'zustand/vanilla';
import { preloadLazyParts } from '../../views/ui/lazy.tsx';
import type { OfflineSelection, StoreReport, StoreRequest } from './service-worker/parts.ts';

/** `no`: the page was opened from disk, or the browser blocks caching. */
export type OfflineState = 'unknown' | 'no' | 'ready';

export const offlineStore = createStore<{
  readonly keeping: OfflineState;
  readonly isNewer: boolean;
  /** Whether a version is being installed: the first one, or a newer one if `keeping` is `ready`. */
  readonly isDownloading: boolean;
  /** The latest report of the version that serves this page. */
  readonly report?: StoreReport;
}>(() => ({
  keeping: 'unknown',
  isNewer: false,
  isDownloading: false,
}));

let begun = false;
let registered: ServiceWorkerRegistration | undefined;
const selected = new Set<OfflineSelection>();
/** The request that each version is working on. A later one replaces it. */
const requests = new WeakMap<ServiceWorker, StoreRequest>();

/** Stores these parts too, now and in later versions. It waits for `keepOffline`, which an embedded page never calls. */
export function storeOffline(selections: readonly OfflineSelection[]): void {
  for (const selection of selections) selected.add(selection);
  // A version that is about to take over needs the parts as well, or the upgrade would lose them.
  for (const worker of [registered?.active, registered?.waiting, registered?.installing])
    if (worker) void requestFiles(worker);
}

async function requestFiles(worker: ServiceWorker): Promise<void> {
  const request: StoreRequest = { store: [...selected] };
  requests.set(worker, request);
  for (;;) {
    const report = await new Promise<StoreReport>((resolve) => {
      const { port1, port2 } = new MessageChannel();
      port1.onmessage = ({ data }: MessageEvent<StoreReport>) => resolve(data);
      worker.postMessage(request, [port2]);
    });
    if (requests.get(worker) !== request) return;
    if (worker === registered?.active) {
      offlineStore.setState({ report });
      void updateStatus(registered);
    }
    if (report.state !== 'downloading') return;
  }
}

async function updateStatus(registration: ServiceWorkerRegistration): Promise<void> {
  // If the site was redeployed before the worker installed, its course is complete but lacks this script.
  const hasOtherBuild =
    offlineStore.getState().report?.missing.includes('course') === false &&
    (await caches.match(import.meta.url)) === undefined;
  const { active, waiting, installing } = registration;
  const isServed = active !== null && navigator.serviceWorker.controller !== null;
  offlineStore.setState({
    keeping: isServed ? 'ready' : 'unknown',
    isDownloading: installing !== null,
    isNewer: isServed && (waiting !== null || hasOtherBuild),
  });
}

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
    const look = (): void => void updateStatus(registration);
    // This also completes a download that an earlier visit began.
    const resume = (): void => {
      look();
      storeOffline([]);
    };
    registered = registration;
    resume();
    navigator.serviceWorker.addEventListener('controllerchange', resume);
    addEventListener('online', resume);
    const watch = (worker: ServiceWorker | null): void => worker?.addEventListener('statechange', look);
    watch(registration.installing);
    registration.addEventListener('updatefound', () => {
      watch(registration.installing);
      resume();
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
