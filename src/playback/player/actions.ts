/** Adds the reader's actions to a position. They apply to the moments on screen, before anything that is due. */
import { type Action, byHand } from '../../engine/action.ts';
import { mayHappen } from '../../engine/enabled.ts';
import { ifPossible } from '../../engine/impossible.ts';
import type { Protocol } from '../../engine/protocol.ts';
import { momentFor } from '../../simulator/drivers/paced.ts';
import { after } from '../../simulator/drivers/run.ts';
import type { Moment } from '../../simulator/timeline/timeline.ts';
import { mirrored } from './mirror.ts';
import { cutAt, type PlayerPosition, stopped, type Track } from './position.ts';

/** Shown when the user fires a timer in the middle of a synchronous round. */
export const ROUND_NOT_OVER =
  'This protocol runs in synchronous rounds: timers fire together, after all messages have arrived.';

/** What a screen lets follow an action. */
export interface Aftermath {
  /** A lesson holds the timers for its script, but a what-if needs them. */
  readonly startsTimers?: boolean;
  /** The player shows the consequence, unless the reader has paused it. */
  readonly plays?: boolean;
}

export interface ActionRules {
  readonly aftermath?: (action: Action) => Aftermath;
  /** Whether an action in one run of a comparison is repeated in the other. By default it is. */
  readonly isMirrored?: () => boolean;
  /** What the other run does along with this action, if that is already decided. */
  readonly counterpartOf?: (action: Action) => Action | undefined;
}

interface ShownRun {
  readonly protocol: Protocol;
  readonly moment: Moment;
}

export interface ActionContext {
  /** A hidden second run is elsewhere in its script, and takes no part. */
  readonly shown: readonly ShownRun[];
  readonly rules: ActionRules;
}

interface Draft extends ShownRun {
  readonly track: Track;
}

export const sentence = (text: string): string =>
  `${text.charAt(0).toUpperCase()}${text.slice(1)}${/[.!?]$/.test(text) ? '' : '.'}`;

/** Throws if the action is impossible. */
function extended({ protocol, moment, track }: Draft, action: Action, t: number): Draft {
  const next = after(protocol, moment, action, 'user', t, true);
  const actions = [...track.actions, { after: moment.index, at: next.world.now, action }];
  return { protocol, moment: next, track: { ...track, actions, index: next.index } };
}

/** If one of the actions is refused, none is taken. One that only the other run refuses is taken, with a notice. */
export function withActions(
  at: PlayerPosition,
  side: number,
  actions: readonly Action[],
  { shown, rules }: ActionContext,
): { readonly to?: PlayerPosition; readonly notice: string | undefined } {
  const drafts = shown.map((one, i): Draft => ({ ...one, track: cutAt(at.tracks[i]!, one.moment.index) }));
  if (!drafts[side]) return { notice: undefined };
  const isManual = at.mode === 'manual';
  // The actions of a manual move share one time, so a broadcast takes no longer than its slowest message.
  const t = isManual
    ? Math.max(...actions.map((action) => momentFor(action, drafts[side]!.moment.world)))
    : Math.max(at.t, ...shown.map(({ moment }) => moment.world.now));
  let notice: string | undefined;
  const add = (to: number, action: Action, prefix = ''): Draft | undefined =>
    ifPossible(
      () => (drafts[to] = extended(drafts[to]!, action, t)),
      (why) => (notice = prefix + sentence(why)),
    );

  for (const action of isManual ? actions.map(byHand) : actions) {
    const { protocol, moment } = drafts[side];
    const isMidRound = isManual && action.kind === 'fire' && !mayHappen(protocol, moment.world, action);
    if (isMidRound) return { notice: ROUND_NOT_OVER };
    if (!add(side, action)) return { notice };
    const other = rules.isMirrored?.() === false ? undefined : drafts[1 - side];
    const copy =
      rules.counterpartOf?.(action) ?? (other && mirrored(action, moment.world, other.moment.world));
    if (copy) add(1 - side, copy, 'That action was not possible in the other run. ');
  }

  const aftermaths = isManual ? [] : actions.map((action) => rules.aftermath?.(action));
  if (aftermaths.some((one) => one?.startsTimers))
    for (const [i, { moment }] of drafts.entries())
      if (moment.world.held) add(i, { kind: 'hold', held: false });
  const plays = at.time !== 'paused' && aftermaths.some((one) => one?.plays);
  // A lab plays on through any action, but a what-if only has an outcome to show.
  const time = plays ? 'playing' : at.mode === 'lab' ? at.time : stopped(at.time);
  return { to: { ...at, time, t, tracks: at.tracks.map((one, i) => drafts[i]?.track ?? one) }, notice };
}
