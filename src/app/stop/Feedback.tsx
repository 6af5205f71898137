/** The author's remark on an option. Our label is no part of its sentence, which may be in any language. */
import type { ReactElement } from 'react';
import { type Inline, plain } from '../../course/lesson/lesson.ts';
import { isUnspaced } from '../../engine/segments.ts';
import { InlineText } from './ProseView.tsx';

interface FeedbackProps {
  readonly label: string | undefined;
  readonly text: readonly Inline[];
  /** The lesson's language. */
  readonly lang: string;
}

/** An English `because` line may leave out its period. English is also the default for a lesson that names no language. */
const lacksPeriod = (text: string, lang: string): boolean =>
  /^en\b/i.test(lang) && !isUnspaced(text) && !/[\p{Sentence_Terminal}…]["”’)]*$/u.test(text);

export const Feedback = ({ label, text, lang }: FeedbackProps): ReactElement => (
  <>
    {label !== undefined && <b lang="en">{`${label}: `}</b>}
    <span lang={lang}>
      <InlineText text={lacksPeriod(plain(text), lang) ? [...text, { kind: 'text', text: '.' }] : text} />
    </span>
  </>
);
