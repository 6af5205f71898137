/** A student's file as a protocol with the properties and lemmas of its exercise's last stage. */
import type { Protocol } from '../../../engine/protocol.ts';
import { exerciseCalled } from '../logic/index.ts';
import { containedProgram } from '../logic/sandbox/contained-program.ts';
import type { Engine } from '../logic/sandbox/interpreter.ts';

/** Throws a `CodeError` if the file cannot start. */
export async function containedProtocol(id: string, source: string, engine: Engine): Promise<Protocol> {
  const exercise = (await exerciseCalled(id))!;
  const stage = exercise.stages.length;
  const protocol = exercise.protocol(await containedProgram(source, engine), stage);
  return { ...protocol, lemmas: exercise.lemmas(protocol, stage) };
}
