/** What a step or a demonstration shows and asks, in few enough bytes to keep for every release. */
import { passageStopsOf, type PlacedStop } from '../../course/lesson/passage-stops.ts';
import { budgets, type TimedLesson } from '../../course/lesson/budgets.ts';
import type { Demo } from '../../course/lesson/course/demo.ts';
import { actionsIn } from '../../course/lesson/ids/action-script.ts';
import { digest } from '../../course/lesson/ids/digest.ts';
import { allSteps, type Block, type Lesson } from '../../course/lesson/lesson.ts';
import { questionsOf } from '../../course/lesson/questions.ts';
import { withoutAddedOptions } from './run-options.ts';

export interface StepOutline {
  readonly id: string;
  readonly title: string;
  /** A hash of its protocol, nodes, options, actions and challenges. */
  readonly run: string;
  /** The names of its questions. */
  readonly asks: readonly string[];
}

/** The id of a step is `lesson/step` here. */
export interface ReleasedOutline extends StepOutline {
  readonly seconds: number;
  /** It was under “Go deeper”, and so not in the assignment of its lesson. */
  readonly isOptional?: boolean;
}

/** What a step or demonstration asked in one edition, and what took its place in a later one. The names are today's. */
export interface QuestionChange {
  readonly before: readonly string[];
  readonly after: readonly string[];
}

export interface LessonOutline extends TimedLesson {
  readonly steps: readonly (StepOutline & TimedLesson['steps'][number])[];
  /** The stops, each with its planned time. */
  readonly stops: readonly (PlacedStop & { readonly seconds: number })[];
}

/** The released hashes leave out what follows a move, so that counts only in a challenge with `Harm:`. */
const runHash = ({ protocol, cluster }: Lesson, blocks: readonly Block[]): string =>
  digest(
    JSON.stringify([
      protocol,
      cluster.nodes,
      withoutAddedOptions(cluster.options),
      actionsIn(blocks).flatMap(([, ...lines]) => lines),
      ...blocks
        .flatMap((block) =>
          block.kind === 'challenge'
            ? [...block.begin, ...block.claims, ...((block.harm && block.sequel) ?? [])]
            : [],
        )
        .map(({ text }) => text),
    ]),
    4,
  );

function timedStops(lesson: Lesson): LessonOutline['stops'] {
  const planned = budgets(lesson);
  return passageStopsOf(lesson).map(({ place, isOpen, step, share }) => ({
    place,
    isOpen,
    seconds: Math.round(100 * planned[step]! * share) / 100,
  }));
}

export const outlineOf = (lesson: Lesson): LessonOutline => ({
  minutes: lesson.minutes,
  stops: timedStops(lesson),
  steps: lesson.steps.map(({ id, title, time, blocks }, index) => ({
    id,
    title,
    ...(time !== undefined && { time }),
    run: runHash(lesson, blocks),
    asks: questionsOf(lesson).flatMap(({ name, step }) => (step === index ? name : [])),
  })),
});

/** A demonstration is updated as a whole, so its outline has one step. The run includes the actions that play unseen. */
export const demoOutline = ({ id, source, lesson }: Demo): LessonOutline => ({
  minutes: lesson.minutes,
  stops: timedStops(lesson),
  steps: [
    {
      id,
      title: lesson.title,
      run: runHash(
        lesson,
        allSteps(lesson).flatMap(({ blocks }) => blocks),
      ),
      asks: questionsOf({ ...lesson, identity: source }).map(({ name }) => name),
    },
  ],
});
