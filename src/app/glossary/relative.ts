/** The well-known protocols that have no lesson. */

/** `lessons/relatives.yaml` describes the fields. */
export interface Relative {
  readonly id: string;
  readonly name: string;
  readonly also: readonly string[];
  readonly keywords: readonly string[];
  readonly says: string;
  readonly sources: readonly { readonly citation: string; readonly url: string }[];
  /** The lesson on its nearest relative. */
  readonly lesson: { readonly id: string; readonly title: string; readonly href: string };
}

/** Every name that finds it. */
export const searchNamesOf = ({ name, also, keywords }: Relative): readonly string[] => [
  name,
  ...also,
  ...keywords,
];
