/** Judges what a moment leads to: nothing new, a recovery, a stall or a violation. It has no words. */
import type { Blockage } from '../../../simulator/checker/quorums/blockage.ts';
import { reachesIn, lacksQuorum } from '../../../simulator/checker/quorums/reach.ts';
import { act, forkRun, latest, type Run, type Workload } from '../../../simulator/drivers/run.ts';
import type { Action } from '../../../engine/action.ts';
import type { Value } from '../../../engine/declarations.ts';
import { isSameValue } from '../../../engine/facts.ts';
import { KEY_EVENT_CATEGORIES, type KeyEventKind } from '../../../engine/key-event.ts';
import type { Violation } from '../../../engine/property.ts';
import { nodeOf, type World } from '../../../engine/world.ts';
import { decidesOnce } from '../../lab/workload.ts';
import { runStart } from '../../../simulator/timeline/messages.ts';
import type { Branch, Moment } from '../../../simulator/timeline/timeline.ts';
import { type ContactAttempt, failedAttempts, missedBy } from './attempt.ts';
import { hasDecided, undecidedIn } from './decided.ts';
import {
  type Forecast,
  forecastOf,
  type IndexedEvent,
  probed,
  RESTLESS,
  TURNING_POINTS,
} from './forecast.ts';
import { type Repair, repairOf } from './repair.ts';
import { blockageAt, lastingBlockage } from './stall.ts';

type Verdict =
  /** `isLate`: the protocol had finished before the action. */
  | { readonly kind: 'unchanged'; readonly isLate: boolean }
  | { readonly kind: 'recovers' }
  | { readonly kind: 'stuck'; readonly blockage: Blockage; readonly repair: Repair }
  /** `anyway` is the run without the last action, if that violates the property too. */
  | {
      readonly kind: 'violated';
      readonly violation: Violation;
      readonly index: number;
      readonly anyway: Run | undefined;
    }
  /** There is no result so far, and no proof that none will come. `isRestless`: one leader after another is deposed. */
  | { readonly kind: 'open'; readonly repair: Repair; readonly isRestless?: true };

export type RunOutcome = Verdict & {
  /** What happens by itself. */
  readonly forecast: Forecast;
  /** What a new request would then meet, if that had to be tried. */
  readonly trial: Forecast | undefined;
  /** The moment of `forecast` that shows the outcome. */
  readonly at: number;
  readonly attempt?: ContactAttempt | undefined;
};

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
  readonly workload?: Workload | undefined;
}

/** How many moments before an action still count as part of the same experiment. */
export const RECENT = 100;

const REPAIRS: readonly Action['kind'][] = ['restart', 'resume', 'heal'];

const isAlike = (a: IndexedEvent, b: IndexedEvent): boolean =>
  a.kind === b.kind &&
  a.subject === b.subject &&
  a.by === b.by &&
  (a.kind === 'chosen' ? isSameValue(a.value, b.value) : a.kind !== 'installed' || a.epoch === b.epoch);

/** One that has been undone may occur once more. Further repetitions are left out, as are those of a chosen value or of a view. */
export const turningPoints = ({ events }: Forecast): readonly IndexedEvent[] =>
  events
    .filter(({ kind }) => TURNING_POINTS.includes(kind))
    .filter(
      (event, i, all) =>
        all.slice(0, i).filter((earlier) => isAlike(earlier, event)).length <
        (event.kind === 'chosen' || event.kind === 'installed' ? 1 : 2),
    );

/** The moment at which a violation that holds at `index` occurred. */
export function indexOfViolation({ moments }: Branch, index: number, violation: Violation): number {
  let [low, high] = [0, index];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (moments[middle]!.broken.includes(violation)) high = middle;
    else low = middle + 1;
  }
  return low;
}

/** The first attempt that shows the stall as it will stay, after everything that still succeeds. */
function tellingAttempt(forecast: Forecast, final: Blockage, settled: number): ContactAttempt | undefined {
  const { run, from } = forecast;
  if (!('node' in final)) return undefined;
  const attempts = failedAttempts(run, from).filter(({ at }) => at >= settled);
  const isTelling = ({ node, at, sent }: ContactAttempt): boolean => {
    if (final.kind !== 'no quorum' || !final.isGeneral || forecast.unserved.includes(final.node))
      return node === final.node;
    const [first] = reachesIn(run.protocol, run.branch.moments[at]!.world) ?? [];
    return (
      sent >= from &&
      first?.node === node &&
      first.leads === final.leads &&
      first.isElecting === final.isElecting
    );
  };
  return (
    attempts.find((one) => one.messages.length > 1 && isTelling(one)) ??
    attempts.find(isTelling) ??
    missedBy(final.node, failedAttempts(run, from), settled)
  );
}

