/** Offers a lesson's optional steps. */
import type { ReactElement } from 'react';
import { budgets } from '../../course/lesson/budgets.ts';
import type { Lesson } from '../../course/lesson/lesson.ts';
import { stepHref } from '../course/step-link.ts';

export function GoDeeper({ lesson }: { readonly lesson: Lesson }): ReactElement | null {
  if (!lesson.steps.some(({ isOptional }) => isOptional)) return null;
  const seconds = budgets(lesson);
  return (
    <nav className="go-deeper" aria-label="Go deeper">
      <h2 className="label" lang="en">
        Go deeper (optional)
      </h2>
      <ul>
        {lesson.steps.map(
          (step, i) =>
            step.isOptional && (
              <li key={step.id}>
                <a href={stepHref(lesson, step)}>{step.title}</a>
                <span className="detail" lang="en">{`${Math.ceil(seconds[i]! / 60)} min`}</span>
              </li>
            ),
        )}
      </ul>
    </nav>
  );
}
