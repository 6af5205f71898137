/**
 * The service worker, which stores the site for offline use. A new version waits until the user accepts it or
 * closes every page of the old one, because activating it deletes files that those pages may still need.
 */
import type { SiteFile, StoreReport, StoreRequest } from './parts.ts';
import { PAGE, SiteCache } from './site-cache.ts';

/** How long a page waits for a report while files are downloading, in ms. */
const REPORT_MS = 2000;

interface WindowClient {
  readonly url: string;
  readonly navigate: (url: string) => Promise<unknown>;
}

interface LastingEvent {
  readonly waitUntil: (done: Promise<void>) => void;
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
    listener: (event: WorkerEvents[Type] & LastingEvent) => void,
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

const openPages = (): Promise<readonly WindowClient[]> =>
  self.clients.matchAll({ includeUncontrolled: true });

/** The open pages, if all of them need this version and can be reloaded without asking. */
async function strandedPages(): Promise<readonly WindowClient[]> {
  if (!self.registration.active) return [];
  const pages = await openPages();
  // Builds up to 0.10.0 do not leave the cache to join a class. A phone keeps its votes across a reload.
  const areJoining = pages.every(({ url }) => /\/(index\.html)?(\?[^#]*)?#\/join/.test(url));
  return areJoining || (await lacksLesson(pages)) ? pages : [];
}

const isUpgrade = (): boolean => self.registration.active !== null;

let stranded: readonly WindowClient[] = [];

async function install(): Promise<void> {
  // A page that runs no script cannot offer the update. The browser still looks for one at each visit.
  const isBroken = isUpgrade() && (await site.hasBrokenPage());
  stranded = await strandedPages();
  await site.select([], isUpgrade());
  await site.repair();
  await site.download();
  if (isBroken) stranded = (await openPages()).filter(({ url }) => site.fileAt(url)?.url === PAGE);
  else if (stranded.length === 0) return;
  void self.skipWaiting();
  // Chromium postpones the activation if the old worker is busy when the installation ends, so ask once more.
  self.registration.installing?.addEventListener(
    'statechange',
    () => setTimeout(() => void self.skipWaiting(), 3000),
    { once: true },
  );
}

async function activate(event: LastingEvent): Promise<void> {
  await site.prune(event);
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
self.addEventListener('activate', (event) => event.waitUntil(activate(event)));
self.addEventListener('message', (event) =>
  event.waitUntil(event.data === 'update' ? self.skipWaiting() : store(event.data, event.ports[0])),
);
self.addEventListener('fetch', (event) => {
  const { request } = event;
  if (request.method !== 'GET') return;
  const file = site.fileAt(request.url);
  if (file) event.respondWith(site.respond(file, request));
  // A project's slides are not listed, but they too fail when a login has expired.
  else if (request.url.startsWith(`${self.registration.scope}decks/`))
    event.respondWith(site.load(request.url, request));
});
