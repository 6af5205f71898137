/** Embeds the fonts that an exported image uses. */
import { toDataUrl } from '../../../course/encoding/base64.ts';

/** A font-face rule of the page. */
interface FontFaceRule {
  readonly family: string;
  readonly style: string;
  readonly weight: string;
  readonly range: string;
  readonly source: string;
}

/** All font faces. Unreadable cross-origin sheets contain none of ours. */
function facesOf(sheets: Iterable<CSSStyleSheet>): readonly FontFaceRule[] {
  return [...sheets].flatMap((sheet) => {
    try {
      return [...sheet.cssRules].flatMap((rule) => {
        if (!(rule instanceof CSSFontFaceRule)) return [];
        const { style } = rule;
        const source = /url\("?([^")]+)"?\)/.exec(style.getPropertyValue('src'))?.[1];
        if (source === undefined) return [];
        return [
          {
            family: bare(style.getPropertyValue('font-family')),
            style: style.getPropertyValue('font-style') || 'normal',
            weight: style.getPropertyValue('font-weight') || 'normal',
            range: style.getPropertyValue('unicode-range'),
            source: new URL(source, sheet.href ?? document.baseURI).href,
          },
        ];
      });
    } catch {
      return [];
    }
  });
}

const bare = (family: string): string => family.trim().replace(/^["']|["']$/g, '');

/** Whether a unicode-range (`U+0-ff, U+131`) contains the code point. */
function holds(range: string, code: number): boolean {
  if (range === '') return true;
  return range.split(',').some((part) => {
    const [from = '', to = from] = part.trim().replace(/^U\+/i, '').split('-');
    return code >= Number.parseInt(from, 16) && code <= Number.parseInt(to, 16);
  });
}

const fetched = new Map<string, Promise<string | undefined>>();

/** Fetches a file as a `data:` URL; undefined if blocked, as on a file: page. */
function asData(source: string): Promise<string | undefined> {
  if (source.startsWith('data:')) return Promise.resolve(source);
  let data = fetched.get(source);
  if (!data) {
    data = fetch(source)
      .then(async (answer) => toDataUrl('font/woff2', new Uint8Array(await answer.arrayBuffer())))
      .catch(() => undefined);
    fetched.set(source, data);
  }
  return data;
}

/** The font-face rules needed for the image's text. */
export async function facesFor(picture: SVGSVGElement): Promise<string> {
  const used = new Map<string, Set<number>>();
  for (const text of picture.querySelectorAll('text')) {
    const family = bare(text.getAttribute('font-family')?.split(',')[0] ?? '');
    const style = text.getAttribute('font-style') ?? 'normal';
    const key = `${family}|${style}`;
    const codes = used.get(key) ?? new Set<number>();
    for (const letter of text.textContent) codes.add(letter.codePointAt(0)!);
    used.set(key, codes);
  }
  const needed = facesOf(document.styleSheets).filter((display) => {
    const codes = used.get(`${display.family}|${display.style}`);
    return codes && [...codes].some((code) => holds(display.range, code));
  });
  const rules = await Promise.all(
    needed.map(async ({ family, style, weight, range, source }) => {
      const data = await asData(source);
      if (data === undefined) return '';
      const within = range === '' ? '' : `unicode-range:${range};`;
      return `@font-face{font-family:'${family}';font-style:${style};font-weight:${weight};${within}src:url(${data}) format('woff2')}`;
    }),
  );
  return rules.join('');
}
