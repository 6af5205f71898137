/** Separates a slide's images from its text, for the layout that shows them side by side. */
import { type Inline, type Passage, plain, type Prose, textsIn } from '../lesson/rich-text.ts';

export type SlideImage = Extract<Inline, { readonly kind: 'image' }>;

const isImage = (piece: Inline): piece is SlideImage => piece.kind === 'image';
const withoutImages = (text: readonly Inline[]): readonly Inline[] => text.filter((piece) => !isImage(piece));

/** Markdown puts an image on the line below a paragraph or list into it. Those in a table or quote stay there. */
export function separateImages(prose: Prose): {
  readonly images: readonly SlideImage[];
  readonly text: Prose;
  readonly startsWithImage: boolean;
} {
  const lines = prose.flatMap((passage) =>
    passage.kind === 'paragraph' ? [passage.text] : passage.kind === 'list' ? passage.items : [],
  );
  const text = prose.flatMap((passage): readonly Passage[] => {
    if (passage.kind === 'list') return [{ ...passage, items: passage.items.map(withoutImages) }];
    if (passage.kind !== 'paragraph') return [passage];
    const rest = withoutImages(passage.text);
    return plain(rest).trim() === '' ? [] : [{ ...passage, text: rest }];
  });
  return {
    images: lines.flat().filter(isImage),
    text,
    startsWithImage: textsIn(prose)[0]?.[0]?.kind === 'image',
  };
}
