/** A handout's questions, and the entries of its answer key. */
import type { ReactElement } from 'react';
import { type Prediction, takesMany } from '../../../course/lesson/lesson.ts';
import { InlineText } from '../../../app/stop/ProseView.tsx';
import type { HandoutPart } from './part.tsx';
import { Explanation } from '../../../app/stop/Question.tsx';
import { QuestionOptions } from '../../../app/stop/QuestionOptions.tsx';
import { optionListOf } from '../../../app/stop/option-mark.ts';

/** A question with its boxes. An explanation stands right below it, because the text that follows builds on it. */
export function questionParts(
  question: Prediction,
  number: number,
  { isMarked, isExplained }: { readonly isMarked: boolean; readonly isExplained: boolean },
): readonly HandoutPart[] {
  const asked = (
    <section className="paper-question">
      <h3 lang="en">
        {`Question ${number}`} <small>{takesMany(question) ? 'Select all that apply.' : 'Select one.'}</small>
      </h3>
      <p>
        <InlineText text={question.question} />
      </p>
      <QuestionOptions variant="paper" {...optionListOf(question, isMarked)} />
    </section>
  );
  if (!isExplained || question.why.length === 0) return [{ node: asked }];
  const explanation = (
    <div className="paper-prose">
      <p>
        <Explanation {...question} />
      </p>
    </div>
  );
  return [{ node: asked }, { node: explanation, isPassage: true }];
}

interface AnswerProps {
  readonly question: Prediction;
  readonly number: number;
  readonly withReason: boolean;
}

export const Answer = ({ question, number, withReason }: AnswerProps): ReactElement => (
  <section className="paper-answer">
    <b>{number}.</b>
    <div>
      <p>
        {question.options.map(
          ({ right, text }, i) =>
            right && (
              <span key={i} className="paper-chosen">
                <b lang="en">Option {i + 1}:</b> <InlineText text={text} />
              </span>
            ),
        )}
      </p>
      {withReason && (
        <p className="paper-why">
          <Explanation {...question} />
        </p>
      )}
    </div>
  </section>
);
