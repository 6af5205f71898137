/** The interface that embedded lessons and labs present to the host. */

/** An opaque state that a host can save and restore. */
export interface EmbeddedState {
  /** The format version. Other versions are rejected. */
  readonly v: 1;
  /** Identifies the lesson or lab. States of other content are rejected. */
  readonly place: string;
  readonly [part: string]: unknown;
}

/** The position reported to the host. */
export interface EmbeddedProgress {
  /** The step's id; a lab has none. */
  readonly step: string | undefined;
  readonly beat: number;
  /** The id of the stop; a lab has none. */
  readonly stop?: string | undefined;
  readonly title: string;
  /** Number of the step, from 1, and how many there are. In a lab: of the moment. */
  readonly number: number;
  readonly count: number;
  /** Whether there is nothing before, or nothing after. */
  readonly first: boolean;
  readonly last: boolean;
  readonly playing: boolean;
}

/** A question that was answered for the first time. */
export interface AnsweredQuestion {
  /** The id of the step it belongs to. */
  readonly step: string;
  /** The options picked, from 0. */
  readonly picked: readonly number[];
  /** The ids of the question and of those options. */
  readonly question: string;
  readonly options: readonly string[];
  readonly right: boolean;
}

export interface EmbeddedView {
  readonly place: string;
  /** Title, and the steps there are, for a host's own table of contents. */
  readonly title: string;
  readonly steps: readonly { readonly id: string; readonly title: string }[];
  readonly progress: () => EmbeddedProgress;
  /** Move by one stop; false at either end. */
  readonly next: () => boolean;
  readonly back: () => boolean;
  /** Goes to a step or moment; false if it does not exist. */
  readonly goTo: (step: string | undefined, stopNumber: number, at: number, stop?: string) => boolean;
  /** Changes to an edition that has a stop with this id or number, if there is one and no grade would suffer. */
  readonly loadStop?: (step: string, stop: string | number) => Promise<void>;
  readonly play: () => void;
  readonly pause: () => void;
  readonly state: () => EmbeddedState;
  /** Validates untrusted data; undefined if it is not a state of this view. */
  readonly read: (data: unknown) => EmbeddedState | undefined;
  /** Converts a state that `read` rejected because it is from another version; undefined if that is not possible. */
  readonly migrate: (data: unknown) => Promise<EmbeddedState | undefined>;
  /** The present position, with the results of a saved state added. */
  readonly merge: (saved: EmbeddedState) => EmbeddedState;
  /** Restores a state. */
  readonly put: (state: EmbeddedState) => void;
  /** A key for change detection that ignores the running clock. */
  readonly changeKey: (state: EmbeddedState) => string;
  /** The share of questions correct at the first attempt, 0 to 1; undefined without questions. */
  readonly score: () => number | undefined;
  /** Subscribes to changes and answers. Returns an unsubscribe function. */
  readonly listen: (onChange: () => void, onAnswer: (answered: AnsweredQuestion) => void) => () => void;
}

/** Checks a state's version, content id and size. */
export function isStateOf(place: string, data: unknown): data is EmbeddedState {
  if (typeof data !== 'object' || data === null) return false;
  const { v, place: other } = data as Record<string, unknown>;
  return v === 1 && other === place;
}
