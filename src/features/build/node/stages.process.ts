/** The process that tests one file. It receives a `Job`, and sends each `PartialResult` and then its `interruption`, if any. */
import { messageOf } from '../../../engine/words.ts';
import type { Interruption, Job } from './result.ts';
import { runStages } from './run-stages.ts';

/** Waits until the message has left, because the next test may never end. */
const send = (message: object): Promise<unknown> => new Promise((sent) => void process.send!(message, sent));

process.once('message', (job: Job) => {
  void runStages(job, send)
    .catch((error: unknown): Interruption => ({
      status: 'stopped',
      message: `The tests could not go on with this file: ${messageOf(error).slice(0, 200)}`,
    }))
    .then((interruption) => send({ interruption }));
});
