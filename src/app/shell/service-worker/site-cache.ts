/**
 * The stored files of one version of the site, and the record of which parts this browser keeps. All versions share one
 * cache, so an upgrade downloads only the files that changed.
 */
import { PrecacheController, PrecacheRoute } from 'workbox-precaching';
import { isParleyPage } from '../../../playback/links/page-marks.ts';
import { type OfflinePart, PARTS, type OfflineSelection, type SiteFile } from './parts.ts';
import { serverPage } from './server-page.ts';
import { isIntact, isPlausible } from './verify.ts';

/** Over HTTP/1.1 a browser opens six connections to a host. This leaves two for the page. */
const PARALLEL_DOWNLOADS = 4;

const PAGE = 'index.html';

/**
 * - `outdated`: a file failed to load, so the next visit asks the server, which may have a newer version or want a login.
 * - `login`: that visit led to a login, which may return with a ticket in the query.
 */
type CacheNote = OfflineSelection | 'outdated' | 'login';

export class SiteCache {
  readonly #scope: string;
  /** Workbox maps addresses to keys and deletes old entries. Its installer knows neither parts nor changed HTML. */
  readonly #precache: PrecacheController;
  readonly #route: PrecacheRoute;
  /** By their keys in the cache. */
  readonly #files: ReadonlyMap<string, SiteFile>;
  #download: Promise<void> | undefined;
  #hasNewSelection = false;

