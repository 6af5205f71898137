/** Runs every test of a file's stages in the interpreter, whether or not earlier ones fail. */
import { CodeError } from '../../../api/handlers/program.ts';
import type { Protocol } from '../../../engine/protocol.ts';
import { plural } from '../../../engine/words.ts';
import { exerciseCalled } from '../logic/index.ts';
import { NO_HARM } from '../logic/no-harm.ts';
import { containedProgram } from '../logic/sandbox/contained-program.ts';
import { wasmEngine } from '../logic/sandbox/wasm-engine.ts';
import { type Failure, runOf } from '../logic/testing/failure.ts';
import { testing } from '../logic/testing/run-tests.ts';
import { type Branch, eventAt } from '../../../simulator/timeline/timeline.ts';
import { printedStep } from '../../../views/narration/printed-step.ts';
import { resemblanceOf } from './resemblance.ts';
import { type Interruption, type Job, outOfTime, type PartialResult } from './result.ts';

/** Of a longer run, only the last steps are printed, or all from the first wrong one. */
const MOST_STEPS = 80;

function printedCause({ wrong, property, says }: Failure, { moments }: Branch): readonly string[] {
  if (!wrong) return [];
  const time = (index: number): string => `t=${Math.round(moments[index]!.world.now)} ms`;
  return [
    `first wrong step, at ${time(wrong.at)}${wrong.handler ? ` in ${wrong.handler}` : ''}: ${wrong.says}`,
    ...wrong.evidence.map((step) => `  evidence, at ${time(step.at)}: ${step.says}`),
    `  lemma “${wrong.name}”: ${wrong.requires} (${wrong.cite})`,
    property === undefined ? `harm: ${NO_HARM}` : `harm, at ${time(moments.length - 1)}: ${says}`,
    '',
  ];
}

function printedRun(protocol: Protocol, failure: Failure): readonly string[] {
  const { branch } = runOf(protocol, failure);
  const first = Math.max(1, Math.min(failure.wrong?.at ?? Infinity, branch.moments.length - MOST_STEPS));
  const lines = [...printedCause(failure, branch)];
  if (first > 1) lines.push(`… ${plural(first - 1, 'earlier step')}`);
  for (let i = first; i < branch.moments.length; i++) {
    const event = eventAt(branch, i)!;
    const logged = event.fired.flatMap(({ notes }) =>
      notes.map(({ because }) => `${' '.repeat(10)}logs: ${because}`),
    );
    lines.push(...printedStep(protocol, event), ...logged);
    if (i === failure.wrong?.at) lines.push(`${' '.repeat(10)}^ the first wrong step`);
    else if (i === failure.focus && failure.isCut) lines.push(`${' '.repeat(10)}^ read from here`);
  }
  return failure.isCut ? [...lines, '… and so on, until the time was up'] : lines;
}

/** Processor time does not depend on what else the machine is doing, so every submission gets the same. */
const secondsUsed = (since: NodeJS.CpuUsage): number => process.cpuUsage(since).user / 1e6;

type Reporter = (result: PartialResult) => unknown;

async function runTests(job: Job, report: Reporter): Promise<Interruption | undefined> {
  const exercise = (await exerciseCalled(job.exercise))!;
  let program = await containedProgram(job.source, wasmEngine);
  const resemblance = resemblanceOf(exercise, job.source);
  if (resemblance !== undefined) await report({ resemblance });
  const tests = exercise.stages
    .slice(0, job.stages)
    .flatMap((stage, i) => stage.tests.map(({ id, title }) => ({ stage: i + 1, id, title })));
  const start = process.cpuUsage();
  let hasFailed = false;
  for (const test of tests) {
    const course = testing(exercise, program, test.stage, {
      seed: job.seed,
      only: test.id,
      needsNoRun: hasFailed,
    });
    let step = course.next();
    for (; !step.done; step = course.next()) if (secondsUsed(start) > job.seconds) return outOfTime(job);
    const { failure, rows } = step.value;
    if (!failure) {
      await report({ test: { ...test, status: rows[0]!.status === 'passed' ? 'passed' : 'skipped' } });
      continue;
    }
    const run = hasFailed ? undefined : printedRun(exercise.protocol(program, failure.stage), failure);
    const { says: message, line, wrong: wrongStep, property } = failure;
    const harm = property === undefined ? undefined : message;
    await report({ test: { ...test, status: 'failed', message, line, wrongStep, harm, run } });
    hasFailed = true;
    // A handler that exceeded a limit can leave its interpreter unusable, which must not cost the later tests.
    program = await containedProgram(job.source, wasmEngine);
  }
  return undefined;
}

/** Returns why it did not run every test, if it did not. */
export async function runStages(job: Job, report: Reporter): Promise<Interruption | undefined> {
  try {
    return await runTests(job, report);
  } catch (error) {
    if (error instanceof CodeError) return { status: 'invalid', message: error.message, line: error.line };
    throw error;
  }
}
