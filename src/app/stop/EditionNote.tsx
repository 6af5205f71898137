/** The line above an earlier edition of a lesson. */
import { createContext, type ReactElement, use } from 'react';
import type { Step } from '../../course/lesson/lesson.ts';

/** Whether the page is an assignment. */
export const IsAssignedContext = createContext(false);

export function EditionNote({ of: { edition } }: { readonly of: Step }): ReactElement | null {
  const isAssigned = use(IsAssignedContext);
  if (!edition) return null;
  return (
    <p className="edition-note" lang="en">
      {`Earlier edition (${edition.release})${isAssigned ? ', as assigned' : ''}. `}
      {edition.isRunChanged && (
        <b>The simulation has since been corrected, so this run may differ from the text. </b>
      )}
      {/* A new tab, without a frame's parameters, leaves the lecture or the graded work where it is. */}
      <a href={location.pathname + edition.current} target="_blank" rel="noreferrer">
        {isAssigned ? 'Current lesson (not scored)' : 'Open the current lesson'}
      </a>
    </p>
  );
}
