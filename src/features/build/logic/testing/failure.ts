/** A failing run: how it is shortened, kept as plain data, and played again. */
import type { Records } from '../../../../api/handlers/types.ts';
import type { WrongStepReport } from '../../../checker/logic/search-types.ts';
import { wrongStepIn } from '../../../checker/logic/wrong-step.ts';
import { momentFor } from '../../../../simulator/drivers/paced.ts';
import { act, latest, type Run } from '../../../../simulator/drivers/run.ts';
import { type PlannedStep, repeatSteps, shrink } from '../../../../simulator/drivers/shrink.ts';
import type { Action } from '../../../../engine/action.ts';
import type { Protocol } from '../../../../engine/protocol.ts';
import type { Moment } from '../../../../simulator/timeline/timeline.ts';
import { FLOOD, RUNS, withoutAuxiliary } from '../student-protocol.ts';
import { startOf, type TestFailed } from './cluster.ts';
import { changesState, withoutIdleRounds } from './idle-rounds.ts';

/** The first step that broke a lemma. */
export interface FailureCause extends WrongStepReport {
  readonly handler: string | undefined;
}

export interface Failure {
  /** The id of the test. */
  readonly test: string;
  /** The stage whose properties applied, counted from 1. */
  readonly stage: number;
  /** What went wrong at the end of the run, in a sentence or two. */
  readonly says: string;
  /** The line at which a handler threw. */
  readonly line?: number | undefined;
  /** The violated property. Absent if the test was waiting for something, or a wrong step did no harm. */
  readonly property?: string | undefined;
  readonly wrong?: FailureCause | undefined;
  readonly size: number;
  readonly seed: number;
  /** It comes from a schedule with a long log or high terms. */
  readonly isLarge?: boolean | undefined;
  readonly steps: readonly (PlannedStep & { readonly at: number })[];
  /** The moment to show first. */
  readonly focus: number;
  /** The run went on after its last step here. */
  readonly isCut: boolean;
}

export type FailureOrigin = Pick<Failure, 'test' | 'stage' | 'size' | 'seed' | 'isLarge'>;

/** How many steps for each server are kept of a wait that came to nothing: in all, and after its last change of state. */
const WAITING_STEPS = { most: 10, idle: 3 };

/** Longer runs take too long to shorten. */
const LONGEST_SHRUNK = 4_000;

/** The run of a large schedule needs most of its steps, and trying to remove each of them is slow. */
const LARGEST_SHRUNK = { steps: 300, commands: 24 };

export const isTooLarge = ({ isLarge = false }: FailureOrigin, actions: readonly Action[]): boolean =>
  isLarge &&
  (actions.length > LARGEST_SHRUNK.steps ||
    actions.filter(({ kind }) => kind === 'command').length > LARGEST_SHRUNK.commands);

const stepsOf = (moments: readonly Moment[]): Failure['steps'] =>
  moments.slice(1).map(({ action, message, world }) => ({ action: action!, message, at: world.now }));

export const actionsOf = ({ branch }: Run): readonly Action[] =>
  branch.moments.slice(1).map(({ action }) => action!);

function causeIn(run: Run): FailureCause | undefined {
  const wrong = wrongStepIn(run);
  return wrong && { ...wrong, handler: run.branch.moments[wrong.at]!.fired[0]?.rule };
}

/** `id` is that of a violated property, or of the first broken lemma. */
function violationIn({ test, stage, size, seed, isLarge }: FailureOrigin, run: Run, id: string): Failure {
  const { broken, world, index } = latest(run);
  const mistake = world.nodes.map(({ state }) => (state as Records).$mistake).find(Boolean);
  const harm =
    broken.find(({ property }) => property === id) ?? broken.find(({ property }) => property !== FLOOD);
  const wrong = causeIn(run);
  return {
    test,
    stage,
    size,
    seed,
    isLarge,
    says: (harm ?? wrong)!.says,
    line: harm?.property === RUNS ? mistake?.line : undefined,
    property: harm?.property,
    wrong,
    steps: stepsOf(run.branch.moments).slice(0, harm ? index : wrong!.at),
    focus: wrong?.at ?? index,
    isCut: false,
  };
}

