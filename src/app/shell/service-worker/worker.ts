/**
 * The service worker, which stores the site for offline use. A new version waits until the user accepts it or
 * closes every page of the old one, because activating it deletes files that those pages may still need.
 */
import type { SiteFile, StoreReport, StoreRequest } from './parts.ts';
import { SiteCache } from './site-cache.ts';

/** How long a page waits for a report while files are downloading, in ms. */
const REPORT_MS = 2000;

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
  readonly clients: { readonly claim: () => Promise<void> };
  readonly skipWaiting: () => Promise<void>;
  readonly addEventListener: <Type extends keyof WorkerEvents>(
    type: Type,
    listener: (event: WorkerEvents[Type] & LastingEvent) => void,
  ) => void;
};

const site = new SiteCache(self.registration.scope, self.parleyFiles);

async function install(): Promise<void> {
  await site.select([]);
  await site.download();
}

async function activate(event: LastingEvent): Promise<void> {
  await site.prune(event);
  await self.clients.claim();
}

async function store({ store: selections }: StoreRequest, page: MessagePort | undefined): Promise<void> {
  const download = site
    .select(selections)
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
