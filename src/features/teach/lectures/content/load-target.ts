/** Loads what an item refers to. Every kind becomes a step of some lesson, with a recorded run. */
import { DEFAULT_SECONDS, type Lecture, type LectureItem } from '../../../../course/lecture/lecture.ts';
import { deckLabel, pagePlace } from '../../../../course/lecture/pages.ts';
import { cutStep } from '../../../../course/lecture/passage.ts';
import { sentencesIn } from '../../../../course/lecture/rewording.ts';
import { findProblem } from '../../../../course/lecture/targets.ts';
import { type Block, type Lesson, type Step } from '../../../../course/lesson/lesson.ts';
import { type Playback, playLesson } from '../../../../course/lesson/playback/playback.ts';
import type { GeneratedProblem } from '../../../practice/logic/generate.ts';
import { type LoadedLesson, loadWithFigure, withRuns } from '../../../../app/course/loaded-lesson.ts';
import { type LoadedProblem, loadProblem } from '../../../practice/load-problem.ts';
import { openLabMoment } from '../../../../stored/links/lab-moment.ts';
import type { ShownPage } from '../decks/draw-page.ts';
import { findDeck } from '../decks/find-deck.ts';
import type { Demo } from '../../../../course/lesson/course/demo.ts';
import { keptStops, type LoadedPassage, loadPassage, secondsOf } from './load-passage.ts';
import { rewordedStep } from './reworded-step.ts';
import type { LessonStop } from '../../../../course/lesson/stops.ts';
import { withTopics } from '../../../../course/lesson/default-pictures.ts';

export interface LoadedTarget extends LoadedLesson {
  readonly step: Step;
  readonly seconds: number;
  /** The whole run, with the stops of this step only. */
  readonly playback: () => Playback;
  /** The demonstration whose step this is. */
  readonly demo?: Demo;
  /** The passage that this step is a part of. */
  readonly passage?: LoadedPassage;
  readonly problem?: GeneratedProblem;
  readonly page?: ShownPage;
  readonly warnings?: readonly string[];
}

/** Only a few runs are kept, so that memory does not grow with the length of a lecture. */
const CACHED_RUNS = 4;
const runs = new Map<Lesson, Playback>();

function playbackOf({ lesson, protocol, beside }: LoadedLesson): Playback {
  const playback = runs.get(lesson) ?? playLesson(lesson, protocol, beside?.protocol);
  runs.delete(lesson);
  runs.set(lesson, playback);
  if (runs.size > CACHED_RUNS) runs.delete(runs.keys().next().value!);
  return playback;
}

async function stepOf(lesson: Lesson, index: number, seconds: number): Promise<LoadedTarget> {
  const loaded = (await withRuns(lesson))!;
  const playback = (): Playback => {
    const whole = playbackOf(loaded);
    return { ...whole, stops: whole.stops.filter(({ step }) => step === index) };
  };
  return { ...loaded, step: lesson.steps[index]!, seconds, playback };
}

/** One target for each step of the passage, cut down to the stops that it keeps. */
async function passageTargets(
  item: LectureItem,
  lessons: Lecture['lessons'],
): Promise<readonly LoadedTarget[]> {
  const passage = await loadPassage(item, lessons);
  const { lesson, demo, stops } = passage;
  const sentences = sentencesIn(item.reworded);
  const warnings = [
    ...passage.problems.map((problem) => `The passage may have changed: ${problem}.`),
    ...[...sentences]
      .filter(([place]) => !stops.some((stop) => stop.place === place))
      .map(([, sentence]) => `Your sentence “${sentence}” is not shown, because its stop is gone.`),
  ];
  const parts = [...new Set(keptStops(passage).map(({ step }) => step))].map(async (index) => {
    const [all, kept] = [stops, keptStops(passage)].map((some) => some.filter(({ step }) => step === index));
    const { stopNumber: first, blocks } = kept![0]!;
    const whole = await stepOf(lesson, index, secondsOf(passage, kept!));
    return {
      ...whole,
      passage,
      warnings,
      // An answer counts in the lesson that the demonstration is taken from.
      ...(demo && { demo, lesson: { ...lesson, identity: demo.source } }),
      step: cutStep(rewordedStep(whole.step, all!, sentences), kept!),
      playback(): Playback {
        const playback = whole.playback();
        return {
          ...playback,
          stops: playback.stops
            .slice(first, first + kept!.length)
            .map((stop, stopNumber) => ({ ...shiftedStop(stop, -blocks[0]), stopNumber })),
        };
      },
    };
  });
  return Promise.all(parts);
}

