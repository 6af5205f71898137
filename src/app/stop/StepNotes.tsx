/** The self-study material of a step: the fuller explanation, common questions and the source. */
import { type ReactElement, memo } from 'react';
import type { NoteBlock } from '../../course/lesson/lesson.ts';
import { InlineText, ProseView } from './ProseView.tsx';
import './step-notes.css';

/** The heading for each kind of note. */
export const NOTE_LABELS = {
  speaker: 'Speaker note',
  ask: 'Common question',
  detail: 'Full explanation',
  source: 'Source',
  key: 'Key point',
};

export const StepNotes = memo(function StepNotes({
  notes,
  lang,
}: {
  readonly notes: readonly NoteBlock[];
  readonly lang: string;
}): ReactElement {
  const of = (kind: NoteBlock['note']): readonly NoteBlock[] => notes.filter(({ note }) => note === kind);
  const detail = of('detail').flatMap(({ prose }) => prose);
  const sources = of('source').flatMap(({ prose }) => prose);
  return (
    <div className="step-notes" lang={lang}>
      {detail.length > 0 && (
        <div className="step-explanation">
          <ProseView prose={detail} />
        </div>
      )}
      {of('ask').map(({ line, prose }) => {
        const [first, ...answer] = prose;
        const hasQuestion = first?.kind === 'paragraph' && answer.length > 0;
        return (
          <details key={line}>
            <summary>{hasQuestion ? <InlineText text={first.text} /> : 'Common question'}</summary>
            <ProseView prose={hasQuestion ? answer : prose} />
          </details>
        );
      })}
      {sources.length > 0 && (
        <details className="step-source">
          <summary lang="en">{NOTE_LABELS.source}</summary>
          <ProseView prose={sources} />
        </details>
      )}
    </div>
  );
});
