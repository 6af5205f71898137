/** How a lecture plugs into presentation mode. A lecture plays one lesson player after another within a single session. */
import { createContext, type ReactNode } from 'react';
import type { LessonPlayer } from '../../playback/player/lesson-player.ts';
import { writeRoute } from '../../playback/links/route.ts';
import { plainProse, type Prose } from '../../course/lesson/lesson.ts';
import { LECTURE_PREFIX } from '../../course/lesson/ids/id.ts';

/** A page of a deck, or a slide's first image. */
export interface SlidePicture {
  /** What it says or shows. */
  readonly text: string;
  /** Width divided by height. */
  readonly aspect: number;
  /** `side` is the number of pixels that its longer side needs. */
  readonly draw: (side: number) => Promise<CanvasImageSource>;
}

/** It has no notes, questions or solutions. */
export interface SlideContent {
  readonly prose: Prose;
  readonly picture?: SlidePicture;
}

export interface PlayerSequence {
  /** The lecture's own id. It outlasts edits, also one that continues in a copy under another address. */
  readonly id: string;
  readonly lessonPlayer: () => LessonPlayer;
  /** Calls `listener` when another lesson player begins. Returns an unsubscribe function. */
  readonly subscribe: (listener: () => void) => () => void;
  /** Identifies the version of the lecture, so that a window notices when it is out of date. */
  readonly revision: string;
  /** The position, as the end of an address. */
  readonly path: () => readonly string[];
  /** Goes to another window's position, and calls `prepare` with the lesson player there. */
  readonly follow: (
    revision: string,
    path: readonly string[],
    prepare: (lessonPlayer: LessonPlayer) => void,
  ) => void;
  /** Goes to the item with this number in the builder and the overview, if there is one. */
  readonly goToNumber: (number: number) => void;
  /** Whether Next leaves the current run while it is off script, instead of ending the what-if. */
  readonly isRunningFreely: () => boolean;
  /** Whether text is shown in place of the figure. */
  readonly isSlide: () => boolean;
  /** The slide, if one is shown. */
  readonly slide: () => SlideContent | undefined;
  /** The step of the plan that the clock compares with. It stays the same during a detour. */
  readonly plannedStep: () => number;
}

export interface SequencedPlayer extends LessonPlayer {
  readonly sequence?: PlayerSequence;
}

export const sequenceOf = (lessonPlayer: SequencedPlayer): PlayerSequence | undefined =>
  lessonPlayer.sequence;

/** The words of the slide that is shown, for a screen reader. They are not repeated for each of its questions. */
export function spokenSlide(lessonPlayer: SequencedPlayer): string | undefined {
  const slide = lessonPlayer.sequence?.slide();
  if (!slide) return undefined;
  return lessonPlayer.currentStop().stopNumber > 0
    ? ''
    : `${slide.picture?.text ?? ''} ${plainProse(slide.prose)}`.trim();
}

/** What a lecture draws in place of a lesson's parts. */
export interface SequenceParts {
  /** Changes with the lesson player. */
  readonly key: string;
  readonly progress: ReactNode;
  /** Fills the screen instead of the figure and its text. */
  readonly slide: ReactNode;
  /** Whether the item has a figure at its next stop. */
  readonly hasFigure: boolean;
  /** The next item, for the presenter view. */
  readonly preview: ReactNode;
  /** Speaker notes that are not text of the lesson, for the presenter view. */
  readonly notes: ReactNode;
  /** Further buttons for the presenter view: those that this item calls for, and those that are one click away. */
  readonly tools: ReactNode;
  readonly moreTools: ReactNode;
}

export const SequenceContext = createContext<SequenceParts | undefined>(undefined);

/** What votes, attacks and the timer belong to. */
export function presentedId(lessonPlayer: SequencedPlayer): string {
  const { sequence, lesson } = lessonPlayer;
  return sequence ? LECTURE_PREFIX + sequence.id : lesson.id;
}

/** The address of the presenter view of a lesson, or of a lecture at `path`. */
export const presenterAddress = (session: string, lesson: string, path: readonly string[] = []): string =>
  writeRoute(
    lesson.startsWith(LECTURE_PREFIX)
      ? { page: 'lectures', path: [lesson.slice(LECTURE_PREFIX.length), 'speaker', session, ...path] }
      : { page: 'speaker', session, lesson },
  );
