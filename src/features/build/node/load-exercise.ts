/** Loads a student's file as a protocol for `explore`, `serve` and `build`. Its code stays in the interpreter. */
import { CodeError } from '../../../api/handlers/program.ts';
import type { Protocol } from '../../../engine/protocol.ts';
import { wasmEngine } from '../logic/sandbox/wasm-engine.ts';
import { InputError } from '../../../node/command.ts';
import { printable } from '../../../node/printable.ts';
import { containedProtocol } from './contained-protocol.ts';
import { declaredBy, readSource } from './exercise-file.ts';

export interface LoadedExercise {
  readonly protocol: Protocol;
  readonly exercise: string;
  readonly source: string;
}

/** Throws an `InputError` if the file cannot start. */
export async function loadExercise(file: string): Promise<LoadedExercise> {
  const read = readSource(file);
  if (!read.ok) throw new InputError(printable(`${file}  ${read.why}`));
  const [exercise, source] = [declaredBy(file)!, read.text];
  try {
    return { exercise, source, protocol: await containedProtocol(exercise, source, wasmEngine) };
  } catch (error) {
    if (!(error instanceof CodeError)) throw error;
    throw new InputError(
      printable(`${file}${error.line === undefined ? '' : `:${error.line}`}  ${error.message}`),
    );
  }
}
