/**
 * The run with the user's action, and the run without it. Random draws are keyed by their cause, so the two differ only
 * in what follows from the action.
 */
import { act, forkRun, latest, type Run, type Workload } from '../../../simulator/drivers/run.ts';
import { hasRole } from '../../../engine/action.ts';
import { isSameValue } from '../../../engine/facts.ts';
import type { NodeId } from '../../../engine/world.ts';
import type { Branch, Moment } from '../../../simulator/timeline/timeline.ts';
import { keyEventsBetween } from './events.ts';
import { type Forecast, forecastOf, probed, TURNING_POINTS } from './forecast.ts';

export interface OutcomeQuery {
  readonly run: Run;
  /** The moment from which the run is left alone. */
  readonly from: number;
  /** The last moment of the script. */
  readonly start: number;
  /** The user's last notable action, if any. */
  readonly cause: Moment | undefined;
  /** The properties that a lesson has not introduced. */
  readonly hidden?: readonly string[] | undefined;
  /** The nodes that a lesson's stop is about. */
  readonly topic?: readonly NodeId[] | undefined;
  readonly workload?: Workload | undefined;
}

export interface Future {
  /** What happens by itself. Its events include those of the actions. */
  readonly forecast: Forecast;
  /** What a new request would then meet, if that has to be tried. */
  readonly trial: () => Forecast | undefined;
}

export interface Futures {
  readonly actions: readonly Moment[];
  /** The last moment that the two share. */
  readonly fork: Moment;
  readonly actual: Future;
  /** Undefined if the user has done nothing. It is simulated when it is first needed. */
  readonly baseline: () => Future | undefined;
}

export const isRepair = ({ action }: Moment): boolean => hasRole(action!, 'repair');

/** Whether it takes a step of the run, instead of changing its conditions. */
const isStep = ({ action }: Moment): boolean => hasRole(action!, 'step', 'control');

/** Faults with no event between them are one action, and so are repairs. */
export function actionsEndingAt({ moments }: Branch, start: number, last: Moment): readonly Moment[] {
  const actions = [last];
  if (isStep(last)) return actions;
  for (let index = last.index - 1; index > start; index--) {
    const moment = moments[index]!;
    if (moment.action!.kind === 'hold') continue;
    if (moment.by !== 'user' || isStep(moment) || isRepair(moment) !== isRepair(last)) break;
    actions.unshift(moment);
  }
  return actions;
}

export function once<T>(compute: () => T): () => T {
  let known: { readonly value: T } | undefined;
  return () => (known ??= { value: compute() }).value;
}

/** The forecast that tells whether requests are served. */
export const lastOf = ({ forecast, trial }: Future): Forecast => trial() ?? forecast;

/** How many moments before a forecast its events may begin. */
const LOOKBACK = 2000;

function futureOf(plain: Forecast, fork: Moment, like?: Future): Future {
  const { run, from, events } = plain;
  const earlier = keyEventsBetween(run, Math.max(fork.index, from - LOOKBACK), from);
  const forecast = { ...plain, events: [...earlier, ...events] };
  return { forecast, trial: once(() => probed(forecast, like?.trial()?.probe!.node)) };
}

export function futuresOf({ run, from, start, cause, workload }: OutcomeQuery): Futures {
  const { moments } = run.branch;
  const actions = cause ? actionsEndingAt(run.branch, start, cause) : [];
  const fork = moments[(actions[0]?.index ?? from + 1) - 1]!;
  const actual = futureOf(forecastOf(run, from, workload), fork);
  const baseline = once(() => {
    if (!cause) return undefined;
    const other = forkRun(run, fork.index, run.branch.id);
    const { held } = moments[from]!.world;
    if (fork.world.held !== held) act(other, { kind: 'hold', held }, 'user', actions[0]!.world.now);
    // What merely comes a little later here must not pass for an effect.
    const turn = actual.forecast.events.findLast(({ kind }) => TURNING_POINTS.includes(kind));
    const beyond = turn && actual.forecast.run.branch.moments[turn.index]!.world.now;
    return futureOf(forecastOf(other, latest(other).index, workload, { beyond }), fork, actual);
  });
  return { actions, fork, actual, baseline };
}

/** Whether this step is taken at the same time without the action, so that the action is not its cause. */
export const happensAnyway = ({ baseline, fork }: Futures, { action, world }: Moment): boolean =>
  baseline()
    ?.forecast.run.branch.moments.slice(fork.index + 1)
    .some((one) => one.world.now === world.now && isSameValue(one.action, action)) ?? false;
