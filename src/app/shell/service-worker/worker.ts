/**
 * The service worker, which stores the site for offline use. A new version waits until the user accepts it or
 * closes every page of the old one, because activating it deletes files that those pages may still need.
 */
import type { SiteFile, StoreReport, StoreRequest } from './parts.ts';
import { SiteCache } from './site-cache.ts';

/** How long a page waits for a report while files are downloading, in ms. */
const REPORT_MS = 2000;

interface WindowClient {
  readonly url: string;
  readonly navigate: (url: string) => Promise<unknown>;
}

interface WorkerEvents {
  readonly install: unknown;
  readonly activate: unknown;
  readonly message: { readonly data: 'update' | StoreRequest; readonly ports: readonly MessagePort[] };
  readonly fetch: { readonly request: Request; readonly respondWith: (response: Promise<Response>) => void };
}

declare const self: {
  readonly parleyFiles: readonly SiteFile[];
  readonly registration: ServiceWorkerRegistration;
  readonly clients: {
    readonly claim: () => Promise<void>;
    readonly matchAll: (options: {
      readonly includeUncontrolled: boolean;
    }) => Promise<readonly WindowClient[]>;
  };
  readonly skipWaiting: () => Promise<void>;
  readonly addEventListener: <Type extends keyof WorkerEvents>(
    type: Type,
    listener: (event: WorkerEvents[Type] & { readonly waitUntil: (done: Promise<void>) => void }) => void,
  ) => void;
};

const site = new SiteCache(self.registration.scope, self.parleyFiles);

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

const isUpgrade = (): boolean => self.registration.active !== null;

let stranded: readonly WindowClient[] = [];

async function install(): Promise<void> {
  stranded = await strandedPages();
  await site.select([], isUpgrade());
  await site.download();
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
  await site.prune();
  await self.clients.claim();
  for (const page of stranded) {
    // Navigating to the same address would only scroll to its fragment.
    const url = new URL(page.url);
    url.searchParams.append('updated', '1');
    // Not awaited: the navigation cannot be served until activation has finished.
    void page.navigate(url.href).catch(() => undefined);
  }
}

async function store({ store: selections }: StoreRequest, page: MessagePort | undefined): Promise<void> {
  const download = site
    .select(selections, isUpgrade())
    .then(() => site.download())
    .then(
      () => 'done' as const,
      () => 'failed' as const,
    );
  const state = await Promise.race([
    download,
    new Promise<'downloading'>((resolve) => setTimeout(resolve, REPORT_MS, 'downloading')),
  ]);
  page?.postMessage({ state, missing: await site.missingParts() } satisfies StoreReport);
  // The download goes on if the page is closed.
  await download;
}

self.addEventListener('install', (event) => event.waitUntil(install()));
self.addEventListener('activate', (event) => event.waitUntil(activate()));
self.addEventListener('message', (event) =>
  event.waitUntil(event.data === 'update' ? self.skipWaiting() : store(event.data, event.ports[0])),
);
self.addEventListener('fetch', (event) => {
  const file = event.request.method === 'GET' && site.fileAt(event.request.url);
  if (file) event.respondWith(site.respond(file, event.request));
});
