/** The line above an earlier edition of a lesson. */
import type { ReactElement } from 'react';
import type { Step } from '../../../course/lesson/lesson.ts';

export function EditionNote({ of: { edition } }: { readonly of: Step }): ReactElement | null {
  if (!edition) return null;
  return (
    <p className="edition-note" lang="en">
      {`Earlier edition (${edition.release}). `}
      {edition.isRunChanged && (
        <b>The simulation has since been corrected, so this run may differ from the text. </b>
      )}
      {/* A new tab, without a frame's parameters, leaves the lecture or the graded work where it is. */}
      <a href={location.pathname + edition.current} target="_blank" rel="noreferrer">
        Open the current lesson
      </a>
    </p>
  );
}
