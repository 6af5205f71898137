/** The stops at which a passage of a lesson can begin or end. */
import type { Lesson } from './lesson.ts';
import { type StopOutline, stopOutlinesOf } from './stops.ts';
import { teachingSeconds } from './teaching-time.ts';

/** What is known about a stop without its lesson. */
export interface PlacedStop {
  readonly place: string;
  /** A passage that ended here would leave a question or a what-if without its answer. */
  readonly isOpen: boolean;
}

export interface PassageStop extends PlacedStop, StopOutline {
  /** The stop's share of its step's time. */
  readonly share: number;
}

export const passageStopsOf = ({ steps }: Pick<Lesson, 'steps'>): readonly PassageStop[] =>
  steps.flatMap((step, index) =>
    stopOutlinesOf(step, index).map((stop, i, all) => ({
      ...stop,
      place: `${step.id}/${step.stops?.[i] ?? i}`,
      share: teachingSeconds([step], [stop]) / teachingSeconds([step]),
      isOpen: all
        .slice(i + 1)
        .some(({ answers }) => step.whatIf !== undefined || answers.some((asked) => asked < stop.blocks[1])),
    })),
  );