/** Where the protocol does not say whom a node waits for, the repair shows it. */
function narrowed(blockage: Blockage, repair: Repair, world: World): Blockage {
  if (blockage.kind !== 'unreachable' || blockage.needed !== undefined || repair.kind !== 'found')
    return blockage;
  const actions = [...repair.actions, ...repair.alternatives];
  const isClient = (id: string): boolean => nodeOf(world, id).kind === 'client';
  const absent = blockage.absent.filter(
    ({ node, obstacle }) =>
      (isClient(blockage.node) && !isClient(node)) ||
      actions.some((action) => ('node' in action ? action.node === node : obstacle === 'cut off')),
  );
  return absent.length > 0 ? { ...blockage, absent } : blockage;
}

/** What every verdict starts from. */
interface Inquiry {
  readonly base: Pick<RunOutcome, 'forecast' | 'trial' | 'at'>;
  readonly cause: Moment | undefined;
  /** The moment before the cause. */
  readonly before: Moment;
  /** Forecasts the run without the cause. */
  readonly without: () => Forecast | undefined;
}

const NO_REPAIR: Repair = { kind: 'unknown' };

const isRepair = (cause: Moment | undefined): boolean =>
  cause !== undefined && REPAIRS.includes(cause.action!.kind);

const electionsIn = ({ run, events }: Forecast): readonly IndexedEvent[] =>
  decidesOnce(run.protocol) ? [] : events.filter(({ kind }) => kind === 'elected');

/** The moment after the last turning point or, unless that is an election, after the first result. */
function restingPoint(forecast: Forecast): number {
  const firstOf = (...kinds: readonly KeyEventKind[]): IndexedEvent | undefined =>
    forecast.events.find(({ kind }) => kinds.includes(kind));
  const result =
    electionsIn(forecast).length > 0
      ? undefined
      : (firstOf('answered', 'completed') ?? firstOf('committed', 'executed'));
  return Math.max(forecast.from, turningPoints(forecast).at(-1)?.index ?? 0, result?.index ?? 0);
}

function ofViolation({ base, without }: Inquiry, violation: Violation): RunOutcome {
  const { forecast, trial } = base;
  const { run } = trial ?? forecast;
  const index = indexOfViolation(run.branch, latest(run).index, violation);
  const other = trial ? undefined : without();
  const isAnyway =
    other !== undefined && latest(other.run).broken.some(({ property }) => property === violation.property);
  const at = trial
    ? base.at
    : Math.max(run.protocol.inRounds && index > forecast.from ? base.at : forecast.from, index);
  return { ...base, at, kind: 'violated', violation, index, anyway: isAnyway ? other.run : undefined };
}

function ofStall({ base, cause }: Inquiry): RunOutcome {
  const { forecast, trial } = base;
  const { run, from, isIdle } = forecast;
  const last = trial ?? forecast;
  const final = lastingBlockage(last);
  const attempt = final && tellingAttempt(forecast, final, base.at);
  const at = final ? (attempt?.at ?? (isIdle ? latest(run).index : base.at)) : from;
  const repair = repairOf(
    run,
    at,
    last.unserved,
    cause?.action && 'node' in cause.action ? cause.action.node : undefined,
  );
  // Absent nodes are to blame only if a count, or their return, shows it.
  const isGuess =
    final?.kind === 'unreachable' &&
    final.needed === undefined &&
    !final.isStranded &&
    !last.isIdle &&
    repair.kind === 'unknown';
  if (!final || isGuess) return { ...base, at, kind: 'open', repair };
  const shown = attempt && !trial ? blockageAt(run, at, last.unserved) : undefined;
  const blockage = narrowed(shown?.kind === final.kind ? shown : final, repair, latest(run).world);
  return { ...base, at, attempt, kind: 'stuck', blockage, repair };
}

/** Whether two forecasts of a protocol that decides once end differently. */
function endsDifferently(one: Forecast, other: Forecast): boolean {
  const { facts } = one.run.protocol;
  // Where nodes decide no value, the key events are the result.
  if (!hasDecided(one.run)) return one.events.length !== other.events.length;
  const chosenIn = ({ events }: Forecast): Value => events.find(({ kind }) => kind === 'chosen')?.value;
  if (!hasDecided(other.run, other.from) && !isSameValue(chosenIn(one), chosenIn(other))) return true;
  const [mine, theirs] = [one, other]
    .map(({ run }) => latest(run).world)
    .map((world) => world.nodes.map((node) => facts.node(node, world).decision));
  return mine!.some((decision, i) => decision !== undefined && !isSameValue(decision, theirs![i]));
}