/** Presentation mode needs a player, so a slide has an idle cluster that is never drawn. */
const BLANK: Lesson = {
  id: 'slide',
  title: '',
  protocol: 'raft',
  level: 'beginner',
  minutes: 0,
  objectives: [],
  teaches: [],
  lang: 'en',
  cluster: { nodes: ['S1', 'S2', 'S3'], clients: [], seed: 1, options: {}, timers: 'held', timeouts: {} },
  steps: [{ id: 'slide', title: '', line: 0, show: [], blocks: [] }],
};

export const blankTarget = (): Promise<LoadedTarget> => stepOf(BLANK, 0, DEFAULT_SECONDS.slide);

async function pageTarget(target: string, seconds: number): Promise<LoadedTarget> {
  const { deck: name, number } = pagePlace(target);
  const [deck, blank] = await Promise.all([findDeck(name), blankTarget()]);
  if (!deck.pages[number - 1])
    throw new Error(`“${deckLabel(name)}” has no page ${number}; use 1 to ${deck.pages.length}`);
  const title = deck.pages[number - 1]!.title || `Page ${number}`;
  return { ...blank, step: { ...blank.step, title }, seconds, page: { deck, number } };
}

async function labTarget(link: string): Promise<LoadedTarget> {
  const {
    run: { protocol, branch },
    index,
    title,
    warnings,
  } = await openLabMoment(link, loadWithFigure);
  const stop = {
    step: 0,
    stopNumber: 0,
    blocks: [0, 0],
    after: 0,
    answers: [],
    from: index,
    to: index,
  } as const;
  return {
    lesson: { ...BLANK, protocol: protocol.id },
    protocol,
    beside: undefined,
    step: { ...BLANK.steps[0]!, title },
    seconds: DEFAULT_SECONDS.lab,
    playback: () => ({ branch, stops: [stop], plays: [], problems: [] }),
    warnings,
  };
}

/** Joins the steps of the solution into one. Their titles become subheadings. */
function problemTarget({ problem, protocol }: LoadedProblem): LoadedTarget {
  const steps = problem.solution.steps.map((step) => {
    const heading = {
      kind: 'paragraph',
      text: [{ kind: 'strong', text: [{ kind: 'text', text: step.title }] }],
    } as const;
    const first = step.blocks.find((block) => block.kind === 'prose');
    return {
      ...step,
      blocks: step.blocks.map((block): Block =>
        block === first
          ? withTopics({ ...first, prose: [heading, ...first.prose] }, step.show, problem.solution.lang)
          : block,
      ),
    };
  });
  const blocksBefore = (end: number): readonly Block[] => steps.slice(0, end).flatMap(({ blocks }) => blocks);
  const loaded = { lesson: problem.solution, protocol, beside: undefined };
  return {
    ...loaded,
    problem,
    step: {
      ...steps[0]!,
      title: problem.title,
      blocks: blocksBefore(Infinity).map((block, line) => ({ ...block, line })),
    },
    seconds: DEFAULT_SECONDS.practice,
    playback() {
      const whole = playbackOf(loaded);
      return {
        ...whole,
        stops: whole.stops.map((stop) => ({
          ...shiftedStop(stop, blocksBefore(stop.step).length),
          show: steps[stop.step]!.show,
        })),
      };
    },
  };
}

/** A stop after `by` blocks have been inserted at the start of its step. */
export const shiftedStop = (stop: LessonStop, by: number): LessonStop => ({
  ...stop,
  blocks: [stop.blocks[0] + by, stop.blocks[1] + by],
  after: stop.after + by,
  answers: stop.answers.map((block) => block + by),
  ...(stop.asks !== undefined && { asks: stop.asks + by }),
  ...(stop.challenge !== undefined && { challenge: stop.challenge + by }),
});

/** Only a passage may have several parts. Rejects with a message for the author. */
export async function loadTargets(
  item: LectureItem,
  { lessons, pageSeconds = DEFAULT_SECONDS.page }: Pick<Lecture, 'lessons' | 'pageSeconds'>,
): Promise<readonly LoadedTarget[]> {
  switch (item.kind) {
    case 'slide':
      return [await blankTarget()];
    case 'page':
      return [await pageTarget(item.target, pageSeconds)];
    case 'lab':
      return [await labTarget(item.target)];
    case 'demo':
    case 'step':
      return passageTargets(item, lessons);
    case 'practice': {
      const wanted = findProblem(item.target);
      return [problemTarget(await loadProblem(wanted.kind, wanted.seed))];
    }
  }
}
