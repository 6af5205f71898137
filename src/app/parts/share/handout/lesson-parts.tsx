/** Converts a lesson to handout parts: its text in order, with the figures of its article. */
import { Fragment, type ReactNode } from 'react';
import { type Block, isStudyNote, type Lesson } from '../../../../course/lesson/lesson.ts';
import { type PrintedFigure, printedSteps } from '../../../../course/lesson/printed.ts';
import { ProseView } from '../../stop/ProseView.tsx';
import { Explanation } from '../../stop/Question.tsx';
import type { Drawing } from './figures.ts';
import { type HandoutPart, head, objectivesOf, StepHeading } from './part.tsx';
import { answersOf, AskedQuestion, type Numbered, PaperNote, questionsOf } from './questions.tsx';
import { isTall, splitTall } from './tall-blocks.ts';

export function blockOf(block: Block, questions: readonly Numbered[], notes: boolean): ReactNode {
  switch (block.kind) {
    case 'prose':
      return (
        <div className="paper-prose">
          <ProseView prose={block.prose} />
        </div>
      );
    case 'note':
      if (block.note === 'key')
        return (
          <div className="paper-key">
            <ProseView prose={block.prose} />
          </div>
        );
      return notes || isStudyNote(block) ? <PaperNote note={block} /> : null;
    case 'predict':
      return (
        <AskedQuestion asked={questions.find(({ prediction }) => prediction === block)!} notes={notes} />
      );
    case 'check':
    case 'do':
    case 'figure':
    case 'given':
      return null;
  }
}

/** How many passages stand beside the figure that follows them. */
const BESIDE = 2;

type StepPart = HandoutPart & { readonly isPassage?: boolean };

function textParts(
  block: Block,
  key: string,
  questions: readonly Numbered[],
  notes: boolean,
): readonly StepPart[] {
  const parts = splitTall(block).flatMap((one, i): StepPart[] => {
    const node = blockOf(one, questions, notes);
    return node === null
      ? []
      : [{ key: `${key} ${i}`, node, isPassage: one.kind === 'prose' && !isTall(one) }];
  });
  if (block.kind !== 'predict' || block.why.length === 0) return parts;
  // The text below builds on the explanation.
  const node = (
    <div className="paper-prose">
      <p>
        <Explanation {...block} />
      </p>
    </div>
  );
  return [...parts, { key: `${key} why`, node, isPassage: true }];
}

function withFigure(
  parts: readonly StepPart[],
  { number, caption }: PrintedFigure,
  drawing: Drawing | undefined,
): readonly StepPart[] {
  const first = Math.max(parts.findLastIndex(({ isPassage }) => !isPassage) + 1, parts.length - BESIDE);
  const node = (
    <>
      {parts.slice(first).map((part) => (
        <Fragment key={part.key}>{part.node}</Fragment>
      ))}
      <p className="paper-caption">
        <i>
          Fig. {number}. {caption}
        </i>
      </p>
    </>
  );
  return [...parts.slice(0, first), { key: `figure ${number}`, drawing, node }];
}

/** `drawings` are those of the printed figures, in order. `notes` gives the lecturer's copy, with the answers marked. */
export function lessonParts(
  lesson: Lesson,
  protocol: string,
  drawings: readonly Drawing[],
  notes: boolean,
  moves?: readonly string[],
): readonly HandoutPart[] {
  const questions = questionsOf(lesson);
  return [
    head(lesson, protocol, notes ? 'Lecturer’s copy' : 'Handout'),
    ...objectivesOf(lesson),
    ...printedSteps(lesson, moves).flatMap((parts, i): readonly HandoutPart[] => {
      const step = lesson.steps[i]!;
      return [
        {
          key: step.id,
          keepWithNext: true,
          node: <StepHeading step={step} number={i + 1} withTime={notes} />,
        },
        ...parts.reduce<readonly StepPart[]>(
          (earlier, part, j) =>
            part.kind === 'printed'
              ? withFigure(earlier, part, drawings[part.number - 1])
              : [...earlier, ...textParts(part, `${step.id} ${j}`, questions, notes)],
          [],
        ),
      ];
    }),
    ...answersOf(lesson, questions, 'options'),
  ];
}
