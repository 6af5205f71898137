/** Invites the lecturer to drop a deck, and takes files that are dropped anywhere on the page. */
import type { ReactElement, ReactNode } from 'react';
import { useFileDrop } from '../../../editor/useFileDrop.ts';
import './deck-drop.css';

interface DeckDropProps {
  readonly onFiles: (files: readonly File[]) => void;
  /** Buttons that do the same without dragging. */
  readonly children?: ReactNode;
}

export function DeckDrop({ onFiles, children }: DeckDropProps): ReactElement {
  return (
    <section className="deck-drop" data-over={useFileDrop(onFiles) || undefined} aria-label="Your slides">
      <h2>Drop your slides here</h2>
      <p>
        A PDF from PowerPoint, Keynote, Google Slides or Beamer, or images. Then put simulations and questions
        between the pages.
      </p>
      {children}
    </section>
  );
}
