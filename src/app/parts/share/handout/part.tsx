/** The handout part type and the title block. */
import type { ReactElement, ReactNode } from 'react';
import type { Lesson, Step } from '../../../../course/lesson/lesson.ts';
import type { Drawing } from './figures.ts';

/** Text, optionally beside a figure. */
export interface HandoutPart {
  readonly key: string;
  readonly first?: boolean | undefined;
  readonly keepWithNext?: boolean | undefined;
  readonly keepTogether?: boolean | undefined;
  readonly node: ReactNode;
  readonly drawing?: Drawing | undefined;
}

/** The title block. */
export function head(lesson: Lesson, protocol: string, kind: string): HandoutPart {
  return {
    key: 'head',
    first: true,
    node: (
      <header className="paper-head">
        <p className="paper-kind">
          <span>Parley</span>
          <span>{kind}</span>
        </p>
        <h1>{lesson.title}</h1>
        <p className="paper-about">
          Protocol: {protocol} · {lesson.minutes} minutes ·{' '}
          {new Date().toLocaleDateString('en', { dateStyle: 'long' })}
        </p>
      </header>
    ),
  };
}

export const objectivesOf = ({ objectives }: Lesson): readonly HandoutPart[] =>
  objectives.length === 0
    ? []
    : [
        {
          key: 'objectives',
          node: (
            <section className="paper-objectives">
              <h2>Learning objectives</h2>
              <ul className="points">
                {objectives.map((objective) => (
                  <li key={objective}>{objective}</li>
                ))}
              </ul>
            </section>
          ),
        },
      ];

interface StepHeadingProps {
  readonly step: Step;
  readonly number: number;
  readonly withTime: boolean;
}

export const StepHeading = ({ step: { title, time }, number, withTime }: StepHeadingProps): ReactElement => (
  <h2 className="paper-step">
    <span>{number}</span> {title}
    {withTime && time !== undefined && (
      <small>{time < 120 ? `${time} s` : `${Math.round(time / 60)} min`}</small>
    )}
  </h2>
);
