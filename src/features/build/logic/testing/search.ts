/** The model checker's random search in an exercise: for a failure, for the harm that it does, and for a shorter run. */
import { RandomSearch } from '../../../checker/logic/random/random-search.ts';
import { latest, type Run } from '../../../../simulator/drivers/run.ts';
import type { Action } from '../../../../engine/action.ts';
import type { Protocol } from '../../../../engine/protocol.ts';
import type { SearchTest } from '../exercise.ts';
import { FLOOD } from '../student-protocol.ts';
import { actionsOf, type Failure, isTooLarge, runOf, shortened } from './failure.ts';

/** The steps of each search that follows a failure. They only improve its explanation. */
const FURTHER_STEPS = { usual: 5_000, large: 500 };

/** A failing run with more steps is worth a search for a shorter one. */
export const LONG = 50;

interface Found {
  /** The violated property, and the first broken lemma. At least one is defined. */
  readonly property: string | undefined;
  readonly lemma: string | undefined;
  /** From the initial state. */
  readonly actions: readonly Action[];
}

/** Random runs that all continue one run. */
export class Continuations {
  private readonly random: RandomSearch;
  private readonly run: Run;
  private readonly allows: SearchTest['allows'];

  constructor(run: Run, seed: number, allows: SearchTest['allows']) {
    this.random = new RandomSearch(run.protocol, [], (property) => property !== FLOOD, seed);
    this.run = run;
    this.allows = allows;
  }

  get steps(): number {
    return this.random.steps;
  }

  /** A program that does nothing takes no steps, so the runs count too. */
  get spent(): number {
    return this.random.steps + this.random.runs;
  }

  /** Plays one run. */
  next(): Found | undefined {
    const { run, allows } = this;
    const from = latest(run);
    const { trial } = this.random.run(
      () => ({ from, start: { scenario: '', seed: from.world.setup.seed, options: '', userActions: '' } }),
      allows && { off: '', says: '', nodes: {}, allows },
    );
    const [property, lemma] = [trial.violated, trial.moment.monitor?.wrong[0]?.lemma];
    return (property ?? lemma) === undefined
      ? undefined
      : { property, lemma, actions: [...actionsOf(run), ...trial.actions()] };
  }
}

/** The shortest of the runs that a brief search finds. It yields after each run. */
function* shortestOf(
  search: Continuations,
  isSought: (found: Found) => boolean,
  steps = FURTHER_STEPS.usual,
): Generator<void, Found | undefined> {
  let best: Found | undefined;
  while (search.spent < steps && !(best && best.actions.length <= LONG)) {
    const found = search.next();
    if (found && isSought(found) && found.actions.length < (best?.actions.length ?? Infinity)) best = found;
    yield;
  }
  return best;
}

/** Looks for the same mistake in fewer steps, from a run on the smallest cluster. */
export function* withShorterRun(
  failure: Failure,
  start: Run,
  allows: SearchTest['allows'],
): Generator<void, Failure> {
  const id = failure.wrong?.lemma ?? failure.property;
  if (id === undefined || id === FLOOD || failure.focus <= LONG) return failure;
  const found = yield* shortestOf(
    new Continuations(start, 1, allows),
    ({ lemma, property }) => (lemma ?? property) === id,
  );
  if (!found) return failure;
  const origin = { ...failure, isLarge: false, size: latest(start).world.nodes.length };
  const other = shortened(start.protocol, origin, found.actions, found.property ?? id);
  return other.steps.length < failure.steps.length ? other : failure;
}

/** Continues a run that ends in a wrong step until it violates a property, if a brief search gets there. */
export function* withHarm(
  protocol: Protocol,
  failure: Failure,
  allows: SearchTest['allows'],
): Generator<void, Failure> {
  if (!failure.wrong || failure.property !== undefined) return failure;
  const found = yield* shortestOf(
    new Continuations(runOf(protocol, failure), 1, allows),
    ({ property }) => property !== undefined,
    isTooLarge(
      failure,
      failure.steps.map(({ action }) => action),
    )
      ? FURTHER_STEPS.large
      : FURTHER_STEPS.usual,
  );
  return found ? shortened(protocol, failure, found.actions, found.property!) : failure;
}
