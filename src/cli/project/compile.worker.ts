/** Compiles the folder in `workerData`. Posts each file's name as it starts, and then the project. */
import { parentPort, workerData } from 'node:worker_threads';
import { compileProject } from './compile.ts';
import type { SiteAudience } from './project.ts';

const port = parentPort!;
const [folder, audience] = workerData as [string, SiteAudience];
port.postMessage(await compileProject(folder, (file) => port.postMessage(file), audience));
