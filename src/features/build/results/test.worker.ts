/** Runs a stage's tests off the page's thread. The student's code runs in the interpreter here too. */
import { CodeError } from '../../../api/handlers/program.ts';
import { messageOf } from '../../../engine/words.ts';
import { exerciseCalled } from '../logic/index.ts';
import { containedProgram } from '../logic/sandbox/contained-program.ts';
import { wasmEngine } from '../logic/sandbox/wasm-engine.ts';
import { testing } from '../logic/testing/run-tests.ts';
import { withHeartbeat } from '../../../app/shell/workers/heartbeat.ts';
import type { TestRequest, TestResponse } from './test-messages.ts';

const REPORT_INTERVAL_MS = 100;

const respond = (response: TestResponse): void => postMessage(response);

async function test({ exercise, stage, code, options }: TestRequest): Promise<void> {
  const [found, program] = await Promise.all([exerciseCalled(exercise), containedProgram(code, wasmEngine)]);
  const course = testing(found!, program, stage, options);
  for (let reported = -Infinity; ;) {
    const { value: report, done: isDone = false } = course.next();
    if (isDone) return respond({ report, isDone });
    if (performance.now() - reported < REPORT_INTERVAL_MS) continue;
    reported = performance.now();
    respond({ report, isDone });
  }
}

addEventListener('message', ({ data }: MessageEvent<TestRequest>) => {
  withHeartbeat(() => test(data)).catch((error: unknown) =>
    respond(
      error instanceof CodeError
        ? { mistake: { says: error.message, line: error.line } }
        : { error: messageOf(error) },
    ),
  );
});
