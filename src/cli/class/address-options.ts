/** Reads the two options that connect a published site with a class server. */
import { isLoopback } from '../../playback/links/class-addresses.ts';
import { UsageError } from '../../node/command.ts';

function webAddress(text: string): URL | undefined {
  const url = /^\s*https?:\/\/[^/]/i.test(text) && URL.canParse(text) ? new URL(text) : undefined;
  return url?.username === '' && url.password === '' ? url : undefined;
}

/** What a Content Security Policy reads as exactly one address. It has no form for an IPv6 address. */
const POLICY_SOURCE = /^https?:\/\/[a-z\d-]+(\.[a-z\d-]+)*(:\d+)?\/[\w.~%/-]*$/;

/** `--class-server`, with a final slash. `baseUrl` is the address of the site, if it is known. */
export function readClassServer(text: string | undefined, baseUrl: string | undefined): string | undefined {
  if (text === undefined) return undefined;
  const server = webAddress(text)?.href.replace(/\/*(#\/)?$/, '/');
  if (server === undefined || !POLICY_SOURCE.test(server))
    throw new UsageError(
      '--class-server needs the full address of one server, by name or IPv4 address and without a query or password, such as https://vote.example.edu/',
    );
  if (server.startsWith('http:') && !isLoopback(server) && !baseUrl?.startsWith('http:'))
    throw new UsageError(
      '--class-server must start with https://, because browsers block other connections from an HTTPS site; if the site uses plain HTTP too, give its address with --base-url',
    );
  return server;
}

/** One `--allow-origin`, as a browser sends it. The address of any page of the site will do. */
export function readOrigin(text: string): string {
  const origin = /[*,\s]/.test(text.trim()) ? undefined : webAddress(text)?.origin;
  if (origin !== undefined) return origin;
  throw new UsageError(
    `--allow-origin needs the address of one site, such as https://cs.example.edu, not "${text}"; repeat the option for each site`,
  );
}

/** What a build prints about the server's side. */
export const serverReminder = (server: string, baseUrl: string | undefined): string =>
  `for voting, run parley class with --url ${server} --allow-origin ${baseUrl === undefined ? 'ADDRESS-OF-THIS-SITE' : new URL(baseUrl).origin}`;