  /** `scope` is the address of the site's folder. */
  constructor(scope: string, files: readonly SiteFile[]) {
    this.#scope = scope;
    this.#precache = new PrecacheController();
    this.#precache.addToCacheList([
      ...files.map((file) => ({ url: this.#urlOf(file), revision: file.revision })),
      // Listed so that pruning keeps them.
      ...([...PARTS, 'everything', 'login'] as const).map((note) => ({
        url: this.#note(note),
        revision: null,
      })),
    ]);
    // The query is read by the page and never selects a file.
    this.#route = new PrecacheRoute(this.#precache, { ignoreURLParametersMatching: [/^/] });
    this.#files = new Map(files.map((file) => [this.#keyOf(file), file]));
  }

  /** The file that an address names. */
  fileAt(address: string): SiteFile | undefined {
    const asked = { request: { url: address } } as Parameters<PrecacheRoute['match']>[0];
    const found = this.#route.match(asked) as { readonly cacheKey: string } | undefined;
    return found && this.#files.get(found.cacheKey);
  }

  /** Answers from the cache, or else from the network. */
  async respond(file: SiteFile, request: Request): Promise<Response> {
    if (file.url !== PAGE) return (await this.#match(this.#keyOf(file))) ?? this.load(file.url, request);
    return (
      (await this.#pageAfterFailure(file, request)) ??
      (await this.#match(this.#keyOf(file))) ??
      fetch(request)
    );
  }

  /** Fetches a file that is not stored, and notes a failure. A redirect to a login elsewhere fails just as a missing network does. */
  async load(name: string, request: Request): Promise<Response> {
    let isLoaded = false;
    try {
      let response = await fetch(request);
      // The browser's own cache may still hold a login page under this address.
      if (!(await isPlausible(name, response))) response = await fetch(request, { cache: 'reload' });
      isLoaded = await isPlausible(name, response);
      // Chromium would keep a login page in memory as this file, and use it again after the login.
      return response.ok && !isLoaded ? Response.error() : response;
    } finally {
      if (!isLoaded) await this.#setNote('outdated', true);
    }
  }

  /**
   * Records that this version and all later ones keep these parts. The course is always among them, so that it is stored
   * again after the browser has emptied the cache.
   */
  async select(selections: readonly OfflineSelection[]): Promise<void> {
    const keys = await this.#keys();
    for (const selection of [...selections, 'course' as const])
      if (!keys.has(this.#note(selection))) await this.#add(this.#note(selection), new Response());
    this.#hasNewSelection = true;
  }

  /** Stores what the selected parts lack, including parts that are selected meanwhile. Rejects if a file cannot be stored. */
  download(): Promise<void> {
    return (this.#download ??= this.#downloadAll().finally(() => (this.#download = undefined)));
  }

  async missingParts(): Promise<readonly OfflinePart[]> {
    const missing = new Set(this.#missingFiles(await this.#keys()).flatMap(partsOf));
    return PARTS.filter((part) => missing.has(part));
  }

  /** Deletes the files of other versions. */
  async prune(event: { readonly waitUntil: (done: Promise<void>) => void }): Promise<void> {
    await this.#precache.activate(event);
  }

  async #downloadAll(): Promise<void> {
    do {
      this.#hasNewSelection = false;
      const keys = await this.#keys();
      const isSelected = (part: OfflineSelection): boolean => keys.has(this.#note(part));
      const queue = this.#missingFiles(keys).filter(
        (file) => isSelected('everything') || partsOf(file).some(isSelected),
      );
      const drain = async (): Promise<void> => {
        for (let file = queue.shift(); file; file = queue.shift()) await this.#store(file);
      };
      // After a failure, the other downloads stop too.
      await Promise.all(Array.from({ length: PARALLEL_DOWNLOADS }, drain)).finally(() => queue.splice(0));
    } while (this.#hasNewSelection);
  }

  async #store(file: SiteFile): Promise<void> {
    // A name with a hash may come from the browser's own cache, unless that holds something else.
    const response =
      (file.revision === null && (await this.#fetchIntact(file, 'default'))) ||
      (await this.#fetchIntact(file, 'reload'));
    if (!response) {
      await this.#setNote('outdated', true);
      throw new Error(`${file.url} could not be downloaded`);
    }
    // A browser refuses to navigate to a stored response that followed a redirect.
    const plain = response.redirected ? new Response(await response.blob(), response) : response;
    await this.#add(this.#keyOf(file), plain);
  }

  /** Never removes an entry that exists, because a simultaneous request, even to another version, may depend on it. */
  async #add(key: string, response: Response): Promise<void> {
    const cache = await this.#open();
    await cache.put(key, response.clone());
    if ((await cache.keys(key)).length > 0) return;
    // After WebKit has lost an entry, it no longer lists it, but ignores a new one with that key until the old one is deleted.
    await cache.delete(key);
    await cache.put(key, response);
  }

  #fetchIntact(file: SiteFile, cache: RequestCache): Promise<Response | undefined> {
    return fetch(new Request(this.#urlOf(file), { cache, priority: 'low' }))
      .then(async (response) => ((await isIntact(file, response)) ? response : undefined))
      .catch(() => undefined);
  }

  /**
   * The server's answer, if a note calls for it. A newer page is shown until its version takes over. A login is shown once
   * for each failure, so that a reader who cannot log in keeps the stored course.
   */
  async #pageAfterFailure(page: SiteFile, request: Request): Promise<Response | undefined> {
    const mayHaveTicket = [...new URL(request.url).searchParams.keys()].some((name) => name !== 'embed');
    const hasFailed = (await this.#match(this.#note('outdated'))) !== undefined;
    if (!hasFailed && !(mayHaveTicket && (await this.#match(this.#note('login'))))) return undefined;
    const response = await serverPage(request);
    const html = await response
      ?.clone()
      .text()
      .catch(() => undefined);
    if (!response || html === undefined) return undefined;
    await this.#setNote('outdated', isParleyPage(html) && !(await isIntact(page, response)));
    await this.#setNote('login', response.type === 'opaqueredirect' || (hasFailed && !isParleyPage(html)));
    return response;
  }

  /** A full disk must not fail the request that is being answered. */
  async #setNote(note: CacheNote, holds: boolean): Promise<void> {
    if (holds) await this.#add(this.#note(note), new Response()).catch(() => undefined);
    else await (await this.#open()).delete(this.#note(note));
  }

  async #match(key: string): Promise<Response | undefined> {
    return (await this.#open()).match(key, { ignoreVary: true });
  }

  #missingFiles(keys: ReadonlySet<string>): SiteFile[] {
    return [...this.#files.values()].filter((file) => !keys.has(this.#keyOf(file)));
  }

  async #keys(): Promise<ReadonlySet<string>> {
    return new Set((await (await this.#open()).keys()).map(({ url }) => url));
  }

  #open(): Promise<Cache> {
    return caches.open(this.#precache.strategy.cacheName);
  }

  #keyOf(file: SiteFile): string {
    return this.#precache.getCacheKeyForURL(this.#urlOf(file))!;
  }

  #urlOf({ url }: SiteFile): string {
    return new URL(url, this.#scope).href;
  }

  /** The key of an empty entry, whose presence records a fact. */
  #note(fact: CacheNote): string {
    return `${this.#scope}offline.js?${fact}`;
  }
}

const partsOf = ({ parts = ['course'] }: SiteFile): readonly OfflinePart[] => parts;
