/** Chooses what a stop's figure shows from the lesson's data. */
import type { NodeId } from '../../engine/world.ts';
import type { FigureBlock, Lesson, Panel, Prediction, Step } from '../../course/lesson/lesson.ts';
import type { Picture } from '../../course/lesson/picture.ts';
import type { StopOutline } from '../../course/lesson/stops.ts';

/** What the choice depends on. */
export interface PictureEvidence {
  readonly beside: Lesson['beside'];
  readonly step: Step;
  readonly stop: StopOutline;
  readonly figure: FigureBlock | undefined;
  /** The question that the author's `focus` may be written on. */
  readonly question: Prediction | undefined;
  /** The panels that the stop's words are about. */
  readonly topics: readonly Picture[];
}

/** Every screen hands all of this to `Figure`. */
export interface StopPicture {
  /** The main picture, if the author named one. Otherwise the protocol's usual one is drawn above the step's panels. */
  readonly focus: Picture | undefined;
  /** Where only one picture fits, a panel is shown instead of the network if it is one of these. */
  readonly mainPanels: readonly Picture[];
  /** The step's panels, in order. If it names none, the usual one is shown. */
  readonly show: readonly Panel[];
  /** The initial viewpoint. What that node cannot know is hidden. */
  readonly viewpoint: NodeId | undefined;
  /** The author's titles for two runs. */
  readonly titles: readonly [left: string, right: string] | undefined;
}

/** The most specific `focus` wins: the question's, then the passage's, then the figure's, then the step's. */
export function pictureOf({ beside, step, stop, figure, question, topics }: PictureEvidence): StopPicture {
  const passages = step.blocks
    .slice(...stop.blocks)
    .flatMap((block) => (block.kind === 'prose' ? block.prose : []));
  // Only a picture of the whole system can draw two quorums.
  const hasQuorums = figure?.lines.filter(({ text }) => /^(both:\s*)?(quorum|count)\s/i.test(text))[1];
  const usual =
    hasQuorums && !['network', 'logs', 'ledger'].includes(step.focus ?? '') ? undefined : step.focus;
  const focus = question?.focus ?? passages.find((passage) => passage.focus)?.focus ?? figure?.focus ?? usual;
  return {
    focus,
    mainPanels: focus || figure ? [] : topics,
    show: stop.show ?? step.show,
    viewpoint: step.viewpoint,
    titles: beside?.titles,
  };
}
