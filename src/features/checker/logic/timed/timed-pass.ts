/** The pass of a search that keeps timers punctual: it checks progress, safety under the protocol's timing assumptions, or both. */
import { fingerprint } from '../../../../engine/fingerprint.ts';
import type { Protocol } from '../../../../engine/protocol.ts';
import type { Options, Setup } from '../../../../engine/world.ts';
import { act, latest, type Run } from '../../../../simulator/drivers/run.ts';
import { writeScenarioActions } from '../../../../simulator/drivers/scenario-actions.ts';
import { clusterOf, mergeOptionValues, type TimedCoverage } from '../coverage.ts';
import { drawStart, type Start } from '../models.ts';
import { optionValuesOf, type OptionValues } from '../options-in-words.ts';
import type { Origin } from '../random/random-search.ts';
import { Rng } from '../rng.ts';
import { type Counterexample, PROGRESS, type Search } from '../search-types.ts';
import { wrongStepIn } from '../wrong-step.ts';
import { canCheckProgress, ProgressSearch } from './progress-search.ts';
import { PunctualSearch } from './punctual-search.ts';
import type { TimeAllowance, TimedCounterexample, TimedSearch } from './timed-run.ts';

/** The seed decides latencies and timeouts, which only these searches respect. */
const SEEDS = 16;
const MAX_CACHED_ORIGINS = 2_000;

/** The given start gets the first runs, so that a common stall is shown there, and a share of the rest. */
const OWN_START = { first: 20, share: 0.3 };

export const seeksSafety = ({ seek }: Pick<Search, 'seek'>): boolean =>
  seek.length === 0 || seek.some((id) => id !== PROGRESS);

/** Whether safety is judged with punctual timers only. A pause or a wrong clock means nothing otherwise. */
export const isPunctual = ({ punctual, faults = [] }: Pick<Search, 'punctual' | 'faults'>): boolean =>
  punctual === true || faults.length > 0;

const changedOptions = (protocol: Protocol, { options }: Setup): Options =>
  Object.fromEntries(
    Object.entries(options).filter(([name, value]) => {
      const spec = protocol.options[name];
      return spec?.counts === undefined && value !== spec?.value;
    }),
  );

export class TimedPass {
  runs = 0;
  found: Counterexample | undefined;
  private readonly progress: ProgressSearch | undefined;
  private readonly safety: PunctualSearch | undefined;
  private readonly searches: readonly TimedSearch[];
  private readonly clusters = new Set<string>();
  private options: OptionValues = {};
  /** Progress under a partial partition depends on the options, so other clusters get the user's own. */
  private readonly keptOptions: Options | undefined;
  private readonly origins = new Map<string, Origin>();
  private readonly rng: Rng;
  private readonly protocol: Protocol;
  private readonly search: Search;
  private readonly open: (start: Start) => Run;

  constructor(protocol: Protocol, search: Search, open: (start: Start) => Run, clock: () => number) {
    this.protocol = protocol;
    this.search = search;
    this.open = open;
    this.keptOptions = search.partialPartition
      ? changedOptions(protocol, latest(open(search.start)).world.setup)
      : undefined;
    this.rng = new Rng(search.seed * 104_729 + search.share.index);
    const allow: TimeAllowance = (seconds) => {
      const until = clock() + 1000 * seconds;
      return () => clock() < until;
    };
    const checksProgress = search.seek.includes(PROGRESS) && canCheckProgress(protocol);
    // Protocols in rounds are always searched with their timers in order.
    const checksSafety = seeksSafety(search) && isPunctual(search) && !protocol.inRounds && !protocol.faults;
    this.progress = checksProgress ? new ProgressSearch(protocol, search, this.rng, allow) : undefined;
    this.safety = checksSafety ? new PunctualSearch(protocol, search, this.rng, allow) : undefined;
    this.searches = [this.progress, this.safety].filter((one) => one !== undefined);
  }

  get isNeeded(): boolean {
    return this.searches.length > 0;
  }

  /** Whether the searches that ignore timing are left out. */
  get isAlone(): boolean {
    return this.safety !== undefined || !seeksSafety(this.search);
  }

  get steps(): number {
    return this.searches.reduce((sum, { steps }) => sum + steps, 0);
  }

  coverage(): TimedCoverage {
    return {
      runs: this.runs,
      clusters: [...this.clusters],
      options: this.options,
      unreported: this.progress?.unreported ?? 0,
      progress: this.progress && [...this.progress.faults],
      safety: this.safety && [...this.safety.faults],
    };
  }

  /** Plays one run. If it fails, the result shortens it and sets `found`. */
  run(): (() => void) | undefined {
    const shorten = this.searches[this.runs++ % this.searches.length]!.run(() =>
      this.recorded(this.nextOrigin()),
    );
    return (
      shorten &&
      (() => {
        const find = shorten();
        this.found = find && this.counterexample(find);
      })
    );
  }

  private recorded(origin: Origin): Origin {
    const { setup } = origin.from.world;
    this.clusters.add(clusterOf(setup));
    this.options = mergeOptionValues(this.options, optionValuesOf(setup.options));
    return origin;
  }

  private nextOrigin(): Origin {
    const { protocol, rng, search, origins } = this;
    const isOwn = !search.elsewhere || this.runs <= OWN_START.first || rng.chance(OWN_START.share);
    const drawn = isOwn ? search.start : drawStart(protocol, rng, this.keptOptions);
    const script = protocol.scenarios.find(({ id }) => id === drawn.scenario)?.script;
    // Earlier actions were taken with their own seed.
    const start =
      drawn.userActions !== '' || script ? drawn : { ...drawn, seed: drawn.seed + rng.below(SEEDS) };
    const key = `${isOwn} ${start.seed} ${start.options}`;
    if (origins.size >= MAX_CACHED_ORIGINS) origins.clear();
    const origin = origins.get(key) ?? { start, from: latest(this.open(start)) };
    origins.set(key, origin);
    const givesUpProgress = Object.entries(origin.from.world.setup.options).some(([name, value]) =>
      protocol.options[name]?.mayStall?.includes(value),
    );
    return givesUpProgress && !isOwn && !this.keptOptions ? this.nextOrigin() : origin;
  }

  /** Writes a find as a link, and checks that opening the link leads to the same state. */
  private counterexample({ origin, moments, shown, stall, ...find }: TimedCounterexample): Counterexample {
    const run = this.open(origin.start);
    for (const { action, by, world } of moments) act(run, action!, by, world.now);
    const { world } = latest(run);
    // A link ends with its last action.
    act(run, { kind: 'wait', until: world.now });
    const scriptEnd = latest(this.open({ ...origin.start, userActions: '' })).index;
    const start = { ...origin.start, userActions: writeScenarioActions(run.branch, scriptEnd) };
    const replayed = this.open(start);
    const wrongStep = wrongStepIn(replayed);
    if (fingerprint(latest(replayed).world) !== fingerprint((moments.at(-1) ?? origin.from).world))
      throw new Error(
        `${find.property} was violated, but the link to the counterexample does not replay it.`,
      );
    return {
      ...find,
      start,
      cluster: clusterOf(world.setup),
      length: moments.length,
      by: 'random',
      guide: undefined,
      shortest: false,
      ...(wrongStep && { wrongStep }),
      timed: { after: origin.from.index, shown, ...(stall && { stall }) },
    };
  }
}
