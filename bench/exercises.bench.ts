/**
 * How quickly the exercises' tests catch the wrong programs in tools/exercises, how long a correct one takes to pass, and
 * whether a correct one ever fails. Times are CPU seconds of all threads.
 * PARLEY_PART is `wrong`, `matrix`, `large`, `references`, `check` or `designs` (default: all), and PARLEY_ONLY is a regular expression that selects
 * programs by name. The designs get PARLEY_SEEDS seeds (default 100) at PARLEY_EFFORT (default 0.02; the page uses 1).
 */
import { containedProgram } from '../src/features/build/logic/sandbox/contained-program.ts';
import { wasmEngine } from '../src/features/build/logic/sandbox/wasm-engine.ts';
import { type TestReport, testStage } from '../src/features/build/logic/testing/run-tests.ts';
import { DEFAULT_SECONDS } from '../src/features/build/node/options.ts';
import { runStages } from '../src/features/build/node/run-stages.ts';
import { MASKED_IN } from '../tools/exercises/masked-mistakes.ts';
import {
  designs,
  inEachDesign,
  nativeProgram,
  references,
  type SampleProgram,
  strainedDesigns,
  wrongPrograms,
  wrongSubmissions,
  wrongWhenLarge,
} from '../tools/exercises/sample-programs.ts';
import { checkThatFailed, designsThatPass, seedlessReport } from '../tools/exercises/seedless.ts';
import { cpuMilliseconds, type Figure, median, report } from './measure.ts';

const { PARLEY_PART, PARLEY_ONLY = '', PARLEY_SEEDS = '100', PARLEY_EFFORT = '0.02' } = process.env;

const [seeds, effort] = [Number(PARLEY_SEEDS), Number(PARLEY_EFFORT)];
if (!(Number.isInteger(seeds) && seeds > 0))
  throw new Error(`PARLEY_SEEDS must be a positive whole number, not "${PARLEY_SEEDS}".`);
if (!(effort > 0)) throw new Error(`PARLEY_EFFORT must be a positive number, not "${PARLEY_EFFORT}".`);

const selected = <S extends SampleProgram>(subjects: readonly S[]): readonly S[] =>
  subjects.filter(({ name }) => new RegExp(PARLEY_ONLY).test(name));

const NONE = { is: 'at most', number: 0 } as const;

/** Tests each program at its stage as the page does, from loading the file to shortening the failing run. */
async function timed(
  subjects: readonly (SampleProgram & { readonly stage: number })[],
): Promise<readonly (TestReport & { readonly seconds: number })[]> {
  const results = [];
  for (const { name, exercise, source, stage } of selected(subjects)) {
    const began = cpuMilliseconds();
    const result = testStage(exercise, await containedProgram(source, wasmEngine), stage);
    const seconds = (cpuMilliseconds() - began) / 1000;
    const { failure } = result;
    const verdict = failure
      ? `${checkThatFailed(failure)}, ${failure.steps.length} steps: ${failure.says}`
      : 'passes';
    console.log(`${name}, stage ${stage}, ${seconds.toFixed(1)} s, ${verdict}`);
    results.push({ ...result, seconds });
  }
  return results;
}

async function catching(): Promise<readonly Figure[]> {
  const results = await timed([...wrongPrograms, ...wrongWhenLarge, ...wrongSubmissions]);
  if (results.length === 0) return [];
  const times = results.map(({ failure, seconds }) => (failure ? seconds : Infinity));
  const lengths = results.map(({ failure }) => failure?.steps.length ?? Infinity);
  const missed = results.filter(({ failure }) => !failure).length;
  const causes = results.filter(({ failure }) => failure?.wrong);
  return [
    { figure: `wrong programs missed, of ${results.length}`, ours: missed, unit: '', target: NONE },
    { figure: 'catching one: median', ours: median(times), unit: 's' },
    {
      figure: 'catching one: slowest',
      ours: Math.max(...times),
      unit: 's',
    },
    { figure: 'failing run: median', ours: median(lengths), unit: 'steps' },
    { figure: 'failing run: longest', ours: Math.max(...lengths), unit: 'steps' },
    { figure: 'failures that open at a broken lemma', ours: causes.length, unit: '' },
    {
      figure: 'of those, with harm',
      ours: causes.filter(({ failure }) => failure?.property).length,
      unit: '',
    },
  ];
}

