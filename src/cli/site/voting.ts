/** A site with voting by phone. */
import type { Files } from '../package-files.ts';
import { withClassServer } from './class-page.ts';
import { SERVICE_WORKER, withPrecached } from './precache.ts';
import { JOIN_PAGE } from '../../playback/links/class-addresses.ts';

/** Enables voting, and adds its code to the offline cache, so that the lecturer's page outlives the server. */
export function withVoting(site: Files, server?: string): Files {
  const worker = String(site.get(SERVICE_WORKER));
  const changed = new Map([...site].filter(([name]) => name.startsWith('assets/') && !worker.includes(name)));
  const page = withClassServer(String(site.get('index.html')), server);
  changed.set('index.html', page);
  return new Map([...site, ...changed, [JOIN_PAGE, page], [SERVICE_WORKER, withPrecached(worker, changed)]]);
}
