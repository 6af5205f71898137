/** Finds the title of a lesson without parsing it, for lists and file names. */
import { splitFrontMatter } from '../parser/frontmatter-text.ts';
import { normalizeText } from '../parser/typography.ts';

/** The title in the front matter, or else the first heading. */
export function titleIn(markdown: string): string | undefined {
  const { yaml, body } = splitFrontMatter(
    normalizeText(markdown.slice(0, 4000)).split('\n'),
    () => undefined,
  );
  const title =
    /^title ?: +(.+?)\s*$/im
      .exec(yaml)?.[1]
      ?.replace(/^(["'])(.*)\1$/, '$2')
      .replaceAll('\\"', '"') ?? /^(?:##|#\s)([^{\n]+)/m.exec(body.join('\n'))?.[1]?.trim();
  return title === '' ? undefined : title?.slice(0, 120);
}
