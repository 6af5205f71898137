/**
 * The stored files of one version of the site, and the record of which parts this browser keeps. All versions share one
 * cache, so an upgrade downloads only the files that changed.
 */
import { type OfflinePart, PARTS, type OfflineSelection, type SiteFile } from './parts.ts';

/** Over HTTP/1.1 a browser opens six connections to a host. This leaves two for the page. */
const PARALLEL_DOWNLOADS = 4;

/** How long an outdated copy waits for the server's page before it shows its own, in ms. */
const PAGE_TIMEOUT_MS = 5000;

const PAGE = 'index.html';

export class SiteCache {
  readonly #scope: string;
  readonly #files: ReadonlyMap<string, SiteFile>;
  #download: Promise<void> | undefined;
  #hasNewSelection = false;

  /** `scope` is the address of the site's folder. */
  constructor(scope: string, files: readonly SiteFile[]) {
    this.#scope = scope;
    this.#files = new Map(files.map((file) => [this.#urlOf(file), file]));
  }

  /** The file that an address names. The query is read by the page and never selects a file. */
  fileAt(address: string): SiteFile | undefined {
    const path = address.replace(/[?#].*/, '');
    return this.#files.get(path) ?? this.#files.get(path + (path.endsWith('/') ? PAGE : '.html'));
  }

  /** Answers from the cache, or else from the network. */
  async respond(file: SiteFile, request: Request): Promise<Response> {
    const current = file.url === PAGE && (await this.#isOutdated()) && (await currentPage(request));
    if (current) return current;
    return (
      (await (await this.#open()).match(this.#keyOf(file), { ignoreVary: true })) ??
      this.#fetch(file, request)
    );
  }

  /**
   * Records that this version and all later ones keep these parts. The course is always among them, so that it is stored
   * again after the browser has emptied the cache. Versions up to 0.10.0 kept no record, because they stored everything.
   */
  async select(selections: readonly OfflineSelection[], isUpgrade = false): Promise<void> {
    const keys = await this.#keys();
    const hadPage = [...keys].some((key) => key.startsWith(this.#scope + PAGE));
    const hadEverything = isUpgrade && hadPage && !keys.has(this.#note('course'));
    for (const selection of [...(hadEverything ? (['everything'] as const) : selections), 'course' as const])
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
  async prune(): Promise<void> {
    const kept = new Set([
      ...[...this.#files.values()].map((file) => this.#keyOf(file)),
      ...[...PARTS, 'everything' as const].map((selection) => this.#note(selection)),
    ]);
    const cache = await this.#open();
    const others = (await cache.keys()).filter(({ url }) => !kept.has(url));
    await Promise.all(others.map(({ url }) => cache.delete(url)));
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
    const cache = file.revision === null ? 'default' : 'reload';
    const response = await this.#fetch(file, new Request(this.#urlOf(file), { cache, priority: 'low' }));
    if (!response.ok || isGone(file, response)) throw new Error(`${file.url} could not be downloaded`);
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

  /**
   * A server that has lost one of this version's files has a newer version. This one can then never be completed, so from
   * now on a reload shows the server's page, until the newer version takes over and prunes the note.
   */
  async #fetch(file: SiteFile, request: Request): Promise<Response> {
    const response = await fetch(request);
    if (isGone(file, response)) await this.#add(this.#note('outdated'), new Response());
    return response;
  }

  async #isOutdated(): Promise<boolean> {
    return (await (await this.#open()).match(this.#note('outdated'))) !== undefined;
  }

  #missingFiles(keys: ReadonlySet<string>): SiteFile[] {
    return [...this.#files.values()].filter((file) => !keys.has(this.#keyOf(file)));
  }

  async #keys(): Promise<ReadonlySet<string>> {
    return new Set((await (await this.#open()).keys()).map(({ url }) => url));
  }

  /** The cache's name and its keys are those of Workbox, with which versions up to 0.10.0 stored their files. */
  #open(): Promise<Cache> {
    return caches.open(`workbox-precache-v2-${this.#scope}`);
  }

  #keyOf(file: SiteFile): string {
    return this.#urlOf(file) + (file.revision === null ? '' : `?__WB_REVISION__=${file.revision}`);
  }

  #urlOf({ url }: SiteFile): string {
    return new URL(url, this.#scope).href;
  }

  /** The key of an empty entry, whose presence records a fact. */
  #note(fact: OfflineSelection | 'outdated'): string {
    return `${this.#scope}offline.js?${fact}`;
  }
}

const partsOf = ({ parts = ['course'] }: SiteFile): readonly OfflinePart[] => parts;

/** Some hosts answer for a missing file with 403, and some with their home page. */
const isGone = ({ url }: SiteFile, { status, ok, headers }: Response): boolean =>
  [403, 404, 410].includes(status) ||
  (ok && !url.endsWith('.html') && (headers.get('content-type') ?? '').startsWith('text/html'));

/** Undefined if the server does not provide it in time. */
async function currentPage(request: Request): Promise<Response | undefined> {
  const response = await Promise.race([
    fetch(request, { cache: 'no-cache' }).catch(() => undefined),
    new Promise<undefined>((resolve) => setTimeout(resolve, PAGE_TIMEOUT_MS)),
  ]);
  return response?.ok || response?.type === 'opaqueredirect' ? response : undefined;
}
