/**
 * The displayed position on the timeline. It advances at a constant rate between notifications, so views can
 * start animations and need no callback per frame.
 */
export interface Playhead {
  /** The current time, in virtual ms. */
  readonly t: number;
  readonly playing: boolean;
  /** Virtual ms per real ms while it plays. */
  readonly rate: number;
  /** It is passing over a wait, in which no message matters. */
  readonly isSkipping?: boolean;
  /** Messages whose flight is over. They enter their receivers while the time stands still. */
  readonly landing?: readonly number[] | undefined;
  /** Subscribes to seeks, play, pause and rate changes. Returns an unsubscribe function. */
  onChange(listener: () => void): () => void;
}

/** How long a landing takes, in real ms at speed 1. */
export const LANDING_MS = 1050;

/** A stationary playhead, for images and tests. */
export function still(t: number): Playhead {
  return { t, playing: false, rate: 0, onChange: () => () => undefined };
}
