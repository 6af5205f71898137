import { Fragment, type ReactElement } from 'react';
import { InlineText } from '../ProseView.tsx';
import { plainSentences, type TaskSentence } from './task-words.ts';

interface SentencesProps {
  readonly of: readonly TaskSentence[];
  /** The author's language. */
  readonly lang: string;
  readonly className?: string;
}

/** A paragraph of the interface's sentences and the author's, or nothing if there are none. */
export function Sentences({ of, lang, className }: SentencesProps): ReactElement | null {
  const text = plainSentences(of);
  return text === '' ? null : (
    <p key={text} className={className}>
      {of
        .filter(({ length }) => length > 0)
        .map((one, i) => (
          <Fragment key={i}>
            {typeof one === 'string' ? (
              <span lang="en">{one}</span>
            ) : (
              <span lang={lang}>
                <InlineText text={one} />
              </span>
            )}{' '}
          </Fragment>
        ))}
    </p>
  );
}
