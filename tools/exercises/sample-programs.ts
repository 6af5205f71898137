/** The programs with which the exercises' own tests are checked: wrong ones, and correct ones of different designs. */
import { readdirSync, readFileSync } from 'node:fs';
import { compileFunction } from 'node:vm';
import { transform } from 'sucrase';
import { type Outcome, type Program, trustedProgram } from '../../src/api/handlers/program.ts';
import { messageOf } from '../../src/engine/words.ts';
import type { BuildExercise } from '../../src/features/build/logic/exercise.ts';
import { paxos } from '../../src/features/build/logic/paxos/paxos.ts';
import { raft } from '../../src/features/build/logic/raft/raft.ts';
import { type Mistake, type Replacement, sourceWith } from './mistake.ts';
import { paxosMistakes } from './paxos-mistakes.ts';
import { raftMistakes } from './raft-mistakes.ts';
import { batchesOf, paxosSizeMistakes, raftSizeMistakes } from './size-mistakes.ts';
import { variations } from './variations.ts';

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

export const wrongWhenLarge = [...wrong(raft, raftSizeMistakes), ...wrong(paxos, paxosSizeMistakes)];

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

/** A program of the reference's form in each design that its stage allows. */
export const inEachDesign = <P extends SampleProgram & { readonly stage: number }>(
  program: P,
): readonly (P & { readonly design: string })[] =>
  variations[program.exercise.id]!.filter(({ from }) => from <= program.stage).map(({ id, edit }) => ({
    ...program,
    design: id,
    source: edit(program.source),
  }));

/** A finished Raft that a model wrote from the briefs alone, or an edit of it. */
const submission = (name: string): SampleProgram => ({
  name: `raft/${name}`,
  exercise: raft,
  source: readFileSync(new URL(`submissions/${name}.js.txt`, import.meta.url), 'utf8'),
});

export const wrongSubmissions: readonly (SampleProgram & Pick<Mistake, 'stage' | 'caughtBy'>)[] = [
  { ...submission('bad-next-underflow'), stage: 4, caughtBy: 'RUNS' },
  { ...submission('bad-commit-capped-batch'), stage: 5, caughtBy: 'commit-is-known' },
  { ...submission('bad-ticker-figure8'), stage: 5, caughtBy: 'commit-has-quorum' },
  { ...submission('bad-persist-if-longer'), stage: 6, caughtBy: 'entries-are-saved' },
  { ...submission('bad-pre-vote-vote-unsaved'), stage: 6, caughtBy: 'vote-is-saved' },
];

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
  ...(exercise === raft ? ['ok-plain', 'ok-pre-vote', 'ok-tick-counter'].map(submission) : []),
]);

const edited = (
  exercise: BuildExercise,
  id: string,
  ...replacements: readonly Replacement[]
): SampleProgram => ({
  name: `${exercise.id}/${id}`,
  exercise,
  source: sourceWith(exercise, { id, stage: exercise.stages.length, replacements }),
});

/** Finished programs that are correct, but slow or wasteful when logs are long or ballots high. */
export const strainedDesigns: readonly SampleProgram[] = [
  ...[1, 64, 1000].map((size) => edited(raft, `batches-of-${size}`, ...batchesOf(size))),
  edited(raft, 'one-step-per-heartbeat', ['return sendAppendEntries(node, from);', 'return;']),
  edited(raft, 'saves-each-entry', ['s.log.push(entry);', 's.log.push(entry);\n    save(node);']),
  edited(paxos, 'doubles-its-wait', [
    "node.setTimer('retry');",
    "s.wait = Math.min(2 * (s.wait ?? 75), 30_000);\n  node.setTimer('retry', { min: s.wait, max: 2 * s.wait });",
  ]),
];

/** Runs one of our own files without the interpreter, which is faster. An exception in a handler has no line. */
export function nativeProgram(source: string): Program {
  const { code } = transform(source, { transforms: ['typescript', 'imports'], disableESTransforms: true });
  const file = {};
  (compileFunction(code, ['exports']) as (exports: object) => void)(file);
  const program = trustedProgram(file);
  const outcomes = new Map<string, Outcome>();
  function outcomeOf(request: string): Outcome {
    try {
      return program.call(request);
    } catch (error) {
      return { mistake: { says: messageOf(error) }, output: [] };
    }
  }
  return {
    ...program,
    call(request) {
      if (!outcomes.has(request)) outcomes.set(request, outcomeOf(request));
      return outcomes.get(request)!;
    },
  };
}
