/** A student's code and progress in each exercise, and its earlier versions, in this browser. */
import * as v from 'valibot';
import { finite, strings } from '../../../playback/player/validation.ts';
import { readTable, type StoredTable, updateTable } from '../../../app/shell/stored-table.ts';

const workSchema = v.object({
  code: v.string(),
  /** When the code last changed. */
  changed: finite,
  /** The id of the stage that was open last. */
  stage: v.string(),
  /** The ids of the stages whose tests have passed, and of those whose stubs have been added. */
  passed: strings,
  begun: strings,
  /** The ids of the stages in which no test failed, but some were skipped. Absent if there are none. */
  partial: v.nullish(strings),
  /** When other code last took stages off those three lists. Absent if it never has. */
  restarted: v.nullish(finite),
  /** The hints that have been opened, such as `elections/1`. Absent if there are none. */
  hints: v.nullish(strings),
});
export type Work = Readonly<v.InferOutput<typeof workSchema>>;

const versionSchema = v.object({
  code: v.string(),
  when: finite,
  /** Why it was kept: `Passed Elections`. */
  why: v.string(),
});
export type Version = Readonly<v.InferOutput<typeof versionSchema>>;

/** The newest versions are kept, up to this many and this many characters for each exercise. */
const HISTORY = { versions: 50, characters: 500_000 };

export const isWork = (value: unknown): value is Work => v.is(workSchema, value);

export const isHistory = (value: unknown): value is readonly Version[] => v.is(v.array(versionSchema), value);

export const storedWork = (): StoredTable<Work> => readTable('build', isWork);
export const storedHistories = (): StoredTable<readonly Version[]> => readTable('build-history', isHistory);

const entryOf = <T>({ entries }: StoredTable<T>, key: string): T | undefined =>
  Object.hasOwn(entries, key) ? entries[key] : undefined;

/** Whether no test of this stage failed in some run, so that the student may go on. */
export const isCleared = ({ passed, partial }: Pick<Work, 'passed' | 'partial'>, stage: string): boolean =>
  passed.includes(stage) || (partial ?? []).includes(stage);

export const openHints = ({ hints }: Work, stage: string): number =>
  (hints ?? []).filter((hint) => hint.startsWith(`${stage}/`)).length;

export const workIn = (exercise: string): Work | undefined => entryOf(storedWork(), exercise);

/** Newest first. */
export const historyOf = (exercise: string): readonly Version[] => entryOf(storedHistories(), exercise) ?? [];

/** Adds versions. Of those with the same code, only the newest stays. */
export function keepVersions(exercise: string, added: readonly Version[]): void {
  const all = [...added, ...historyOf(exercise)].sort((a, b) => b.when - a.when);
  const seen = new Set<string>();
  let room = HISTORY.characters;
  const kept = all
    .filter(({ code }) => !seen.has(code) && seen.add(code))
    .filter(({ code }, i) => (room -= code.length) >= 0 || i === 0)
    .slice(0, HISTORY.versions);
  updateTable(storedHistories(), { [exercise]: kept });
}

const union = (...lists: readonly Work['hints'][]): readonly string[] => [
  ...new Set(lists.flatMap((list) => list ?? [])),
];

/** The stages of one attempt add up. Of two attempts, the one with the newer code counts. */
function stagesOf(
  stored: Work | undefined,
  work: Work,
): Pick<Work, 'passed' | 'begun' | 'partial' | 'restarted'> {
  const [a, b = a] =
    !stored || stored.restarted === work.restarted
      ? [stored ?? work, work]
      : [work.changed > stored.changed ? work : stored];
  return {
    passed: union(a.passed, b.passed),
    begun: union(a.begun, b.begun),
    partial: (a.partial ?? b.partial) && union(a.partial, b.partial),
    restarted: a.restarted,
  };
}

/**
 * Saves work whose code was edited from `base`. If the stored code is something else by now, it goes into the history, and
 * `why` says where it came from.
 */
export function saveWork(exercise: string, work: Work, base: string | undefined, why: string): Work {
  const stored = workIn(exercise);
  if (stored && stored.code !== base && stored.code !== work.code)
    keepVersions(exercise, [{ code: stored.code, when: stored.changed, why }]);
  const merged = {
    ...work,
    ...stagesOf(stored, work),
    ...((stored?.hints ?? work.hints) && { hints: union(stored?.hints, work.hints) }),
  };
  updateTable(storedWork(), { [exercise]: merged });
  return merged;
}

/** Merges work from a progress file. The newer code becomes the current one, and the other goes into the history. */
export function importWork(exercise: string, work: Work, history: readonly Version[]): void {
  const stored = workIn(exercise);
  const isOlder = stored !== undefined && stored.changed > work.changed;
  const imported = isOlder ? [{ code: work.code, when: work.changed, why: 'From a progress file' }] : [];
  keepVersions(exercise, [...imported, ...history]);
  saveWork(
    exercise,
    isOlder ? { ...work, code: stored.code, changed: stored.changed, stage: stored.stage } : work,
    undefined,
    'Before a progress file was imported',
  );
}
