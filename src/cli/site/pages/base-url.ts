/** Reads the `--base-url` option. */
import { UsageError } from '../../../node/command.ts';

/** The address of the site's folder, with a final slash. */
export function readBaseUrl(text: string | undefined): string | undefined {
  if (text === undefined) return undefined;
  const url = /^\s*https?:\/\//i.test(text) && URL.canParse(text) ? new URL(text) : undefined;
  if (!url || url.search || url.username || url.password || !['', '#/'].includes(url.hash))
    throw new UsageError(
      '--base-url needs the full address of the site’s folder, without a query or password, such as https://example.org/parley/',
    );
  return url.origin + url.pathname.replace(/\/index\.html$/, '').replace(/\/*$/, '/');
}
