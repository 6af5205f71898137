/** The text, notes and questions of an article. */
import type { ReactElement } from 'react';
import { isPoll, type Prediction, takesMany } from '../../../../course/lesson/lesson.ts';
import type { PrintedFigure, PrintedPart } from '../../../../course/lesson/printed.ts';
import { InlineText, ProseView } from '../../../parts/stop/ProseView.tsx';
import { Explanation } from '../../../parts/stop/Question.tsx';
import { NOTE_LABELS } from '../../../parts/stop/StepNotes.tsx';
import { QuestionOptions } from '../../../parts/stop/QuestionOptions.tsx';
import { optionLetter, optionListOf } from '../../../parts/stop/option-mark.ts';
import { Feedback } from '../../../parts/stop/Feedback.tsx';

export function ArticleBlock({
  block,
  withAnswers,
  lang,
}: {
  readonly block: Exclude<PrintedPart, PrintedFigure>;
  readonly withAnswers: boolean;
  readonly lang: string;
}): ReactElement | null {
  if (block.kind === 'note' && block.note === 'speaker') return null;
  return (
    <div className="article-text">
      {block.kind === 'prose' ? (
        <ProseView prose={block.prose} />
      ) : block.kind === 'predict' ? (
        <>
          <ArticleQuestion prediction={block} isOpen={withAnswers} lang={lang} />
          {/* The text below builds on the explanation, so it is not hidden with the answer. */}
          {block.why.length > 0 && (
            <p>
              <Explanation {...block} />
            </p>
          )}
        </>
      ) : (
        <div className={`article-note article-${block.note}`}>
          <p className="label" lang="en">
            {NOTE_LABELS[block.note]}
          </p>
          <ProseView prose={block.prose} />
        </div>
      )}
    </div>
  );
}

function ArticleQuestion({
  prediction,
  isOpen,
  lang,
}: {
  readonly prediction: Prediction;
  readonly isOpen: boolean;
  readonly lang: string;
}): ReactElement {
  const { question, options } = prediction;
  const poll = isPoll(prediction);
  return (
    <div className="article-question">
      <p className="label" lang="en">
        {poll ? 'Poll' : takesMany(prediction) ? 'Question: find all that apply' : 'Question'}
      </p>
      <p>
        <InlineText text={question} />
      </p>
      <QuestionOptions variant="article" {...optionListOf(prediction, false)} />
      {(!poll || options.some(({ because }) => because)) && (
        <details open={isOpen}>
          <summary lang="en">{poll ? 'Discussion' : 'Answer'}</summary>
          {options.map(
            ({ right, text }, i) =>
              right && (
                <p key={i}>
                  <b>{optionLetter(i)}.</b> <InlineText text={text} />
                </p>
              ),
          )}
          {options.map(
            ({ because, right }, i) =>
              because && (
                <p key={i} className="mute">
                  <Feedback
                    label={
                      poll ? optionLetter(i) : `${optionLetter(i)} is ${right ? 'correct' : 'incorrect'}`
                    }
                    text={because}
                    lang={lang}
                  />
                </p>
              ),
          )}
        </details>
      )}
    </div>
  );
}
