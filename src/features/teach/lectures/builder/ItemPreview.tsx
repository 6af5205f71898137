/** The selected item's picture. */
import { type ReactElement, useRef } from 'react';
import { useSize } from '../../../../views/shared/drawing/size.ts';
import type { LoadedItem } from '../content/load-items.ts';
import { Thumbnail } from '../Thumbnail.tsx';

export function ItemPreview({ loaded }: { readonly loaded: LoadedItem | undefined }): ReactElement {
  const box = useRef<HTMLDivElement>(null);
  const size = useSize(box);
  const page = loaded?.target.page;
  const notes = page?.deck.pages[page.number - 1]!.notes;
  return (
    <div className="builder-preview" ref={box}>
      {/* An import ends at a first page. Other items wait, because an arrow key may only be passing them. */}
      {size && <Thumbnail of={loaded} width={size.width} isEager={page?.number === 1} />}
      {loaded?.item.kind === 'slide' && (
        <p className="builder-crowded">This text is too small for a projector. Split it into two slides.</p>
      )}
      {notes && (
        <p className="mute">
          The {notes.side} half of this page holds speaker notes. Only the presenter view shows it.
        </p>
      )}
      {loaded?.target.passage && (
        <p className="mute">
          {loaded.target.demo?.summary ?? `From the lesson “${loaded.target.lesson.title}”`}
        </p>
      )}
    </div>
  );
}
