/** Compiles the folder in `workerData`. Posts each file's name as it starts, and then the project. */
import { parentPort, workerData } from 'node:worker_threads';
import { compileProject } from './compile.ts';

const port = parentPort!;
port.postMessage(await compileProject(workerData as string, (file) => port.postMessage(file)));
