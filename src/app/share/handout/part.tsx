/** The handout part type and the title block. */
import type { ReactNode } from 'react';
import type { Lesson } from '../../../lesson/lesson.ts';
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
