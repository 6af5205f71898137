/** Decides which sites' pages may connect. Browsers apply no CORS to a WebSocket, so the server must check `Origin` itself. */
import type { IncomingHttpHeaders } from 'node:http';

/**
 * `sites` must include the server's public address, because a proxy may replace `Host`. A client without an origin is not a
 * browser and could claim any, so only the password and the limits restrain it.
 */
export const isAcceptedOrigin = ({ origin, host }: IncomingHttpHeaders, sites: readonly string[]): boolean =>
  origin === undefined ||
  /^https?:\/\/(.+)/.exec(origin)?.[1] === (host ?? '') ||
  sites.some((site) => new URL(site).origin === origin);
