/** Names the class server in the app's page. */
import { CLASS_META, OWN_SERVER, socketAddress } from '../../playback/links/class-addresses.ts';

/** The directive with its first source, which is 'self', and any further ones. Vite writes quotes as entities. */
const CONNECT_SOURCES = /(connect-src (?:'|&#39;)self(?:'|&#39;))[^;"]*/;

const META = new RegExp(`<meta name="${CLASS_META}"[^>]*>`);

/** A site that is made from another must not inherit its server. */
export const withoutClassServer = (page: string): string =>
  page.replace(META, '').replace(CONNECT_SOURCES, '$1');

/** `server` comes from `readClassServer`. Without it, the page uses the server that sent it. */
export function withClassServer(page: string, server?: string): string {
  const named = withoutClassServer(page).replace(
    '</head>',
    `<meta name="${CLASS_META}" content="${server ?? OWN_SERVER}"></head>`,
  );
  if (server === undefined) return named;
  if (!CONNECT_SOURCES.test(named)) throw new Error('the policy of index.html has no connect-src');
  return named.replace(CONNECT_SOURCES, `$1 ${socketAddress(server).href.replace('http', 'ws')}`);
}