/** Shortens a run that violates the property, or first breaks the lemma, with this id. */
export function shortened(
  protocol: Protocol,
  origin: FailureOrigin,
  actions: readonly Action[],
  id: string,
  needsNoRun = false,
): Failure {
  const run = startOf(protocol, origin.size, origin.seed);
  const staysWhole = needsNoRun || isTooLarge(origin, actions);
  for (const action of staysWhole ? actions : shrink(protocol, latest(run), actions, id))
    act(run, action, 'user', momentFor(action, latest(run).world));
  return violationIn(origin, run, id);
}

/** A handler can fail when its server first starts, which is before any step. */
export function failureAtStart(origin: FailureOrigin, run: Run): Failure | undefined {
  const node = latest(run).world.nodes.find(({ state }) => (state as Records).$mistake);
  if (!node) return undefined;
  const { says, line } = (node.state as Records).$mistake!;
  return {
    ...origin,
    says: `${node.id} stopped in onStart: ${says}`,
    line,
    steps: [],
    focus: 0,
    isCut: false,
  };
}

/** The failure of a run that has violated a property or broken a lemma. */
export function violationOf(origin: FailureOrigin, run: Run, needsNoRun = false): Failure | undefined {
  const { broken, monitor } = latest(run);
  const id = broken[0]?.property ?? monitor?.wrong[0]?.lemma;
  if (id === undefined) return undefined;
  const whole = violationIn(origin, run, id);
  // A flood depends on the timing, which shortening ignores.
  return needsNoRun || id === FLOOD || whole.steps.length > LONGEST_SHRUNK
    ? whole
    : shortened(run.protocol, origin, actionsOf(run).slice(0, whole.steps.length), id);
}

/** The failure of a run in which the test expected something else. It opens on the first delivery that should have helped. */
export function stallOf(
  origin: FailureOrigin,
  run: Run,
  { message: says, since, shouldHelp }: TestFailed,
  needsNoRun = false,
): Failure {
  const { moments } = run.branch;
  const delivery = moments
    .slice(since + 1)
    .find(
      ({ message, fired }) =>
        message &&
        fired.length > 0 &&
        message.from !== message.to &&
        shouldHelp(message) &&
        message.sentAt >= moments[since]!.world.now,
    );
  const first = delivery?.index ?? since;
  const begun = moments.slice(0, first + WAITING_STEPS.most * origin.size + 1);
  const changed = begun.findLastIndex((moment, i) => i <= first || changesState(moment, begun[i - 1]!));
  const shown = { moments: begun.slice(0, changed + WAITING_STEPS.idle * origin.size + 1), focus: first };
  const { moments: kept, focus } = needsNoRun ? shown : withoutIdleRounds(run, shown);
  // Where messages do arrive, those that the test dropped beforehand would make it look like the network's fault.
  const listed = kept.filter(({ action }) => !delivery || action?.kind !== 'drop');
  return {
    ...origin,
    says,
    steps: stepsOf(listed),
    focus: listed.indexOf(kept[focus]!),
    isCut: shown.moments.length < moments.length,
  };
}

/** Plays a violation's steps with changed code, and returns the violation that they lead to now. */
export function retried(
  protocol: Protocol,
  { test, stage, size, seed, isLarge, steps }: Failure,
): Failure | undefined {
  const start = latest(startOf(protocol, size, seed));
  const taken = repeatSteps(protocol, start, steps);
  const { broken, monitor } = taken.at(-1)?.moment ?? start;
  const id = broken.find(({ property }) => property !== FLOOD)?.property ?? monitor?.wrong[0]?.lemma;
  const actions = taken.map(({ action }) => action);
  return id === undefined
    ? undefined
    : shortened(protocol, { test, stage, size, seed, isLarge }, actions, id);
}

/** The run of a failure. The protocol must come from the code that failed. */
export function runOf(protocol: Protocol, { size, seed, steps }: Failure): Run {
  const run = startOf(withoutAuxiliary(protocol), size, seed);
  for (const { action, at } of steps) act(run, action, 'user', at);
  return run;
}
