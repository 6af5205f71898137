/** Parses the URL parameters of an embedded view. */
import { editionIn } from '../../../course/lesson/ids/id.ts';
import { readRoute } from '../../../playback/links/route.ts';
import type { Theme } from '../../../app/shell/theme.ts';

/** Values of `look` that select presentation mode. Existing slide decks use `hall`. */
const PRESENTATION_LOOKS = new Set(['presentation', 'hall']);

/** The kind of host. `page` uses Parley's embed API, or no API. */
export type HostKind = 'page' | 'reveal' | 'slidev' | 'splice';

/** Validated embed parameters. */
export interface EmbedParams {
  readonly host: HostKind;
  /** The name under which copies of the frame synchronize and save their state; undefined disables both. */
  readonly session: string | undefined;
  /** `page` is for reading, `presentation` for a projector. */
  readonly look: 'page' | 'presentation';
  /** The range of steps, by id or number. Without `to` the whole lesson is shown. */
  readonly from: string;
  readonly to: string | undefined;
  /** The SPLICE host accepts reports but never returns a saved state. */
  readonly isReportOnly: boolean;
  /** Undefined: what the browser prefers. */
  readonly theme: Theme | undefined;
  /** The normalized URL: `?embed…#/…`. */
  readonly address: string;
}

const HOSTS: readonly HostKind[] = ['page', 'reveal', 'slidev', 'splice'];

const THEMES: ReadonlyMap<string, Theme> = new Map([
  ['light', 'paper'],
  ['paper', 'paper'],
  ['dark', 'night'],
  ['night', 'night'],
]);

/** Whether a text can name a session. */
const isName = (text: string | null): text is string => text !== null && /^[\w.-]{1,60}$/.test(text);

/**
 * `embed` may come before the `#` or in the hash's query, where the Share dialog puts it. `lesson=` and
 * `step=` are an alternative to the hash route.
 */
export function readEmbedParams(address: string): EmbedParams {
  const url = new URL(address);
  const { searchParams } = url;
  const [path = '', query = ''] = url.hash.split('?');
  const pairs = query.split('&').filter((pair) => pair !== '');
  const kept = pairs.filter((pair) => !/^embed(=|$)/.test(pair));
  if (kept.length < pairs.length) {
    url.hash = kept.length === 0 ? path : `${path}?${kept.join('&')}`;
    searchParams.set('embed', '1');
  }
  const lesson = searchParams.get('lesson');
  const step = searchParams.get('step');
  if (lesson !== null && url.hash.length < 3)
    url.hash = `#/lesson/${[lesson, ...(step === null ? [] : [step])].map(encodeURIComponent).join('/')}`;
  searchParams.delete('lesson');
  searchParams.delete('step');
  const session = searchParams.get('session');
  const to = searchParams.get('to') ?? undefined;
  // The hash changes during navigation, so record the start of the range.
  if (to !== undefined && !searchParams.has('from')) {
    const place = readRoute(url.hash);
    searchParams.set('from', (place.page === 'lesson' && place.step) || '');
  }
  return {
    host: HOSTS.find((host) => host === searchParams.get('host')) ?? 'page',
    // The LMS alone holds a grade. A copy in the tab would outlive a reset, or pass to the next student.
    session: isName(session) && searchParams.get('host') !== 'splice' ? session : undefined,
    look: PRESENTATION_LOOKS.has(searchParams.get('look') ?? '') ? 'presentation' : 'page',
    from: searchParams.get('from') ?? '',
    to,
    isReportOnly: searchParams.get('restore') === 'no',
    theme: THEMES.get(searchParams.get('theme') ?? ''),
    address: url.href,
  };
}

/** Whether the address says which edition it was written for, in its id or by its revision. */
export function namesEdition({ address }: EmbedParams): boolean {
  const route = readRoute(new URL(address).hash);
  if (route.page === 'demos') return editionIn(route.name) !== undefined;
  return route.page === 'lesson' && (editionIn(route.lesson) ?? route.rev) !== undefined;
}

/** The URL of the same content in the full app. */
export function fullAddress(address: string): string {
  const url = new URL(address);
  url.search = '';
  return url.href;
}
