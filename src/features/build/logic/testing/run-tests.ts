/** Runs the tests of a stage until one fails. It yields often, so that the caller can report progress or give up. */
import type { Program } from '../../../../api/handlers/program.ts';
import type { Protocol } from '../../../../engine/protocol.ts';
import type { BuildExercise, ScriptedTest, SearchTest, Test } from '../exercise.ts';
import { withoutAuxiliary } from '../student-protocol.ts';
import { TestCluster, TestFailed, Unreachable } from './cluster.ts';
import {
  type Failure,
  failureAtStart,
  type FailureOrigin,
  retried,
  shortened,
  stallOf,
  violationOf,
} from './failure.ts';
import { Continuations, LONG, withHarm, withShorterRun } from './search.ts';

const SIZES = [3, 5];

/** How many seeds a timed scenario gets on each cluster: in its own stage, and in later ones. */
const SEEDS = { own: 3, earlier: 2 };

/** Every scenario is first played with this seed, so what that run catches does not depend on the caller's. */
const FIXED_SEED = 8;

/** The share of a search's steps between two changes of cluster. */
const SEARCH_SLICE = 0.1;

/** The row that stands for the scenarios of all earlier stages. */
export const EARLIER = 'earlier';

export interface TestRow {
  readonly id: string;
  readonly title: string;
  /** `skipped`: on some size of cluster, the program could not be brought into the test's situation. */
  readonly status: 'waiting' | 'running' | 'passed' | 'failed' | 'skipped';
}

export interface TestReport {
  readonly rows: readonly TestRow[];
  /** The titles of the skipped tests, including those of earlier stages. */
  readonly skipped: readonly string[];
  /** From 0 to 1. */
  readonly progress: number;
  /** What has been tried: timed runs, fault schedules, and the runs and steps of the model checker. */
  readonly tried: {
    readonly timed: number;
    readonly schedule: number;
    readonly search: number;
    readonly steps: number;
  };
  readonly failure?: Failure | undefined;
  /** The failure is the previous one, which was tried first. */
  readonly isRepeat?: boolean;
}

export interface TestOptions {
  readonly seed?: number;
  /** Multiplies the steps of the search. Below 1, it also reduces the timed runs, and 0 leaves only those that ignore the seed. Default: 1. */
  readonly effort?: number;
  /** The failure of an earlier version of the code. */
  readonly previous?: Failure | undefined;
  /** Leaves out the scenarios of earlier stages, for callers that run every stage. */
  readonly skipsEarlier?: boolean;
  /** The id of the one test to run. The grader runs them one by one, so a test must not depend on those before it. */
  readonly only?: string;
  /** Nobody will read the failing run, so it need not be short. */
  readonly needsNoRun?: boolean;
}

/** The rows of a stage before anything has run. */
export const rowsOf = ({ stages }: BuildExercise, stage: number, skipsEarlier = false): readonly TestRow[] =>
  [
    ...(stage > 1 && !skipsEarlier ? [{ id: EARLIER, title: 'Still passes the earlier stages' }] : []),
    ...stages[stage - 1]!.tests,
  ].map(({ id, title }) => ({ id, title, status: 'waiting' }));

const isScenario = (test: Test): test is ScriptedTest => test.kind !== 'search';

const runsBySize = (scripts: NonNullable<ScriptedTest['large']>, isLarge: boolean) =>
  Object.entries(scripts).flatMap(([size, list]) =>
    list.map((script) => ({ size: Number(size), script, isLarge })),
  );

/** The runs of a scenario that ignore the seed. */
const fixedRunsOf = ({ sizes = SIZES, play, variants = [], variantsOn = {}, large = {} }: ScriptedTest) =>
  [
    ...sizes.map((size) => ({ size, script: play, isLarge: false })),
    ...variants.map((script) => ({ size: sizes[0]!, script, isLarge: false })),
    ...runsBySize(variantsOn, false),
    ...runsBySize(large, true),
  ].map((run) => ({ ...run, seed: FIXED_SEED }));

/** Yields the finished share of a test, and returns its failure, or whether it was played on every size of cluster. */
type Trying = Generator<number, Failure | boolean>;

class StageTests {
  private rows: readonly TestRow[];
  private skipped: readonly string[] = [];
  private readonly tried = { timed: 0, schedule: 0, search: 0, steps: 0 };
  private readonly protocols = new Map<number, Protocol>();
  private readonly exercise: BuildExercise;
  private readonly program: Program;
  private readonly stage: number;
  private readonly options: TestOptions;

  constructor(exercise: BuildExercise, program: Program, stage: number, options: TestOptions) {
    this.exercise = exercise;
    this.program = program;
    this.stage = stage;
    this.options = options;
    this.rows = rowsOf(exercise, stage, options.skipsEarlier).filter(({ id }) => id === (options.only ?? id));
  }

