/** Loads the protocols that a user's file exports, and registers them in this process. */
import { existsSync, readFileSync } from 'node:fs';
import type { Protocol } from '../../engine/protocol.ts';
import { protocols, registerProtocol } from '../../protocols/index.ts';
import { InputError } from '../../node/command.ts';
import { declaredBy, isExerciseFile, noSuchExercise } from '../../features/build/node/exercise-file.ts';
import type { LoadedExercise } from '../../features/build/node/load-exercise.ts';
import { type Bundle, bundleProtocol, describeError, evaluate, locate } from './bundle.ts';
import { diagnose, type Diagnosis } from './diagnose.ts';
import { FREE_PROTOCOL_IDS } from '../../stored/ids/free-ids.ts';

export interface UserProtocol extends Diagnosis {
  readonly protocol: Protocol;
  readonly bundle: Bundle;
  readonly exportName: string;
}

const isProtocol = (value: unknown): value is Protocol =>
  typeof value === 'object' &&
  value !== null &&
  ['kinds', 'viewModel', 'searchClusters', 'claims'].every((key) => key in value);

/** A file of handlers exports no protocol, so there is no reason to run it. It may also be a student's. */
function refuseBareHandlers(file: string): void {
  const text = readFileSync(file, 'latin1').replaceAll('\0', '');
  if (text.trim() === '')
    throw new InputError(`${file}  the file is empty   hint: save or download it again`);
  if (text.includes('defineProtocol')) return;
  const declared = declaredBy(file);
  if (declared !== undefined) throw new InputError(`${file}  ${noSuchExercise(declared)}`);
  if (/\bexport\s+(?:function|const)\s+initialState\b/.test(text))
    throw new InputError(
      `${file}  these handlers belong to no protocol   hint: add export const exercise = 'raft', or name the file that passes them to kindFromHandlers`,
    );
}

/** Bundles, runs and diagnoses a file. Throws an `InputError` if it has no protocol that can run. */
export async function readProtocols(file: string): Promise<readonly UserProtocol[]> {
  if (!existsSync(file)) throw new InputError(`there is no ${file}`);
  refuseBareHandlers(file);
  const bundle = await bundleProtocol(file);
  const exported = new Map<Protocol, string>();
  try {
    for (const [name, value] of Object.entries(evaluate(bundle)))
      if (isProtocol(value)) exported.set(value, name);
  } catch (error) {
    throw new InputError(describeError(bundle, error));
  }
  if (exported.size === 0)
    throw new InputError(
      `${locate(bundle, [])}  no protocol is exported   hint: write export default defineProtocol({ … })`,
    );
  return [...exported].map(([protocol, exportName]) => ({
    protocol,
    bundle,
    exportName,
    ...diagnose(protocol, bundle),
  }));
}

function register(protocol: Protocol, place: () => string, hint: string): void {
  const { id, title, scenarios } = protocol;
  const isFree = FREE_PROTOCOL_IDS.includes(id) && protocols[id]?.group !== undefined;
  if (Object.hasOwn(protocols, id) && !isFree)
    throw new InputError(`${place()}  the id "${id}" is taken by ${protocols[id]!.title}   hint: ${hint}`);
  registerProtocol(id, { title, scenario: scenarios[0]!.id, load: () => Promise.resolve(protocol) });
}

/** Like `readProtocols`, but also takes an exercise's file, and makes the protocols available to lessons. */
export async function loadProtocols(file: string): Promise<readonly (UserProtocol | LoadedExercise)[]> {
  if (isExerciseFile(file)) {
    const loaded = await (await import('../../features/build/node/load-exercise.ts')).loadExercise(file);
    register(
      loaded.protocol,
      () => file,
      'keep one file per exercise, and start the names of the others with _',
    );
    return [loaded];
  }
  const loaded = await readProtocols(file);
  for (const { protocol, bundle } of loaded)
    register(protocol, () => locate(bundle, ['id']), 'choose another id');
  return loaded;
}
