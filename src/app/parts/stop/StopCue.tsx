/** The line that stands in for a stop's text while the picture moves. */
import type { ReactElement } from 'react';
import type { Inline } from '../../../course/lesson/lesson.ts';
import { TermsContext } from './LinkedTerms.tsx';
import { InlineText } from './ProseView.tsx';
import './stop-cue.css';

/** It lies over the blocks after it that are marked `data-untold`. A screen reader reads those instead. */
export function StopCue({ cue }: { readonly cue: readonly Inline[] }): ReactElement {
  return (
    <span className="stop-cue" inert>
      <TermsContext value={undefined}>
        <InlineText text={cue} />
      </TermsContext>
    </span>
  );
}
