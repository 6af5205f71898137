/**
 * The service worker, which caches the whole site for offline use. A new version waits until the user accepts it or
 * closes every page of the old one, because activating it deletes files that those pages may still need.
 */
import { cleanupOutdatedCaches, precacheAndRoute, type PrecacheEntry } from 'workbox-precaching';

interface WindowClient {
  readonly url: string;
  readonly navigate: (url: string) => Promise<unknown>;
}

declare const self: {
  readonly parleyFiles: readonly PrecacheEntry[];
  readonly registration: ServiceWorkerRegistration;
  readonly clients: {
    readonly claim: () => Promise<void>;
    readonly matchAll: (options: {
      readonly includeUncontrolled: boolean;
    }) => Promise<readonly WindowClient[]>;
  };
  readonly skipWaiting: () => Promise<void>;
  readonly addEventListener: (
    type: 'install' | 'activate' | 'message',
    listener: (event: { readonly data?: unknown; readonly waitUntil: (done: Promise<void>) => void }) => void,
  ) => void;
};

const cachedText = async (url: string): Promise<string> =>
  (await (await caches.match(url, { ignoreSearch: true }))?.text()) ?? '';

/**
 * Builds up to 11bb933 have no update button. Whether the only open page is of such a build, and shows an error
 * because it asks for a lesson that the build does not list.
 */
async function lacksLesson([page, other]: readonly WindowClient[]): Promise<boolean> {
  const lesson = /#\/lesson\/(?!own-)([a-z\d-]+)/.exec(page?.url ?? '')?.[1];
  if (other || lesson === undefined) return false;
  const html = await cachedText('index.html');
  const entry = /<script[^>]* src="([^"]+)"/.exec(html)?.[1];
  if (entry === undefined || html.includes('data-offers-updates')) return false;
  return !(await cachedText(entry)).includes(lesson);
}

/** The open pages, if all of them need this version and can be reloaded without asking. */
async function strandedPages(): Promise<readonly WindowClient[]> {
  if (!self.registration.active) return [];
  const pages = await self.clients.matchAll({ includeUncontrolled: true });
  // Builds up to 0.10.0 do not leave the cache to join a class. A phone keeps its votes across a reload.
  const areJoining = pages.every(({ url }) => /\/(index\.html)?(\?[^#]*)?#\/join/.test(url));
  return areJoining || (await lacksLesson(pages)) ? pages : [];
}

let stranded: readonly WindowClient[] = [];

async function install(): Promise<void> {
  stranded = await strandedPages();
  if (stranded.length === 0) return;
  void self.skipWaiting();
  // Chromium postpones the activation if the old worker is busy when the installation ends, so ask once more.
  self.registration.installing?.addEventListener(
    'statechange',
    () => setTimeout(() => void self.skipWaiting(), 3000),
    { once: true },
  );
}

async function activate(): Promise<void> {
  await self.clients.claim();
  for (const page of stranded) {
    // Navigating to the same address would only scroll to its fragment.
    const url = new URL(page.url);
    url.searchParams.append('updated', '1');
    // Not awaited: the navigation cannot be served until activation has finished.
    void page.navigate(url.href).catch(() => undefined);
  }
}

cleanupOutdatedCaches();
precacheAndRoute([...self.parleyFiles], {
  directoryIndex: 'index.html',
  // The query is read by the page and never selects a file.
  ignoreURLParametersMatching: [/.*/],
});

self.addEventListener('install', (event) => event.waitUntil(install()));
self.addEventListener('activate', (event) => event.waitUntil(activate()));
self.addEventListener('message', (event) => {
  if (event.data === 'update') event.waitUntil(self.skipWaiting());
});
