/** The items of a lecture on paper. The class votes on its questions, so the students' copy withholds what would answer them. */
import { Fragment } from 'react';
import { isStudyNote, type Lesson } from '../../../../course/lesson/lesson.ts';
import type { Drawing } from '../../../parts/share/handout/figures.ts';
import { blockOf } from '../../../parts/share/handout/lesson-parts.tsx';
import { type HandoutPart, head, objectivesOf, StepHeading } from '../../../parts/share/handout/part.tsx';
import { answersOf, hasAnswer, questionsOf, untilAsked } from '../../../parts/share/handout/questions.tsx';
import { isTall, splitTall } from '../../../parts/share/handout/tall-blocks.ts';

/**
 * One figure per step with its text and questions, then the answer key. `notes` gives the lecturer's copy,
 * with answers inline.
 */
export function itemParts(
  lesson: Lesson,
  protocol: string,
  drawings: readonly (Drawing | undefined)[],
  notes: boolean,
): readonly HandoutPart[] {
  const questions = questionsOf(lesson);
  const parts: HandoutPart[] = [head(lesson, protocol, notes ? 'Lecturer’s copy' : 'Handout')];
  parts.push(...objectivesOf(lesson));
  lesson.steps.forEach((step, i) => {
    const { id, title, fig, blocks } = step;
    const drawing = drawings[i];
    // The caption and the text after the last question reveal the answer, so they move to the answer key.
    const visibleBlocks = notes ? blocks : blocks.slice(0, untilAsked(blocks));
    // The last event may be the very outcome that this step, or the one before it, asks about.
    const isNarrated = notes || ![...blocks, ...(lesson.steps[i - 1]?.blocks ?? [])].some(hasAnswer);
    const nodes = visibleBlocks.flatMap(splitTall).flatMap((block, j) => {
      const node = blockOf(block, questions, notes);
      return node === null ? [] : [{ key: `${id} ${j}`, node, block, isAsking: block.kind === 'predict' }];
    });
    // Blocks up to the first question go beside the figure, and the rest below it.
    const asked = nodes.findIndex(({ isAsking }) => isAsking);
    const tall = nodes.findIndex(({ block }) => isTall(block) || isStudyNote(block));
    const beside = nodes.slice(
      0,
      !drawing ? 1 : Math.min(asked < 0 ? Infinity : asked + 1, tall < 0 ? Infinity : tall),
    );
    const below = nodes.slice(beside.length);
    // A step without a figure is a slide or a practice problem, which is read as a whole.
    parts.push({
      key: `${id} picture`,
      keepTogether: !drawing && below.length > 0,
      drawing,
      node: (
        <>
          <StepHeading step={step} number={i + 1} withTime={notes} />
          {drawing && (
            <p className="paper-caption">
              <i>
                Fig. {i + 1}. {(notes || !blocks.some(hasAnswer) ? fig : undefined) ?? title}
              </i>{' '}
              {isNarrated && drawing.narration}
            </p>
          )}
          {beside.map(({ key, node }) => (
            <Fragment key={key}>{node}</Fragment>
          ))}
        </>
      ),
    });
    parts.push(
      ...below.map(({ key, node }, j) => ({ key, node, keepTogether: !drawing && j + 1 < below.length })),
    );
  });
  parts.push(...answersOf(lesson, questions, notes ? 'reasons' : 'withheld'));
  return parts;
}
