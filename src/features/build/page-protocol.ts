/** Runs a student's code on the page, inside the interpreter: to show a failing run, and in the lab. */
import type { Protocol } from '../../engine/protocol.ts';
import type { BuildExercise } from './logic/exercise.ts';
import { containedProgram } from './logic/sandbox/contained-program.ts';
import { scriptEngine } from './logic/sandbox/script-engine.ts';

/** Rejects with a `CodeError` if the code cannot start. */
export const protocolOnPage = async (
  exercise: BuildExercise,
  code: string,
  stage: number,
): Promise<Protocol> => exercise.protocol(await containedProgram(code, scriptEngine), stage);
