/** The formatted text of a lesson as plain JSON, and helpers that extract its words. */
import type { Picture } from './picture.ts';

/** Text to read: a small tree with no markup of its own, safe to show. */
export type Prose = readonly Passage[];

/** A block of text, such as a paragraph or a list. */
export type Passage = PassageContent & {
  /** The explicit `{#id}` of a top-level passage. */
  readonly id?: string;
  /** The main picture that the author named for the passage's stop. */
  readonly focus?: Picture;
  /** The last source line of a top-level passage, including its id. */
  readonly endLine?: number;
};

type PassageContent =
  | { readonly kind: 'paragraph'; readonly text: readonly Inline[] }
  | {
      readonly kind: 'list';
      readonly ordered: boolean;
      /** The first number, if it is not 1. */
      readonly start?: number;
      readonly items: readonly (readonly Inline[])[];
      /** For each item, the blocks that follow its text, such as a sublist. */
      readonly nested?: readonly Prose[];
    }
  | { readonly kind: 'quote'; readonly prose: Prose }
  | { readonly kind: 'code'; readonly code: string }
  /** The first row is the header. */
  | {
      readonly kind: 'table';
      readonly align: readonly ('left' | 'right' | 'center' | null)[];
      readonly rows: readonly (readonly (readonly Inline[])[])[];
    };

/** A piece of a line. */
export type Inline =
  | { readonly kind: 'text'; readonly text: string }
  | { readonly kind: 'code'; readonly text: string }
  | { readonly kind: 'emphasis'; readonly text: readonly Inline[] }
  | { readonly kind: 'strong'; readonly text: readonly Inline[] }
  | { readonly kind: 'delete'; readonly text: readonly Inline[] }
  /** Wraps the whole text of a right-to-left paragraph, cell or option. */
  | { readonly kind: 'rtl'; readonly text: readonly Inline[] }
  | { readonly kind: 'break'; readonly text: ' ' }
  /** `text` is TeX. */
  | { readonly kind: 'math'; readonly text: string; readonly display: boolean }
  /** `text` is the description; `src` is always a data URL. */
  | {
      readonly kind: 'image';
      readonly text: string;
      readonly src: string;
      readonly width: number;
      readonly height: number;
    }
  /** `href` starts with `http://`, `https://`, `mailto:` or `#` (a route in Parley). */
  | { readonly kind: 'link'; readonly href: string; readonly text: readonly Inline[] }
  /** A word of the glossary, and how it is written here. */
  | { readonly kind: 'term'; readonly term: string; readonly text: string };

/** The words of a piece of text, without emphasis and links. */
export function plain(text: readonly Inline[]): string {
  return text.map((piece) => (typeof piece.text === 'string' ? piece.text : plain(piece.text))).join('');
}

/** The text of every paragraph, list item, table cell and code block, in reading order. */
export function textsIn(prose: Prose): readonly (readonly Inline[])[] {
  return prose.flatMap((passage): readonly (readonly Inline[])[] => {
    switch (passage.kind) {
      case 'paragraph':
        return [passage.text];
      case 'list':
        return passage.items.flatMap((item, i) => [item, ...textsIn(passage.nested?.[i] ?? [])]);
      case 'quote':
        return textsIn(passage.prose);
      case 'code':
        return [[{ kind: 'text', text: passage.code }]];
      case 'table':
        return passage.rows.flat();
    }
  });
}

/** The words of all passages, without formatting. */
export const plainProse = (prose: Prose): string => textsIn(prose).map(plain).join(' ');

/** The contents of the code spans, which name commands and log entries. */
export function quotedIn(prose: Prose): readonly string[] {
  const codes = (text: readonly Inline[]): readonly string[] =>
    text.flatMap((piece) =>
      piece.kind === 'code' ? [piece.text] : typeof piece.text === 'string' ? [] : codes(piece.text),
    );
  return textsIn(prose).flatMap(codes);
}
