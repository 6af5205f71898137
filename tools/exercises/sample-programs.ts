/** The programs with which the exercises' own tests are checked: wrong ones, and correct ones of different designs. */
import { readdirSync, readFileSync } from 'node:fs';
import { compileFunction } from 'node:vm';
import { transform } from 'sucrase';
import { type Program, trustedProgram } from '../../src/api/handlers/program.ts';
import type { BuildExercise } from '../../src/exercise/exercise.ts';
import { paxos } from '../../src/exercise/paxos/paxos.ts';
import { raft } from '../../src/exercise/raft/raft.ts';
import { type Mistake, sourceWith } from './mistake.ts';
import { paxosMistakes } from './paxos-mistakes.ts';
import { raftMistakes } from './raft-mistakes.ts';

export interface SampleProgram {
  /** `raft/figure-8`. */
  readonly name: string;
  readonly exercise: BuildExercise;
  readonly source: string;
}

const wrong = (exercise: BuildExercise, mistakes: readonly Mistake[]): readonly (SampleProgram & Mistake)[] =>
  mistakes.map((mistake) => ({
    ...mistake,
    name: `${exercise.id}/${mistake.id}`,
    exercise,
    source: sourceWith(exercise, mistake),
  }));

export const wrongPrograms = [...wrong(raft, raftMistakes), ...wrong(paxos, paxosMistakes)];

/** The reference of each stage. */
export const references: readonly (SampleProgram & { readonly stage: number })[] = [raft, paxos].flatMap(
  (exercise) =>
    exercise.stages.map(({ id, reference }, i) => ({
      name: `${exercise.id}/${id}`,
      exercise,
      source: reference,
      stage: i + 1,
    })),
);

const DESIGNS = new URL('designs/', import.meta.url);

/** Finished programs that must pass every stage. */
export const designs: readonly SampleProgram[] = [raft, paxos].flatMap((exercise) => [
  { name: `${exercise.id}/reference`, exercise, source: exercise.stages.at(-1)!.reference },
  ...readdirSync(DESIGNS)
    .filter((file) => file.startsWith(`${exercise.id}-`))
    .map((file) => ({
      name: file.replace('-', '/').replace(/\.ts$/, ''),
      exercise,
      source: readFileSync(new URL(file, DESIGNS), 'utf8'),
    })),
]);

/** Runs one of our own files without the interpreter, which is faster. An exception in a handler is passed on. */
export function nativeProgram(source: string): Program {
  const { code } = transform(source, { transforms: ['typescript', 'imports'], disableESTransforms: true });
  const file = {};
  (compileFunction(code, ['exports']) as (exports: object) => void)(file);
  return trustedProgram(file);
}
