/** Nobody can read and watch at once. This chooses the one short line that stands by a stop's picture while it moves. */
import { type Inline, plain, plainProse, type Prose, type Step } from '../../course/lesson/lesson.ts';
import type { LessonStop, StopOutline } from '../../course/lesson/stops.ts';
import { countWords } from '../../engine/segments.ts';

/** A stop of a lesson that may not have been played yet. */
export type CuedStop = StopOutline & Pick<LessonStop, 'invitations'>;

/** The most words in a short line. */
const SHORT = 18;
const SENTENCE_BREAK = /(?<=[.?!]["”’)]?)(?= (?!\p{Ll}))|(?<=[。？！])(?=.)/u;

/** The text above the stop's actions. */
export const leadOf = ({ blocks }: Step, { blocks: [from], after }: StopOutline): Prose =>
  blocks.slice(from, after).flatMap((block) => (block.kind === 'prose' ? block.prose : []));

/** Whether the stop's animation answers a question, or shows how a written what-if ends. */
export const isTelling = ({ whatIf }: Step, { answers, stopNumber }: StopOutline): boolean =>
  answers.length > 0 || (whatIf !== undefined && stopNumber > 0);

/** Whether the lead could announce that result. One that sets up a move of the reader's has to come before it. */
export const leadTells = (step: Step, stop: CuedStop): boolean => isTelling(step, stop) && !stop.invitations;

function sentencesOf(text: readonly Inline[]): readonly (readonly Inline[])[] {
  const sentences: Inline[][] = [[]];
  for (const piece of text) {
    const [first, ...rest] =
      piece.kind === 'text'
        ? piece.text.split(SENTENCE_BREAK).map((part) => ({ ...piece, text: part }))
        : [piece];
    sentences.at(-1)!.push(first);
    sentences.push(...rest.map((part) => [part]));
  }
  return sentences;
}

/**
 * The line that stands in for the stop's lead. It is empty if there is none to offer, and undefined if the lead needs none,
 * because it is a short line itself or is not shown yet.
 */
export function cueOf(step: Step, stop: CuedStop): readonly Inline[] | undefined {
  const lead = leadOf(step, stop);
  const headline = step.headlines?.[stop.stopNumber] ?? [];
  const words = plainProse(lead);
  if (leadTells(step, stop) || countWords(words) <= Math.max(SHORT, countWords(plain(headline))))
    return undefined;
  // A headline tells how the reader's move ends.
  if (headline.length > 0 && !stop.invitations) return headline;
  // After a colon or an ellipsis, the animation completes the last sentence.
  const isIntroduction = /([:：…]|\.{3})$/.test(words);
  const passage = lead.at(isIntroduction ? -1 : 0)!;
  const sentences = passage.kind === 'paragraph' ? sentencesOf(passage.text) : [];
  const choices = sentences.map((_, i) =>
    (isIntroduction ? sentences.slice(-i - 1) : sentences.slice(0, i + 1)).flat(),
  );
  return choices.findLast((line) => countWords(plain(line)) <= SHORT) ?? [];
}
