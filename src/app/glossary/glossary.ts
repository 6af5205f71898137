/** Glossary entries, and the choice among the meanings of a term. */

/** One meaning of a term. `lessons/glossary.yaml` describes the fields. */
export interface GlossaryEntry {
  readonly id: string;
  readonly term: string;
  readonly in: readonly string[];
  readonly also: readonly string[];
  readonly forms: readonly string[];
  readonly jargon: boolean;
  readonly means: string;
  /** The titles of its protocols, for display; empty if it is general. */
  readonly scope: string;
  /** The lesson that teaches it, with a link to the step. */
  readonly lesson: { readonly id: string; readonly title: string; readonly href: string };
}

/** Every way in which an entry can be written. */
export const namesOf = ({
  term,
  also,
  forms,
}: Pick<GlossaryEntry, 'term' | 'also' | 'forms'>): readonly string[] => [term, ...also, ...forms];

/** Ignores case and a final s. Hyphens count, because a VIEW-CHANGE is not a view change. */
export const termKey = (text: string): string =>
  text.trim().toLowerCase().replace(/\s+/g, ' ').replace(/s$/, '');

export const entryHref = ({ id }: { readonly id: string }): string => `#/glossary/${id}`;

/** All meanings of a term. */
export function meaningsOf(glossary: readonly GlossaryEntry[], term: string): readonly GlossaryEntry[] {
  const key = termKey(term);
  return glossary.filter((entry) => namesOf(entry).some((name) => termKey(name) === key));
}

/** The meanings that a term has in these protocols, or else its general one. */
export function meaningsIn(
  glossary: readonly GlossaryEntry[],
  term: string,
  protocols: readonly string[],
): readonly GlossaryEntry[] {
  const all = meaningsOf(glossary, term);
  const own = all.filter((entry) => entry.in.some((id) => protocols.includes(id)));
  return own.length > 0 ? own : all.filter((entry) => entry.in.length === 0);
}
