/** Keeps the best of what a search has found: harm before a violated auxiliary invariant, and that before a wrong step. */
import type { Action } from '../../../engine/action.ts';
import type { Guide, Protocol } from '../../../engine/protocol.ts';
import { paced } from '../../../simulator/drivers/paced.ts';
import { latest, type Run } from '../../../simulator/drivers/run.ts';
import { writeScenarioActions } from '../../../simulator/drivers/scenario-actions.ts';
import { shrink, violatesWithRulesOn } from '../../../simulator/drivers/shrink.ts';
import { clusterOf } from './coverage.ts';
import type { Start } from './models.ts';
import type { Origin } from './random/random-search.ts';
import type { Counterexample, Search } from './search-types.ts';
import { wrongStepIn } from './wrong-step.ts';

export interface FailingRun {
  readonly origin: Origin;
  readonly actions: readonly Action[];
  /** The id of a property or a lemma. */
  readonly property: string;
  readonly by: Counterexample['by'];
  readonly guide?: Guide | undefined;
}

export const lengthOf = ({ actions }: Pick<FailingRun, 'actions'>): number =>
  actions.filter(({ kind }) => kind !== 'switch' && kind !== 'network').length;

export class SearchFindings {
  best: FailingRun | undefined;
  /** A wrong step or a violated auxiliary invariant, which is reported if no harm is found. */
  provisional: Counterexample | undefined;
  /** A known flaw of the protocol, reported only if nothing is found that depends on the switches. */
  private knownFlaw: FailingRun | undefined;
  /** The auxiliary invariants, unless nothing else is sought. */
  private readonly waypoints: readonly string[];
  private readonly protocol: Protocol;
  private readonly search: Search;
  private readonly open: (start: Start) => Run;

  constructor(protocol: Protocol, search: Search, open: (start: Start) => Run) {
    this.protocol = protocol;
    this.search = search;
    this.open = open;
    const { auxiliary = [], properties } = protocol;
    const seeksHarm = Object.keys(properties).some((id) => this.isSought(id) && !auxiliary.includes(id));
    this.waypoints = seeksHarm ? auxiliary : [];
  }

  /** Whether a violation of this property would still be news. */
  readonly isSought = (id: string): boolean =>
    (this.search.seek.length === 0 || this.search.seek.includes(id)) &&
    !((this.best ?? this.provisional?.auxiliary) && this.waypoints.includes(id));

  isIndependent({ origin: { from }, actions, property }: FailingRun): boolean {
    return (
      this.search.off.length > 0 &&
      from.world.off.length === 0 &&
      violatesWithRulesOn(this.protocol, from, actions, property)
    );
  }

  private isKnownFlaw(run: FailingRun): boolean {
    return this.protocol.unsafe?.includes(run.property) === true && this.isIndependent(run);
  }

  isWorthShortening(run: FailingRun): boolean {
    return !this.knownFlaw || !this.isKnownFlaw(run);
  }

  /** Shortens a run, and keeps it if it is the best of its kind. Returns it if it has done no harm yet. */
  add(long: FailingRun): FailingRun | undefined {
    const { origin, actions, property } = long;
    const run = { ...long, actions: shrink(this.protocol, origin.from, actions, property) };
    if (!(property in this.protocol.properties) || this.waypoints.includes(property)) {
      this.provisional = this.counterexample(run, false);
      return run;
    }
    if (this.isKnownFlaw(run)) this.knownFlaw = run;
    else if (!this.best || lengthOf(run) < lengthOf(this.best)) this.best = run;
    return undefined;
  }

  result(isShortest: boolean): Counterexample | undefined {
    const run = this.best ?? this.knownFlaw;
    return run ? this.counterexample(run, isShortest) : this.provisional;
  }

  /** Writes a run as a link, and checks that opening the link shows the failure. */
  private counterexample(run: FailingRun, shortest: boolean): Counterexample {
    const { origin, actions, property, by, guide } = run;
    const { branch } = paced(this.open(origin.start), actions, property);
    // Opening a link plays the scenario's script, so the link holds only what follows it.
    const scriptEnd = latest(this.open({ ...origin.start, userActions: '' })).index;
    const start = { ...origin.start, userActions: writeScenarioActions(branch, scriptEnd) };
    const replayed = this.open(start);
    const wrongStep = wrongStepIn(replayed);
    const failure =
      wrongStep?.lemma === property
        ? wrongStep
        : latest(replayed).broken.find((one) => one.property === property);
    if (!failure)
      throw new Error(`${property} was violated, but the link to the counterexample does not replay it.`);
    return {
      property,
      says: failure.says,
      start,
      cluster: clusterOf(origin.from.world.setup),
      length: lengthOf(run),
      by,
      guide: guide?.says,
      shortest,
      independent: this.isIndependent(run),
      ...(wrongStep && { wrongStep }),
      ...(this.waypoints.includes(property) && { auxiliary: true }),
    };
  }
}
