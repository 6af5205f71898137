/** Divides a step into the passages of an article, each of which has one figure. */
import type { Block, Step } from '../../../lesson/lesson.ts';
import { type LessonStop, picturedStop } from '../../../lesson/stops.ts';

const isSameMoment = (a: LessonStop, b: LessonStop): boolean =>
  a.to === b.to && a.beside?.to === b.beside?.to;

/** A passage ends at each question, so that its figure shows the state that the question is about. An argument has one to itself. */
export function passagesOf(step: Step, stops: readonly LessonStop[]): readonly (readonly LessonStop[])[] {
  const passages: LessonStop[][] = [];
  let asked: LessonStop | undefined;
  const argumentOf = (stop: LessonStop): Block | undefined => {
    const { figure } = picturedStop(step, stops, stop);
    return figure?.focus === 'argument' ? figure : undefined;
  };
  for (const [i, stop] of stops.entries()) {
    if (i === 0 || argumentOf(stop) !== argumentOf(stops[i - 1]!) || (asked && !isSameMoment(asked, stop))) {
      passages.push([]);
      asked = undefined;
    }
    passages.at(-1)!.push(stop);
    if (stop.asks !== undefined) asked = stop;
  }
  return passages;
}

/** The author's caption can give away an answer, so it goes under a step's last figure, and never beside an unanswered question. */
export function captionOf(
  step: Step,
  passage: readonly LessonStop[],
  isLast: boolean,
  withAnswers: boolean,
): string {
  const asks = passage.some((stop) => stop.asks !== undefined);
  const fig = picturedStop(step, passage, passage.at(-1)!).figure?.caption ?? (isLast ? step.fig : undefined);
  if (fig !== undefined && (withAnswers || !asks)) return fig;
  return asks ? 'The moment that the question is about.' : step.title;
}

/** The text of a stop. Where it shows the outcome of a question from an earlier passage, the explanation stands beside that figure. */
export function blocksOf(
  { blocks }: Step,
  stop: LessonStop,
  passage: readonly LessonStop[],
): readonly Block[] {
  const outcomes = stop.answers
    .filter((at) => passage.every(({ asks }) => asks !== at))
    .flatMap((at): readonly Block[] => {
      const block = blocks[at];
      return block?.kind === 'predict' && block.why.length > 0
        ? [{ kind: 'prose', line: block.line, prose: [{ kind: 'paragraph', text: block.why }] }]
        : [];
    });
  const [from, to] = stop.blocks;
  return [...blocks.slice(from, stop.after), ...outcomes, ...blocks.slice(stop.after, to)];
}

/** The stops of a passage that show different pictures. One that follows its question could give the answer away. */
export const framesOf = (step: Step, passage: readonly LessonStop[]): readonly LessonStop[] =>
  passage.filter(
    (stop, i) =>
      i === 0 ||
      !isSameMoment(passage[i - 1]!, stop) ||
      (picturedStop(step, [], stop).figure !== undefined &&
        passage.slice(0, i).every(({ asks }) => asks === undefined)),
  );