function ofDecision({ base, cause, before, without }: Inquiry): RunOutcome {
  const { forecast, trial } = base;
  const { run, from, isIdle } = forecast;
  const { protocol, branch } = run;
  const { index, world } = latest(run);
  const isQuiet = turningPoints(trial ?? forecast).length === 0;
  const hasRounds =
    protocol.inRounds === true &&
    branch.moments.slice(runStart(branch, index)).some(({ action }) => action?.kind === 'fire');
  // Rounds that have not begun leave every decision to the user's commands.
  const isDone =
    hasRounds || (hasDecided(run) && (!protocol.inRounds || undecidedIn(protocol, world).length === 0));
  if (isQuiet && !isDone) return { ...base, at: isIdle ? index : from, kind: 'open', repair: NO_REPAIR };
  const other = without();
  if (other && ((!trial && endsDifferently(forecast, other)) || (isRepair(cause) && !other.isLive)))
    return { ...base, kind: 'recovers' };
  return {
    ...base,
    kind: 'unchanged',
    isLate: isQuiet && (hasDecided(run, before.index) || other?.events.length === 0),
  };
}

function ofService({ base, cause, before, without }: Inquiry): RunOutcome {
  const { forecast, trial = forecast } = base;
  const { run, from, events } = forecast;
  const { protocol } = run;
  // Logs are also repaired without any fault, so that is a recovery only after the user's repair.
  const isReaction = ({ kind }: IndexedEvent): boolean =>
    isRepair(cause) || (kind !== 'caught up' && kind !== 'deleted');
  if (turningPoints(forecast).some(isReaction) || electionsIn(trial).length > 0)
    return { ...base, kind: 'recovers' };
  if (isRepair(cause) && (lacksQuorum(protocol, before.world) || without()?.isLive === false))
    return { ...base, kind: 'recovers' };
  if (!protocol.waiting && !base.trial && !events.some(({ kind }) => KEY_EVENT_CATEGORIES[kind] === 'result'))
    return { ...base, kind: 'open', repair: NO_REPAIR };
  const able = reachesIn(protocol, latest(run).world)?.filter(({ suffices }) => suffices) ?? [];
  const collectors = able[0]?.leads ? able.slice(0, 1) : able;
  const attempts = failedAttempts(run, from).filter(
    ({ node, messages }) =>
      messages.length > 1 &&
      collectors.some((one) => one.node === node) &&
      !messages.some(({ message, sent }) => protocol.facts.isRefusal(message, sent.world)),
  );
  const attempt = attempts.find(({ sent }) => sent >= from) ?? (events.length > 0 ? attempts[0] : undefined);
  return { ...base, at: Math.max(base.at, attempt?.at ?? 0), attempt, kind: 'unchanged', isLate: false };
}

export function outcomeOf({
  run: recorded,
  from,
  cause,
  start,
  hidden = [],
  workload,
}: OutcomeQuery): RunOutcome {
  const forecast = forecastOf(recorded, from, workload);
  const { run } = forecast;
  const { protocol, branch } = run;
  const isOnce = decidesOnce(protocol);
  const before = branch.moments[(cause?.index ?? from + 1) - 1]!;

  // A service goes on after a violation, which in time stops being its outcome.
  const known = branch.moments[
    Math.min(before.index, isOnce ? start : Math.max(start, before.index - RECENT))
  ]!.broken.map(({ property }) => property);
  // Once a run is known to be broken, further hidden or hypothetical violations add nothing.
  const isBroken = known.some((property) => !hidden.includes(property));
  // A protocol lists its guarantees before the invariants of their proofs.
  const ids = Object.keys(protocol.properties);
  const rankOf = ({ property }: Violation): number =>
    ids.indexOf(property) + (hidden.includes(property) ? ids.length : 0);
  const ignored = [...(cause ? known : []), ...(isBroken || !cause ? hidden : [])];
  const violationIn = (one: Forecast): Violation | undefined =>
    latest(one.run)
      .broken.filter(({ property }) => !ignored.includes(property))
      .sort((a, b) => rankOf(a) - rankOf(b))[0];

  const elections = electionsIn(forecast);
  const deposal =
    elections.length >= RESTLESS
      ? forecast.events.find(({ kind, index }) => kind === 'deposed' && index > elections[1]!.index)
      : undefined;
  const trial = (violationIn(forecast) ?? deposal) ? undefined : probed(forecast);
  const last = trial ?? forecast;
  const without = (): Forecast | undefined => {
    if (!cause) return undefined;
    const other = forkRun(run, before.index, branch.id);
    const { held } = branch.moments[from]!.world;
    if (before.world.held !== held) act(other, { kind: 'hold', held });
    return forecastOf(other, latest(other).index, workload);
  };
  const inquiry: Inquiry = { base: { forecast, trial, at: restingPoint(forecast) }, cause, before, without };

  const violation = violationIn(isBroken ? forecast : last);
  if (violation) return ofViolation(inquiry, violation);
  if (deposal)
    return { ...inquiry.base, at: deposal.index, kind: 'open', repair: NO_REPAIR, isRestless: true };
  if (!last.isLive || (isOnce && !hasDecided(last.run) && lacksQuorum(protocol, latest(run).world)))
    return ofStall(inquiry);
  return isOnce ? ofDecision(inquiry) : ofService(inquiry);
}
