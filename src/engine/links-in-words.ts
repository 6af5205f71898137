/** Names directed links, and a link in both directions once. */
import type { Link } from './action.ts';
import { listInWords, plural } from './words.ts';

/** For example `between S1 and S2 and from S3 to S1`. Links beyond `most` are only counted. */
export function linksInWords(links: readonly Link[], most = 3): string {
  const both = links.filter(([a, b]) => links.some(([c, d]) => a === d && b === c));
  const pairs = both.filter(([a, b]) => a < b).map(([a, b]) => `between ${a} and ${b}`);
  const oneWay = links.filter((link) => !both.includes(link)).map(([a, b]) => `from ${a} to ${b}`);
  const all = [...pairs, ...oneWay];
  const rest = all.length - most;
  return rest > 0 ? `${all.slice(0, most).join(', ')} and on ${plural(rest, 'more link')}` : listInWords(all);
}
