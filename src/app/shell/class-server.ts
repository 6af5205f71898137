/** The site's class server. Only the page's own HTML names it, so no link can choose another. */
import { CLASS_META, OWN_SERVER } from '../../playback/links/class-addresses.ts';

const named = (): string | undefined =>
  document.head.querySelector<HTMLMetaElement>(`meta[name=${CLASS_META}]`)?.content;

export const hasClassServer = (): boolean => named() !== undefined;

/** The server that the site was built for. Undefined if `parley class` itself serves the page. */
export const separateServer = (): string | undefined => (named() === OWN_SERVER ? undefined : named());

export const classServer = (): string => separateServer() ?? location.href;
