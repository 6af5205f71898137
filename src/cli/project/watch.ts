/** Recompiles a project when its files change. */
import { statSync } from 'node:fs';
import { resolve } from '../../node/files/paths.ts';
import { messageOf } from '../../engine/words.ts';
import { compileInWorker } from './compile-in-worker.ts';
import { emptyProject, type Project, withLastWorking } from './project.ts';
import { filesIn } from '../../node/files/folders.ts';

/** Polling works on network drives and with editors that replace files, and unlike `fs.watch` it can skip node_modules. */
const POLL_MS = 300;
const WATCHED = /\.(md|m?[jt]s|json|pdf|png|jpe?g|gif|webp|avif|svg)$/i;

function snapshot(folder: string, { protocols }: Project): string {
  try {
    const files = [
      ...filesIn(folder).filter((file) => WATCHED.test(file)),
      ...protocols.flatMap(({ inputs }) => inputs),
    ];
    return [...new Set(files.map((file) => resolve(file)))]
      .map((file) => `${file} ${statSync(file, { throwIfNoEntry: false })?.ctimeMs}`)
      .join('\n');
  } catch (error) {
    // The compilation reports the error, once.
    return messageOf(error);
  }
}

/** Calls `onCompiled` after the first compilation, when it also resolves, and after every change. */
export function watchProject(folder: string, onCompiled: (project: Project) => void): Promise<void> {
  let project = emptyProject();
  let last: string | undefined;
  let running: AbortController | undefined;
  return new Promise((ready) => {
    async function poll(): Promise<void> {
      const current = snapshot(folder, project);
      if (current === last) return;
      last = current;
      running?.abort();
      const { signal } = (running = new AbortController());
      const next = await compileInWorker(folder, 'author', signal);
      if (signal.aborted) return;
      project = withLastWorking(next, project);
      onCompiled(project);
      ready();
    }
    void poll();
    setInterval(() => void poll(), POLL_MS);
  });
}