  *run(): Generator<TestReport, TestReport> {
    const { tests } = this.exercise.stages[this.stage - 1]!;
    const repeated = this.repeatPrevious();
    if (repeated) {
      this.mark(repeated.stage < this.stage ? EARLIER : repeated.test, 'failed');
      return { ...this.report(1), failure: yield* this.explained(repeated), isRepeat: true };
    }
    // The search takes about as long as everything else.
    const weights = this.rows.map(({ id }) =>
      tests.find((one) => one.id === id)?.kind === 'search' ? this.rows.length : 1,
    );
    const total = weights.reduce((sum, weight) => sum + weight, 0);
    let done = 0;
    for (const [i, { id }] of this.rows.entries()) {
      const test = tests.find((one) => one.id === id);
      const trying = !test
        ? this.earlier()
        : isScenario(test)
          ? this.scenario(test, this.stage, SEEDS.own)
          : this.search(test);
      this.mark(id, 'running');
      let step = trying.next();
      for (; !step.done; step = trying.next()) yield this.report((done + step.value * weights[i]!) / total);
      const { value } = step;
      this.mark(id, typeof value === 'object' ? 'failed' : value ? 'passed' : 'skipped');
      if (typeof value === 'object') return { ...this.report(1), failure: yield* this.explained(value) };
      if (test && !value) this.skipped = [...this.skipped, test.title];
      done += weights[i]!;
    }
    return this.report(1);
  }

  private report(progress: number): TestReport {
    return { rows: this.rows, skipped: this.skipped, progress, tried: { ...this.tried } };
  }

  private mark(id: string, status: TestRow['status']): void {
    this.rows = this.rows.map((row) => (row.id === id ? { ...row, status } : row));
  }

  private protocolAt(stage: number): Protocol {
    if (!this.protocols.has(stage)) {
      const protocol = withoutAuxiliary(this.exercise.protocol(this.program, stage));
      this.protocols.set(stage, { ...protocol, lemmas: this.exercise.lemmas(protocol, stage) });
    }
    return this.protocols.get(stage)!;
  }

  /** Plays a script. Returns its cluster if it ran to its end, and nothing if its situation did not arise. */
  private play(
    origin: FailureOrigin,
    script: ScriptedTest['play'] | undefined,
    needsNoRun = this.options.needsNoRun,
  ): TestCluster | Failure | undefined {
    const cluster = new TestCluster(this.protocolAt(origin.stage), origin.size, origin.seed);
    const failure = failureAtStart(origin, cluster.run);
    if (failure) return failure;
    if (!script) return cluster;
    cluster.countedTimeout = this.exercise.countedTimeout?.(cluster) ?? 0;
    try {
      script(cluster);
    } catch (error) {
      if (!(error instanceof TestFailed || error instanceof Unreachable)) throw error;
      return (
        violationOf(origin, cluster.run, needsNoRun) ??
        (error instanceof TestFailed ? stallOf(origin, cluster.run, error, needsNoRun) : undefined)
      );
    }
    return violationOf(origin, cluster.run, needsNoRun) ?? cluster;
  }

  /** The verdict stands. This looks for a shorter run and for its harm, with only the faults of the stage's own search. */
  private *explained(first: Failure): Generator<TestReport, Failure> {
    if (this.options.needsNoRun || !(first.wrong ?? first.property)) return first;
    const failure = yield* this.reporting(this.clearest(first));
    const { prepare, allows } =
      this.exercise.stages[failure.stage - 1]!.tests.find((test) => test.kind === 'search') ?? {};
    const small = this.play({ ...failure, size: SIZES[0]! }, prepare);
    const short =
      small instanceof TestCluster
        ? yield* this.reporting(withShorterRun(failure, small.run, allows))
        : failure;
    return yield* this.reporting(withHarm(this.protocolAt(failure.stage), short, allows));
  }

  /** One of the stage's schedules may show the same handler's mistake with its harm, or in fewer steps. */
  private *clearest(failure: Failure): Generator<void, Failure> {
    const { wrong, stage } = failure;
    const costOf = ({ property, steps }: Failure): number =>
      property === undefined ? Infinity : steps.length;
    const schedules = this.exercise.stages[stage - 1]!.tests.filter(isScenario).filter(
      ({ kind }) => kind === 'schedule',
    );
    let best = failure;
    for (const { play, variants = [], sizes = SIZES } of schedules)
      for (const script of [play, ...variants]) {
        if (!wrong || costOf(best) <= LONG) return best;
        yield;
        const origin = { test: failure.test, stage, size: sizes[0]!, seed: FIXED_SEED };
        const other = this.play(origin, script, true);
        if (other instanceof TestCluster || other?.property === undefined) continue;
        if (other.wrong?.lemma !== wrong.lemma || other.wrong.handler !== wrong.handler) continue;
        const short = this.play(origin, script) as Failure;
        if (costOf(short) < costOf(best)) best = short;
      }
    return best;
  }