/** Each mistake in each design, with only the runs that ignore the seed. */
function matrix(): readonly Figure[] {
  const mistakes = selected(wrongPrograms);
  if (mistakes.length === 0) return [];
  const passes = mistakes.flatMap((wrong) =>
    designsThatPass(inEachDesign(wrong), seedlessReport(wrong).failure?.test ?? '').map((design) => ({
      ...wrong,
      design,
    })),
  );
  const missed = passes.filter(({ name, design }) => !MASKED_IN[name]?.includes(design));
  for (const { name, design } of missed) console.log(`${name} passes in ${design}`);
  return [
    {
      figure: `mistakes in other designs missed, of ${mistakes.flatMap(inEachDesign).length}`,
      ours: missed.length,
      unit: '',
      target: NONE,
    },
    { figure: 'masked by their design', ours: passes.length - missed.length, unit: '' },
  ];
}

/** The large schedules with every correct program. The tests play them with only a few. */
function large(): readonly Figure[] {
  const programs = selected([
    ...references.flatMap(inEachDesign).map((one) => ({ ...one, name: `${one.name} in ${one.design}` })),
    ...[...designs, ...strainedDesigns].flatMap((one) =>
      one.exercise.stages.map((_, i) => ({ ...one, stage: i + 1 })),
    ),
  ]);
  if (programs.length === 0) return [];
  const alarms = programs.flatMap((program) =>
    program.exercise.stages[program.stage - 1]!.tests.filter((test) => 'large' in test).flatMap(({ id }) => {
      const { rows, failure } = seedlessReport(program, { only: id });
      return rows[0]!.status === 'passed' ? [] : [`${program.name}, ${id}: ${failure?.says ?? 'skipped'}`];
    }),
  );
  for (const alarm of alarms) console.log(alarm);
  return [
    {
      figure: `large schedules failed or skipped in ${programs.length} stages`,
      ours: alarms.length,
      unit: '',
      target: NONE,
    },
  ];
}

async function passing(): Promise<readonly Figure[]> {
  const results = await timed(references);
  if (results.length === 0) return [];
  const times = results.map(({ seconds }) => seconds);
  const failed = results.filter(({ failure }) => failure).length;
  return [
    { figure: `references that fail, of ${results.length}`, ours: failed, unit: '', target: NONE },
    { figure: 'passing a stage: fastest', ours: Math.min(...times), unit: 's' },
    { figure: 'passing a stage: median', ours: median(times), unit: 's' },
    { figure: 'passing a stage: slowest', ours: Math.max(...times), unit: 's' },
  ];
}

/** The work that `parley check` does for a finished reference solution, and that `--seconds` limits. */
async function checking(): Promise<readonly Figure[]> {
  const figures: Figure[] = [];
  for (const { exercise, source, stage } of selected(references)) {
    if (stage < exercise.stages.length) continue;
    const statuses: string[] = [];
    const began = cpuMilliseconds();
    const job = { exercise: exercise.id, source, stages: stage, seed: 1, seconds: DEFAULT_SECONDS };
    const interruption = await runStages(
      job,
      (result) => 'test' in result && statuses.push(result.test.status),
    );
    if (interruption || statuses.some((status) => status !== 'passed'))
      throw new Error(`The reference solution of ${exercise.id} does not get every point.`);
    figures.push({
      figure: `parley check: the ${statuses.length} tests of ${exercise.id}`,
      ours: (cpuMilliseconds() - began) / 1000,
      unit: 's',
    });
  }
  return figures;
}

function falseAlarms(): readonly Figure[] {
  return selected(designs).map(({ name, exercise, source }) => {
    const program = nativeProgram(source);
    let alarms = 0;
    for (let seed = 1; seed <= seeds; seed++)
      for (let stage = 1; stage <= exercise.stages.length; stage++) {
        const { failure, rows } = testStage(exercise, program, stage, { seed, effort, skipsEarlier: true });
        const row = rows.find(({ status }) => status !== 'passed');
        if (!row) continue;
        alarms += 1;
        console.log(`${name}, seed ${seed}, ${row.id}: ${failure?.says ?? row.status}`);
      }
    console.log(`${name}: ${seeds} seeds at effort ${effort}`);
    return {
      figure: `${name}: stages failed or skipped in ${seeds} seeds`,
      ours: alarms,
      unit: '',
      target: NONE,
    };
  });
}

const parts = Object.entries({
  wrong: catching,
  matrix,
  large,
  references: passing,
  check: checking,
  designs: falseAlarms,
}).filter(([name]) => PARLEY_PART === undefined || name === PARLEY_PART);
if (parts.length === 0)
  throw new Error(
    `PARLEY_PART must be wrong, matrix, large, references, check or designs, not "${PARLEY_PART}".`,
  );
const figures: Figure[] = [];
for (const [, measure] of parts) figures.push(...(await measure()));
if (figures.length === 0)
  throw new Error(`PARLEY_ONLY=${PARLEY_ONLY} matches no program. Try PARLEY_ONLY=paxos.`);
console.log('');
report(figures);
