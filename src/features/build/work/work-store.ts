/** The work on one exercise while its page is open. It saves itself, and follows other tabs. */
import { createStore, type StoreApi } from 'zustand/vanilla';
import { sameContent } from '../../../engine/fingerprint.ts';
import type { BuildExercise, Stage } from '../logic/exercise.ts';
import { skippedInWords } from '../logic/skipped.ts';
import { withStubs } from '../logic/staged-source.ts';
import { createAutosave } from '../../../app/shell/autosave.ts';
import { historyOf, isCleared, keepVersions, openHints, saveWork, type Work, workIn } from './saved-work.ts';
import { requestPersistence } from '../../../app/shell/persistence.ts';

/** In ms: how long typing must pause before a save, and how often editing alone adds a version. */
const PAUSE = 400;
const VERSION_INTERVAL = 5 * 60_000;
/** Another tab that saves this soon after an edit here may not have seen it. In ms. */
const SAME_MOMENT = 2000;

export interface WorkStore {
  readonly store: StoreApi<Work>;
  edit(this: void, code: string): void;
  /**
   * Keeps the current code in the history under `why`, and replaces it. If the new code is known to solve only the first
   * `solved` stages, the others are no longer marked as passed.
   */
  replace(this: void, code: string, why: string, solved?: number): void;
  /** Notes a test run of this code, with what it failed, or else how many tests were skipped. */
  record(this: void, code: string, stage: Stage, failed?: string, skipped?: number): void;
  /** Opens the stage's next hint. */
  openHint(this: void): void;
  save(this: void): void;
  /** Saves when the page is left, and takes over what other tabs save. Returns a function that ends both. */
  connect(this: void): () => void;
}

/** The stage with this id, or else the one that was open last. */
export function stageIn({ id, stages }: BuildExercise, wanted: string | undefined): Stage | undefined {
  if (wanted !== undefined) return stages.find((stage) => stage.id === wanted);
  const last = workIn(id)?.stage;
  return stages.find((stage) => stage.id === last) ?? stages[0];
}

/** A stage's stubs are added once, when the student arrives from the stage before it. */
function opened({ id, stages, starter }: BuildExercise, stage: Stage): Work {
  const work = workIn(id) ?? { code: starter, changed: 0, stage: stage.id, passed: [], begun: [] };
  const previous = stages[stages.indexOf(stage) - 1];
  if (!previous || !isCleared(work, previous.id) || work.begun.includes(stage.id))
    return { ...work, stage: stage.id };
  return { ...work, stage: stage.id, code: withStubs(work.code, [stage]), begun: [...work.begun, stage.id] };
}

/** The work with other code. A stage whose functions go with the old code gets its stubs again. */
function replaced({ stages }: BuildExercise, work: Work, code: string, solved = stages.length): Work {
  const hasFunctions = (source: string, stage: Stage): boolean => withStubs(source, [stage]) === source;
  const unsolved = stages.slice(solved);
  const emptied = stages.filter((stage) => hasFunctions(work.code, stage) && !hasFunctions(code, stage));
  const without = (ids: readonly string[], lost: readonly Stage[]): readonly string[] =>
    ids.filter((id) => !lost.some((stage) => stage.id === id));
  const { passed, partial, begun } = work;
  const kept = {
    passed: without(passed, unsolved),
    partial: partial && without(partial, unsolved),
    begun: without(begun, [...unsolved, ...emptied]),
  };
  const changed = Math.max(Date.now(), work.changed + 1);
  const isSame = sameContent(kept, { passed, partial, begun });
  return { ...work, ...kept, code, changed, restarted: isSame ? work.restarted : changed };
}

export function createWorkStore(exercise: BuildExercise, stage: Stage): WorkStore {
  const { id } = exercise;
  /** The stored code from which this tab's code was edited. */
  let base = workIn(id)?.code;
  const store = createStore(() => opened(exercise, stage));
  /** The last code that was entered in this tab. */
  let typed: string | undefined;

  const keep = (code: string, why: string): void => keepVersions(id, [{ code, when: Date.now(), why }]);

  function write(): void {
    const work = store.getState();
    const stored = workIn(id);
    // Without an edit here, another tab's code is the newer one.
    const isEdited = work.code !== base || (work.restarted ?? 0) > (stored?.changed ?? 0);
    const mine = stored && !isEdited ? { ...work, code: stored.code, changed: stored.changed } : work;
    store.setState(saveWork(id, mine, base, 'From another tab'));
    base = mine.code;
  }

  // A refused write is reported for the whole page, by `SaveFailure`.
  const autosave = createAutosave({
    pause: PAUSE,
    save(trigger): undefined {
      const before = base;
      write();
      if (
        trigger === 'automatic' &&
        before !== undefined &&
        Date.now() - (historyOf(id)[0]?.when ?? 0) > VERSION_INTERVAL
      )
        keep(before, 'While editing');
    },
  });
  const save = (): void => void autosave.saveNow();

  function edit(code: string): void {
    if (code === store.getState().code) return;
    typed = code;
    store.setState({ code, changed: Date.now() });
    autosave.edited();
  }

  function follow({ key }: StorageEvent): void {
    const stored = key?.startsWith('parley.build') && autosave.status() === 'saved' ? workIn(id) : undefined;
    if (!stored) return;
    const { code, changed } = store.getState();
    if (code === typed && code !== stored.code && Math.abs(stored.changed - changed) < SAME_MOMENT)
      keep(code, 'Before a change in another tab');
    base = stored.code;
    store.setState({ ...stored, stage: stage.id });
  }

  return {
    store,
    edit,
    save,
    replace(code, why, solved) {
      keep(store.getState().code, why);
      typed = code;
      store.setState(replaced(exercise, store.getState(), code, solved));
      autosave.edited();
      save();
    },
    record(code, { id: tested, title }, failed, skipped = 0) {
      const outcome = skipped > 0 ? `${title}: ${skippedInWords(skipped)}` : `Passed ${title}`;
      keep(code, failed === undefined ? outcome : `Failed ${title}: ${failed}`);
      if (failed === undefined) {
        const list = skipped > 0 ? 'partial' : 'passed';
        // A full pass includes the scenarios of the earlier stages, and such code needs none of their stubs.
        const ids = exercise.stages.map((one) => one.id);
        const earlier = skipped > 0 ? [] : ids.slice(0, ids.indexOf(tested));
        store.setState((work) => ({
          [list]: [...(work[list] ?? []), ...earlier, tested],
          begun: [...work.begun, ...earlier, tested],
        }));
        requestPersistence();
      }
      save();
    },
    openHint() {
      store.setState((work) => ({
        hints: [...(work.hints ?? []), `${stage.id}/${openHints(work, stage.id) + 1}`],
      }));
      save();
    },
    connect() {
      // Merely looking at an exercise stores nothing.
      if (base !== undefined) save();
      window.addEventListener('storage', follow);
      const stopWatching = autosave.watchPage();
      return () => {
        stopWatching();
        window.removeEventListener('storage', follow);
      };
    },
  };
}
