/** An article's objectives and table of contents. */
import type { ComponentProps, ReactElement } from 'react';
import type { Lesson, Step } from '../../../../course/lesson/lesson.ts';

interface ArticleIntroProps {
  readonly lesson: Lesson;
  readonly linkTo: (step: Step) => ComponentProps<'a'>;
}

export function ArticleIntro({ lesson: { objectives, steps }, linkTo }: ArticleIntroProps): ReactElement {
  return (
    <div className="article-intro">
      {objectives.length > 0 && (
        <div>
          <h2 className="label" lang="en">
            Learning objectives
          </h2>
          <ul className="points">
            {objectives.map((objective) => (
              <li key={objective}>{objective}</li>
            ))}
          </ul>
        </div>
      )}
      <nav aria-label="Contents">
        <h2 className="label" lang="en">
          Contents
        </h2>
        <ol className="points">
          {steps.map((step) => (
            <li key={step.id}>
              <a {...linkTo(step)}>{step.title}</a>
            </li>
          ))}
        </ol>
      </nav>
    </div>
  );
}
