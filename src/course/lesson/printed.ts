/** A lesson in reading order, with the figures that its article and its handout print. */
import { type Block, type FigureBlock, isPoll, isReasoned, type Lesson, type Step } from './lesson.ts';
import { picturedStop, type StopOutline, stopOutlinesOf } from './stops.ts';

export interface PrintedFigure {
  readonly kind: 'printed';
  /** Counted through the lesson, from 1. */
  readonly number: number;
  /** The index of its stop in the lesson. */
  readonly stop: number;
  readonly caption: string;
}

export type PrintedPart = Extract<Block, { readonly kind: 'prose' | 'predict' | 'note' }> | PrintedFigure;

/** A figure of `stop` that stands before block `before`. */
interface Placement {
  readonly before: number;
  readonly stop: StopOutline;
  readonly caption: string;
}

const isChosen = (block: Block): block is FigureBlock & { readonly article: string } =>
  block.kind === 'figure' && block.article !== undefined;

const chosenIn = ({ blocks }: Step, stops: readonly StopOutline[]): readonly Placement[] =>
  blocks.flatMap((block, before) =>
    isChosen(block)
      ? { before, stop: stops.find((stop) => before < stop.blocks[1])!, caption: block.article }
      : [],
  );

/**
 * Each argument, the moment of each question about the run, and the end of the step. A step's caption sums it up and may give
 * an answer away, so a question's figure has the step's title instead.
 */
function usualIn(step: Step, stops: readonly StopOutline[]): readonly Placement[] {
  const { blocks, title, fig = title } = step;
  const pictures = new Set<StopOutline>();
  return stops.flatMap((stop) => {
    const { stop: picture, figure } = picturedStop(step, stops, stop, true);
    const question = blocks[stop.asks ?? -1];
    const isAboutRun =
      question?.kind === 'predict' && (question.look ?? !(isReasoned(question) || isPoll(question)));
    const isLast = stops
      .slice(stop.stopNumber)
      .every((one) => picturedStop(step, stops, one, true).stop === picture);
    if (pictures.has(picture) || !(isAboutRun || isLast || figure?.focus === 'argument' || figure?.form))
      return [];
    pictures.add(picture);
    const end = blocks.slice(0, stop.blocks[1]).findLastIndex(({ kind }) => kind !== 'note') + 1;
    const caption = figure?.caption ?? (isLast && stop.asks === undefined ? fig : title);
    return { before: stop.asks ?? Math.max(end, stop.blocks[0]), stop, caption };
  });
}

/** A passage below the actions, or an answer, already tells what the move did. */
function narration({ blocks, line }: Step, stop: StopOutline, text = ''): readonly PrintedPart[] {
  const isTold =
    stop.answers.length > 0 || blocks.slice(stop.after, stop.blocks[1]).some(({ kind }) => kind === 'prose');
  return isTold || text === ''
    ? []
    : [{ kind: 'prose', line, prose: [{ kind: 'paragraph', text: [{ kind: 'text', text }] }] }];
}

/** The parts of each step. A lesson that chooses any figure prints only those that it chooses. `moves` narrates the reader's moves, by stop. */
export function printedSteps(
  { steps }: Pick<Lesson, 'steps'>,
  moves: readonly string[] = [],
): readonly (readonly PrintedPart[])[] {
  const hasChoice = choosesFigures(steps);
  let [figures, earlierStops] = [0, 0];
  return steps.map((step, index) => {
    const stops = stopOutlinesOf(step, index);
    const placements = (hasChoice ? chosenIn : usualIn)(step, stops);
    const parts = [...step.blocks, undefined].flatMap((block, at): readonly PrintedPart[] => [
      ...stops
        .filter(({ after }) => after === at)
        .flatMap((stop) => narration(step, stop, moves[earlierStops + stop.stopNumber])),
      ...placements
        .filter(({ before }) => before === at)
        .map(({ stop, caption }): PrintedFigure => ({
          ...{ kind: 'printed', number: ++figures, caption },
          stop: earlierStops + stop.stopNumber,
        })),
      ...(block?.kind === 'prose' || block?.kind === 'predict' || block?.kind === 'note' ? [block] : []),
    ]);
    earlierStops += stops.length;
    return parts;
  });
}

export const choosesFigures = (steps: readonly Step[]): boolean =>
  steps.some(({ blocks }) => blocks.some(isChosen));

export const figuresIn = (parts: readonly (readonly PrintedPart[])[]): readonly PrintedFigure[] =>
  parts.flat().filter((part) => part.kind === 'printed');
