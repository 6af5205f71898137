/** Draws manual moves that have already been made. */
import { schedule } from '../../simulator/timeline/schedule.ts';
import type { Cursor } from './cursor.ts';
import type { Transport } from './transport.ts';
import { uniformSchedule } from './uniform-schedule.ts';

/** The longest animation of one event, and of a move with all that follows it. */
const [EVENT_SECONDS, MOVE_SECONDS] = [0.6, 3];

/** Plays from moment `from` to the one on screen. A `story` lingers at the events that matter. */
export function animateMove(
  { run, moment }: Cursor,
  transport: Transport,
  from: number,
  isStory = false,
): void {
  const { index: to } = moment();
  if (to <= from || globalThis.matchMedia?.('(prefers-reduced-motion: reduce)').matches) return;
  const { branch } = run();
  const t = branch.moments[from]!.world.now;
  // What the reader did at one time, such as delivering a broadcast, is drawn as one event.
  const isAtOnce = branch.moments
    .slice(from + 1, to + 1)
    .every(({ by, world }) => by === 'user' && world.now === branch.moments[to]!.world.now);
  const events = isAtOnce ? 1 : to - from;
  transport.moveTo(from, t);
  transport.playOut(
    isStory || branch.moments[from + 1]!.by === 'clock'
      ? schedule({ ...run(), from, to }, 0)
      : uniformSchedule(branch, t, to, Math.min(MOVE_SECONDS, EVENT_SECONDS * events)),
  );
}
