/** State shared by the presentation and the presenter view: blackout, pointer, votes, timer and text size. */
import { createStore, type StoreApi } from 'zustand/vanilla';
import * as v from 'valibot';
import { pictures } from '../../course/lesson/picture.ts';
import { between, short } from '../../playback/player/validation.ts';
import { plural } from '../../engine/words.ts';

/** Summarizes a show of hands. Rounds count from 1. */
export const describeVoteCount = (n: number, round: number): string =>
  `${plural(n, 'hand')} counted${round > 1 ? ', second round' : ''}`;

/** Shown while the presenter types a step number. */
export const goToPrompt = (number: string, isLecture: boolean): string =>
  `${isLecture ? 'Item' : 'Step'} ${number}: press Enter`;

/** The pointer tool. */
const tool = v.picklist(['none', 'laser', 'spotlight']);
export type PointerTool = v.InferOutput<typeof tool>;

const voteCounts = v.pipe(v.array(between(0, 999)), v.maxLength(20), v.readonly());
/** Votes per option, before and after peer discussion. */
const votesSchema = v.object({
  rounds: v.tuple([voteCounts, voteCounts]),
  /** Which round is being counted. */
  round: v.picklist([0, 1]),
});
export type Votes = Readonly<v.InferOutput<typeof votesSchema>>;

/** A stopwatch that stores its start time, so that it survives a reload. */
const stopwatch = v.object({
  /** The start time in ms since 1970; null while stopped. */
  startedAt: v.nullable(between(0, 1e14)),
  /** Time accumulated before that, in ms. */
  spent: between(0, 1e9),
  /** The planned seconds of the earlier lessons that it has timed. */
  plannedBefore: v.optional(between(0, 1e9)),
});
export type Stopwatch = Readonly<v.InferOutput<typeof stopwatch>>;

/** The sizes of text that are offered. */
export const SCALES = [0.9, 1, 1.15, 1.3, 1.5, 1.75, 2] as const;

const pair = (from: number, to: number) =>
  v.pipe(v.tuple([between(from, to), between(from, to)]), v.readonly());

/** State specific to presentation mode. */
const presentationSchema = v.object({
  tool,
  /** The zoom center as fractions of the screen; null if not zoomed. */
  zoom: v.nullable(pair(0, 1)),
  /** What the audience sees: the presentation, the reading page or a dialog. */
  shows: v.picklist(['lesson', 'page', 'dialog']),
  /** Whether the closing slide is shown. */
  ended: v.boolean(),
  /** The lesson that the audience's window has been asked to open. */
  goTo: v.nullable(short(200)),
  /** The text scale; 1 is the default. */
  scale: v.picklist(SCALES),
  /** Stops show their text instead of their headline. */
  showsText: v.optional(v.boolean(), false),
  /** By question, as in `LessonState.picks`. */
  votes: v.record(v.string(), votesSchema),
  /** The question whose results fill the screen. */
  results: v.optional(v.nullable(short(40)), null),
  /** The picture that the presenter chose instead of the lesson's. */
  picture: v.optional(
    v.nullable(
      v.object({
        scope: short(200),
        id: v.picklist(pictures),
      }),
    ),
    null,
  ),
  /** The link to a challenge whose QR code fills the screen, on a site without a class server. */
  challengeCode: v.optional(v.nullable(short(2000)), null),
  timer: stopwatch,
  /** How large the audience's screen is, CSS px; null until it has been measured. */
  screen: v.nullable(pair(100, 20_000)),
});
export type PresentationState = Readonly<v.InferOutput<typeof presentationSchema>>;

/** The synchronized state, including blackout and theme. */
export const sharedPresentation = v.object({
  ...presentationSchema.entries,
  blackout: v.picklist(['none', 'black', 'white']),
  theme: v.picklist(['paper', 'night']),
});
export type SharedPresentation = Readonly<v.InferOutput<typeof sharedPresentation>>;

const fresh: PresentationState = {
  tool: 'none',
  zoom: null,
  shows: 'page',
  ended: false,
  goTo: null,
  scale: 1,
  showsText: false,
  votes: {},
  results: null,
  picture: null,
  challengeCode: null,
  timer: { startedAt: null, spent: 0 },
  screen: null,
};

/** The pointer position as fractions of the screen. It has its own store because it changes constantly. */
export const pointerStore = createStore<{ readonly at: readonly [x: number, y: number] | undefined }>(() => ({
  at: undefined,
}));

export type PresentationStore = StoreApi<PresentationState>;

export const createPresentation = (): PresentationStore => createStore<PresentationState>(() => fresh);

/** Elapsed ms at the time `now`. */
export const elapsed = ({ startedAt, spent }: Stopwatch, now: number): number =>
  startedAt === null ? spent : spent + Math.max(0, now - startedAt);

/** Starts the timer or stops it. */
export const toggleStopwatch = (timer: Stopwatch, now: number): Stopwatch =>
  timer.startedAt === null
    ? { ...timer, startedAt: now }
    : { ...timer, startedAt: null, spent: elapsed(timer, now) };

/** Starts a timer that has not run yet. One that the presenter has stopped stays so. */
export const startedIfNew = (timer: Stopwatch, now: number): Stopwatch =>
  timer.startedAt === null && timer.spent === 0 ? toggleStopwatch(timer, now) : timer;

/** Empty counts for this many options. */
export const noVotes = (options: number): Votes => {
  const none = new Array<number>(options).fill(0);
  return { rounds: [none, none], round: 0 };
};

/** Adds `by` votes to an option in the current round, within 0 to 999. */
export function addVotes(votes: Votes, option: number, by: number): Votes {
  const rounds = votes.rounds.map((round, i) =>
    i === votes.round ? round.map((n, k) => (k === option ? Math.min(999, Math.max(0, n + by)) : n)) : round,
  ) as unknown as Votes['rounds'];
  return { ...votes, rounds };
}

/** The total votes in a round. */
export const voteCount = (votes: Votes, round: 0 | 1): number =>
  votes.rounds[round].reduce((sum, n) => sum + n, 0);
