/** Takes a phone from the cached site to the current one before it joins a class. */
import { isJoinPage, JOIN_PAGE, joinsFromCache } from '../playback/links/class-addresses.ts';

/** Stays on this page if the site has no page for joining, or cannot be reached. */
export async function leaveCacheToJoin(): Promise<void> {
  try {
    if (!joinsFromCache(location.href) || !navigator.serviceWorker.controller) return;
    const { ok, url } = await fetch(JOIN_PAGE, { method: 'HEAD', cache: 'no-store' });
    // A host may redirect unknown addresses to the home page, and the user may have moved on meanwhile.
    if (ok && isJoinPage(url) && joinsFromCache(location.href)) location.replace(JOIN_PAGE + location.hash);
  } catch {
    // The phone is offline, or has no service workers, as over plain HTTP.
  }
}
