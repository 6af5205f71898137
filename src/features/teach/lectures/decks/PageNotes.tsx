/** The half of a page that holds the speaker notes, for the presenter view. */
import { type ReactElement, useMemo } from 'react';
import type { ShownPage } from './draw-page.ts';
import { PagePicture } from './PagePicture.tsx';

/** The text can be enlarged, and the picture has the formulas and drawings. */
export function PageNotes({ page }: { readonly page: ShownPage }): ReactElement {
  const half = useMemo(() => ({ ...page, showsNotes: true }), [page]);
  return (
    <div className="deck-notes">
      <p dir="auto">{page.deck.pages[page.number - 1]!.notes?.text}</p>
      <PagePicture page={half} />
    </div>
  );
}
