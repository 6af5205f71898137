/** Adapts a site for `parley serve`: live reload, an error panel, and no offline cache. */
import { readFileSync } from 'node:fs';
import { revisionOf, SERVICE_WORKER } from './precache.ts';
import type { Files } from '../package-files.ts';
import { pageWith } from './assemble.ts';
import { packagePath } from '../../node/files/package-path.ts';

export interface LiveStatus {
  readonly version: string;
  readonly errors: string;
}

/** A cache would hide edits, and would outlive the server on this port. */
export const withoutOfflineCache = (site: Files): Files =>
  new Map(site).set(
    SERVICE_WORKER,
    'self.skipWaiting();\nself.onactivate = () => self.registration.unregister();\n',
  );

/** A page that is loading during a rebuild still asks for the modules of the build before. It reloads once it runs. */
export const withModulesOf = (previous: Files, site: Files): Files =>
  new Map([...[...previous].filter(([name]) => name.startsWith('assets/')), ...site]);

export function withLiveReload(site: Files, errors: string): Files {
  // The page names the project's modules by content, so it changes whenever they do.
  const version = revisionOf(site.get('index.html')!);
  const tags = `<link rel="stylesheet" href="./live.css"><script type="module" src="./live.js?${version}"></script>`;
  return new Map(site)
    .set('index.html', pageWith(site, tags))
    .set('live.js', readFileSync(packagePath('lib/live-client.js')))
    .set('live.css', readFileSync(packagePath('lib/live-client.css')))
    .set('live.json', JSON.stringify({ version, errors } satisfies LiveStatus));
}