  private *reporting(search: Generator<void, Failure>): Generator<TestReport, Failure> {
    let step = search.next();
    for (; !step.done; step = search.next()) yield this.report(1);
    return step.value;
  }

  private repeatPrevious(): Failure | undefined {
    const { previous } = this.options;
    if (!previous || previous.stage > this.stage) return undefined;
    const { test: id, stage, size, seed, property, wrong } = previous;
    const test = this.exercise.stages[stage - 1]?.tests.find((one) => one.id === id);
    if (!test) return undefined;
    const protocol = this.protocolAt(stage);
    const violation = (property ?? wrong) === undefined ? undefined : retried(protocol, previous);
    if (violation ?? !isScenario(test)) return violation;
    for (const { script, isLarge } of fixedRunsOf(test).filter((run) => run.size === size)) {
      if (isLarge && !previous.isLarge) break;
      const result = this.play({ test: id, stage, size, seed, isLarge }, script);
      if (result && !(result instanceof TestCluster)) return result;
    }
    return undefined;
  }

  private *earlier(): Trying {
    const scenarios = this.exercise.stages
      .slice(0, this.stage - 1)
      .flatMap(({ tests }, i) => tests.filter(isScenario).map((test) => [test, i + 1] as const));
    for (const [i, [test, stage]] of scenarios.entries()) {
      const trying = this.scenario(test, stage, SEEDS.earlier);
      let step = trying.next();
      for (; !step.done; step = trying.next()) yield (i + step.value) / scenarios.length;
      if (typeof step.value === 'object') return step.value;
      if (!step.value) this.skipped = [...this.skipped, `Stage ${stage}: ${test.title}`];
    }
    return this.skipped.length === 0;
  }

  private *scenario(test: ScriptedTest, stage: number, seeds: number): Trying {
    const { id, kind, sizes = SIZES, play } = test;
    const { seed: chosen = 1, effort = 1 } = this.options;
    const length = kind === 'timed' ? Math.ceil((seeds - 1) * Math.min(effort, 1)) : 0;
    const further = Array.from({ length }, (_, i) => chosen * FIXED_SEED + i + 1);
    const runs = [
      ...fixedRunsOf(test),
      ...sizes.flatMap((size) => further.map((seed) => ({ size, seed, script: play, isLarge: false }))),
    ];
    let isComplete = true;
    for (const [i, { size, seed, script, isLarge }] of runs.entries()) {
      yield i / runs.length;
      const result = this.play({ test: id, stage, size, seed, isLarge }, script);
      if (result) this.tried[kind] += 1;
      else isComplete = false;
      if (result && !(result instanceof TestCluster)) return result;
    }
    return isComplete;
  }

  private *search({ id, steps: usual, prepare, allows }: SearchTest): Trying {
    const { stage, tried } = this;
    const { seed = 1, effort = 1, needsNoRun } = this.options;
    const steps = usual * effort;
    const protocol = this.protocolAt(stage);
    const searches = [];
    for (const size of SIZES) {
      const origin = { test: id, stage, size, seed };
      const cluster = this.play(origin, prepare);
      if (!(cluster instanceof TestCluster)) return cluster ?? false;
      searches.push({ origin, search: new Continuations(cluster.run, seed * 7919 + size, allows) });
    }
    for (let share = SEARCH_SLICE; share < 1 + SEARCH_SLICE / 2; share += SEARCH_SLICE)
      for (const { origin, search } of searches)
        while (search.spent < share * steps) {
          yield tried.steps / (steps * SIZES.length);
          const before = search.steps;
          const found = search.next();
          tried.search += 1;
          tried.steps += search.steps - before;
          if (found)
            return shortened(protocol, origin, found.actions, (found.property ?? found.lemma)!, needsNoRun);
        }
    return true;
  }
}

/** Tests a stage, counted from 1. Throws a `CodeError` if the program cannot start. */
export const testing = (
  exercise: BuildExercise,
  program: Program,
  stage: number,
  options: TestOptions = {},
): Generator<TestReport, TestReport> => new StageTests(exercise, program, stage, options).run();

export function testStage(...args: Parameters<typeof testing>): TestReport {
  const course = testing(...args);
  for (;;) {
    const step = course.next();
    if (step.done) return step.value;
  }
}
