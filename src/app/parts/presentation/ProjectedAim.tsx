/** The words below the projector's picture in a challenge. */
import type { ReactElement } from 'react';
import { MarksContext, NO_MARKS } from '../../../views/shared/subject/marks.ts';
import { Sentences } from '../stop/task/Sentences.tsx';
import { ANOTHER_ATTACK } from './projected-next.ts';
import type { ChallengeAim } from './projected-words.ts';

interface ProjectedAimProps extends ChallengeAim {
  readonly lang: string;
  readonly onAnotherAttack?: (() => void) | undefined;
}

export function ProjectedAim({
  reason = [],
  aim = [],
  moves = [],
  lang,
  onAnotherAttack,
}: ProjectedAimProps): ReactElement {
  return (
    <div className="presentation-challenge">
      <div>
        <MarksContext value={NO_MARKS}>
          <Sentences of={reason} lang={lang} className="presentation-details" />
          <Sentences of={aim} lang={lang} className="presentation-aim" />
          <Sentences of={moves} lang={lang} className="presentation-details" />
        </MarksContext>
      </div>
      {onAnotherAttack && (
        <button type="button" className="presentation-action" aria-keyshortcuts="A" onClick={onAnotherAttack}>
          {ANOTHER_ATTACK}
        </button>
      )}
    </div>
  );
}
