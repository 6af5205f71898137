/** A handout's questions and answer key. */
import type { ReactElement } from 'react';
import {
  type Block,
  isPoll,
  isStudyNote,
  type NoteBlock,
  type Lesson,
  type Prediction,
  type Prose,
  takesMany,
} from '../../../../course/lesson/lesson.ts';
import { InlineText, ProseView } from '../../stop/ProseView.tsx';
import type { HandoutPart } from './part.tsx';
import { Explanation } from '../../stop/Question.tsx';
import { NOTE_LABELS } from '../../stop/StepNotes.tsx';
import { QuestionOptions } from '../../stop/QuestionOptions.tsx';
import { optionLetter, optionListOf } from '../../stop/option-mark.ts';

/** A question and the number it has on paper. */
export interface Numbered {
  readonly number: number;
  readonly prediction: Prediction;
  /** What the step says after its last question. */
  readonly after: readonly Prose[];
  readonly notes: readonly NoteBlock[];
  /** The caption of the step's figure, if this is its last question. */
  readonly caption: string | undefined;
}

export const hasAnswer = (block: Block): boolean => block.kind === 'predict' && !isPoll(block);

/** How many blocks of a step come before its last question has been answered; all, if it asks nothing. */
export function untilAsked(blocks: readonly Block[]): number {
  const last = blocks.findLastIndex(hasAnswer);
  return last < 0 ? blocks.length : last + 1;
}

/** All questions of a lesson, numbered through. */
export function questionsOf(lesson: Lesson): readonly Numbered[] {
  let number = 0;
  return lesson.steps.flatMap(({ blocks, fig }, step) =>
    blocks.flatMap((block, i) => {
      if (block.kind !== 'predict') return [];
      const isLast = i + 1 === untilAsked(blocks);
      const after = isLast ? blocks.slice(i + 1) : [];
      return [
        {
          number: ++number,
          prediction: block,
          after: after.flatMap((later) => (later.kind === 'prose' ? [later.prose] : [])),
          notes: after.filter(isStudyNote),
          caption: isLast && fig !== undefined ? `Fig. ${step + 1}. ${fig}` : undefined,
        },
      ];
    }),
  );
}

/** A question with its boxes; `notes`: with the right ones ticked. */
export function AskedQuestion({
  asked: { number, prediction },
  notes,
}: {
  readonly asked: Numbered;
  readonly notes: boolean;
}): ReactElement {
  return (
    <section className="paper-question">
      <h3>
        {`Question ${number}`}{' '}
        <small>{takesMany(prediction) ? 'Select all that apply.' : 'Select one.'}</small>
      </h3>
      <p>
        <InlineText text={prediction.question} />
      </p>
      <QuestionOptions variant="paper" {...optionListOf(prediction, notes)} />
    </section>
  );
}

/** A note under the heading of its kind. */
export function PaperNote({ note: { note, prose } }: { readonly note: NoteBlock }): ReactElement {
  return (
    <div className="paper-note">
      <h3>{NOTE_LABELS[note]}</h3>
      <ProseView prose={prose} />
    </div>
  );
}

/** The last sheets: the answers and the key points. `extent` says what an answer has: only the correct options, also their reasons, or also the captions and self-study notes that the steps withheld. */
export function answersOf(
  lesson: Lesson,
  questions: readonly Numbered[],
  extent: 'options' | 'reasons' | 'withheld',
): readonly HandoutPart[] {
  const withNotes = extent === 'withheld';
  const keys = lesson.steps.flatMap(({ blocks }) =>
    blocks.flatMap((block) => (block.kind === 'note' && block.note === 'key' ? [block.prose] : [])),
  );
  const title = (key: string, words: string, first: boolean): HandoutPart => ({
    key,
    first,
    keepWithNext: true,
    node: <h2 className="paper-step">{words}</h2>,
  });
  const judged = questions.filter(({ prediction }) => !isPoll(prediction));
  const answers = judged.flatMap(({ number, prediction, after, notes, caption }): readonly HandoutPart[] => {
    const right = prediction.options.flatMap((option, i) => (option.right ? [{ option, i }] : []));
    const answer = {
      key: `answer ${number}`,
      node: (
        <section className="paper-answer">
          <b>{number}.</b>
          <div>
            <p>
              {right.map(({ option, i }) => (
                <span key={option.line} className="paper-chosen">
                  <b>{optionLetter(i)}</b> <InlineText text={option.text} />
                </span>
              ))}
            </p>
            {extent !== 'options' && (
              <>
                <p className="paper-why">
                  <Explanation {...prediction} />
                </p>
                {after.map((prose, i) => (
                  <ProseView key={i} prose={prose} />
                ))}
              </>
            )}
            {withNotes && caption !== undefined && (
              <p className="paper-caption">
                <i>{caption}</i>
              </p>
            )}
          </div>
        </section>
      ),
    };
    return [
      answer,
      ...(withNotes ? notes : []).map((note) => ({
        key: `note ${number} ${note.line}`,
        node: <PaperNote note={note} />,
      })),
    ];
  });
  return [
    ...(answers.length > 0 ? [title('answers', 'Answers', true), ...answers] : []),
    ...(keys.length > 0
      ? [
          title('keys', 'Key points', answers.length === 0),
          ...keys.map((prose, i): HandoutPart => ({
            key: `key ${i}`,
            node: (
              <div className="paper-key">
                <ProseView prose={prose} />
              </div>
            ),
          })),
        ]
      : []),
  ];
}
