/** Runs a student's file in the interpreter, and explains what goes wrong in it. */
import { CodeError, type Outcome, type Program, programOf } from '../../../../api/handlers/program.ts';
import { ResultError } from '../../../../api/handlers/read-result.ts';
import type { CodeMistake } from '../../../../api/handlers/types.ts';
import { compile, lineOf, normalized } from './compile.ts';
import { explain, FILE } from './explain.ts';
import { GUEST } from './guest.ts';
import { type Engine, Interpreter } from './interpreter.ts';
import { LIMITS } from './limits.ts';
import { handlerOf, quickCaller } from './quick-caller.ts';

/** Searches repeat most calls. The results are kept, up to this many characters. */
const MOST_REMEMBERED = 40_000_000;

/** Top-level variables are compared with their first values after the first calls, and after a sample of the others. */
const WATCHED = { first: 200, every: 64 };

/**
 * Shortening a run repeats a failing handler many times. Once its `slow` failures have taken `total` ms, it is no longer
 * run, and fails as it last did.
 */
const FAILING = { slow: 100, total: 2_500 };

function withinLimit(result: string): string {
  if (result.length <= LIMITS.result) return result;
  throw new ResultError(
    `One server's state and messages take more than ${LIMITS.result / 1000} kB. Look for an array that keeps growing.`,
  );
}

/**
 * Loads a file. Throws a `CodeError` if it cannot run at all. Later mistakes are returned as the outcome of their call,
 * except in `initialState`.
 */
export async function containedProgram(written: string, engine: Engine): Promise<Program> {
  const source = normalized(written);
  const script = compile(source);
  const interpreter = await Interpreter.create(engine);
  const callQuickly = quickCaller(interpreter);
  let hasOutput = false;
  let resultLength = 0;
  function orRefuse<T>(run: () => T): T {
    try {
      return run();
    } catch (error) {
      throw error instanceof CodeError ? error : new CodeError(explain(error, source));
    }
  }
  const program = orRefuse(() => {
    interpreter.evaluate(GUEST, 'parley');
    interpreter.evaluate(script, FILE);
    return programOf({
      describe: () => withinLimit(interpreter.call('$describe')),
      initial: (request) => withinLimit(interpreter.call('$initial', request)),
      call(request) {
        const result = withinLimit(callQuickly(request));
        resultLength = result.length;
        hasOutput = result.startsWith('!');
        return hasOutput ? result.slice(1) : result;
      },
    });
  });

  function takeOutput(): readonly string[] {
    try {
      return (JSON.parse(interpreter.call('$output')) as unknown[])
        .slice(0, LIMITS.outputLines + 1)
        .map((line) => String(line).slice(0, LIMITS.outputWidth));
    } catch {
      return [];
    }
  }

  let calls = 0;
  /** Once a shared variable has changed, no result can be trusted. */
  let shared: CodeMistake | undefined;
  function checkShared(): void {
    const name = ++calls <= WATCHED.first || calls % WATCHED.every === 0 ? interpreter.call('$changed') : '';
    if (name === '') return;
    const says = `All servers would share the variable ${name.slice(0, 60)}, because it is outside the handlers. Keep it in node.state.`;
    shared = { says, line: lineOf(source, name.slice(0, 60)) };
  }

  function callOnce(request: string): Outcome {
    try {
      if (shared) return { mistake: shared, output: [] };
      const outcome = program.call(request);
      checkShared();
      if (shared) return { mistake: shared, output: [] };
      return hasOutput ? { ...outcome, output: takeOutput() } : outcome;
    } catch (error) {
      return { mistake: explain(error, source), output: takeOutput() };
    }
  }

  const slowFailures = new Map<string, { readonly ms: number; readonly outcome: Outcome }>();
  function callUnlessSlow(request: string): Outcome {
    const handler = handlerOf(request);
    const earlier = slowFailures.get(handler);
    if (earlier && earlier.ms > FAILING.total) return earlier.outcome;
    const start = performance.now();
    const outcome = callOnce(request);
    const ms = performance.now() - start;
    if (outcome.mistake && ms > FAILING.slow)
      slowFailures.set(handler, { ms: ms + (earlier?.ms ?? 0), outcome });
    return outcome;
  }

  const results = new Map<string, Outcome>();
  let remembered = 0;
  return {
    ...program,
    initial: (id, peers) => orRefuse(() => program.initial(id, peers)),
    call(request) {
      let outcome = results.get(request);
      if (outcome) return outcome;
      outcome = callUnlessSlow(request);
      remembered += request.length + resultLength + outcome.output.join('').length;
      if (remembered > MOST_REMEMBERED) {
        results.clear();
        remembered = 0;
      }
      results.set(request, outcome);
      return outcome;
    },
  };
}
