/** A lecture's slide on the projector. It has the whole screen, or makes room for its question below. */
import type { ReactElement, ReactNode } from 'react';
import type { StopQuestion } from '../../../playback/player/stop-view.ts';
import { InlineText } from '../stop/ProseView.tsx';
import { PresentationQuestion, type PresentationQuestionProps } from './PresentationQuestion.tsx';
import './projected-slide.css';

interface ProjectedSlideProps extends Omit<PresentationQuestionProps, 'question'> {
  readonly question: StopQuestion | undefined;
  readonly children: ReactNode;
}

export function ProjectedSlide({ question, children, ...voting }: ProjectedSlideProps): ReactElement {
  return (
    <div className="presentation-slide" data-asking={question !== undefined || undefined}>
      <div>{children}</div>
      {question && (
        <div className="presentation-slide-question">
          <PresentationQuestion {...voting} question={question} />
          <div>
            {question.state === 'answered' && question.prediction.why.length > 0 && (
              <p className="presentation-why">
                <InlineText text={question.prediction.why} />
              </p>
            )}
          </div>
        </div>
      )}
    </div>
  );
}
