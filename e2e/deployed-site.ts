/** The built site on a server that tests can redeploy, damage and disconnect. */
import { readdirSync, readFileSync } from 'node:fs';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Page } from '@playwright/test';
import { checksOf } from '../src/cli/site/precache.ts';
import type { SiteFile } from '../src/app/shell/service-worker/parts.ts';

const types: Readonly<Record<string, string>> = {
  html: 'text/html',
  js: 'text/javascript',
  css: 'text/css',
  svg: 'image/svg+xml',
  webmanifest: 'application/manifest+json',
};

/** Matches the build outputs of these sources. */
export function madeOf(sources: RegExp): RegExp {
  const manifest = JSON.parse(readFileSync('dist/.vite/manifest.json', 'utf8')) as Record<
    string,
    { readonly file: string; readonly name?: string }
  >;
  const made = Object.entries(manifest).flatMap(([source, { file, name }]) =>
    // A chunk that is also imported statically has a name, but no source.
    sources.test(source.startsWith('_') ? `/${name}.js` : source) ? [file.replace('assets/', '')] : [],
  );
  return new RegExp(`(^|/)(${made.join('|')})$`);
}

/** What neither the home page nor an error page loads. */
export const contentFiles = (): readonly RegExp[] => [
  /^parley\.html$|worker|cmaps-|\.(pfb|ttf)$/,
  madeOf(/^\/?(lessons|lectures|node_modules\/pdfjs-dist)[/.]/),
];

/** A server that can simulate a deployment, which renames the assets and removes the old ones. */
export class Site {
  readonly #server: Server;
  /** Whether the second build is deployed. */
  isNew = false;
  #isDown = false;
  /** All requested files. */
  readonly requested: string[] = [];
  /** Requested files that did not exist. */
  readonly missing: string[] = [];
  /** Files to refuse although they exist. */
  withheld = /^$/;
  /** Files whose requests hang. */
  endless = /^$/;
  /** Text that is replaced in the first build, to make it look like an earlier version. */
  hidden: RegExp | undefined;
  /** Files that the service worker is not told to cache, which shortens its installation. */
  uncached: readonly RegExp[] = [];

  /** What the host does before it serves a file. It has answered if it has sent headers. */
  gate: ((request: IncomingMessage, response: ServerResponse) => unknown) | undefined;
  /** How the host changes a text file, unknown to the build. */
  rewrite = (_path: string, text: string): string => text;
  cacheControl = 'no-cache';
  readonly #newNames = new Map(
    readdirSync('dist/assets')
      .filter((name) => /\.(js|css)$/.test(name))
      .map((name) => [name, name.replace(/.(\.\w+)$/, '~$1')]),
  );
  readonly #oldNames = new Map([...this.#newNames].map(([old, name]) => [name, old]));
  readonly #workers = new Map<boolean, string>();

  constructor() {
    this.#server = createServer((request, response) => {
      if (this.#isDown) return void request.destroy();
      this.gate?.(request, response);
      if (response.headersSent) return;
      const path = decodeURIComponent(request.url!.split('?')[0]!).slice(1) || 'index.html';
      const asked = path.replace('assets/', '');
      this.requested.push(path);
      if (this.endless.test(asked)) return;
      try {
        if (this.withheld.test(asked) || (this.isNew && this.#newNames.has(asked))) throw new Error('gone');
        const file = path === 'offline.js' ? this.#worker() : this.#built(path);
        response.writeHead(200, {
          'content-type': types[path.split('.').pop()!] ?? 'application/octet-stream',
          'cache-control': this.cacheControl,
        });
        response.end(typeof file === 'string' ? this.rewrite(path, file) : file);
      } catch {
        this.missing.push(path);
        response.writeHead(404).end();
      }
    });
  }

  /** A file of the build that is deployed. */
  #built(path: string): string | Buffer {
    const file = readFileSync(`dist/${this.isNew ? this.#oldPath(path) : path}`);
    if (!/\.(html|js|css)$/.test(path)) return file;
    if (!this.isNew) return this.hidden ? String(file).replace(this.hidden, 'hidden') : String(file);
    // Without the lookbehind, the search is quadratic in the single file's long runs of Base64.
    return String(file)
      .replace(/(?<![\w.-])[\w.-]+\.(js|css)/g, (name) => this.#newNames.get(name) ?? name)
      .replace('"index.html","revision":"', '$&new');
  }

  /** The service worker, with a list that matches the simulated build. */
  #worker(): string {
    const script =
      this.#workers.get(this.isNew) ??
      String(this.#built('offline.js')).replace(/(?<=^self\.parleyFiles=).*(?=;$)/m, (list) =>
        JSON.stringify(
          (JSON.parse(list) as SiteFile[])
            .filter(({ url }) => !this.uncached.some((file) => file.test(this.#oldPath(url))))
            .map((file) =>
              this.isNew || this.hidden ? { ...file, ...checksOf(file.url, this.#built(file.url)) } : file,
            ),
        ),
      );
    this.#workers.set(this.isNew, script);
    return script;
  }

  #oldPath(path: string): string {
    return path.replace(/[^/]+$/, (name) => this.#oldNames.get(name) ?? name);
  }

  /** Starts the server and returns its URL. */
  async open(): Promise<string> {
    await new Promise<void>((done) => this.#server.listen(0, '127.0.0.1', done));
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}/`;
  }

  /** Cuts off the page and its service worker, or connects them again. */
  async setOffline(page: Page, isOffline: boolean): Promise<void> {
    this.#isDown = isOffline;
    await page.context().setOffline(isOffline);
  }

  close(): void {
    this.#server.closeAllConnections();
    this.#server.close();
  }
}
