/** Compiles a project in a new thread, which has a fresh protocol registry and can be stopped if a rule never returns. */
import { Worker } from 'node:worker_threads';
import { EXIT } from '../../node/command.ts';
import { type SiteAudience, emptyProject, type Project } from './project.ts';
import { packagePath } from '../../node/files/package-path.ts';

const SECONDS_PER_FILE = 60;

/** Never rejects: a failure is among the project's errors. */
export function compileInWorker(
  folder: string,
  audience: SiteAudience,
  signal?: AbortSignal,
): Promise<Project> {
  return new Promise((resolve) => {
    const worker = new Worker(packagePath('lib/compile.worker.js'), { workerData: [folder, audience] });
    let file = folder;
    const finish = (project: Project): void => {
      clearTimeout(timer);
      resolve(project);
      void worker.terminate();
    };
    const fail = (why: string): void =>
      finish({ ...emptyProject(), errors: [{ text: `${file}  ${why}`, exitCode: EXIT.invalid }] });
    const timer = setTimeout(
      () => fail(`still running after ${SECONDS_PER_FILE} s   hint: look for an infinite loop`),
      SECONDS_PER_FILE * 1000,
    );
    worker.on('message', (message: string | Project) => {
      if (typeof message !== 'string') return finish(message);
      file = message;
      timer.refresh();
    });
    worker.on('error', (error) => fail(error.message));
    worker.on('exit', () => fail('ended the program while it was being loaded'));
    signal?.addEventListener('abort', () => fail('canceled'));
  });
}
