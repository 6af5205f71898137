/** Decides when a student's work is committed, and sends it again until it is known to have arrived. */
import type { WorkStorage } from './storage.ts';

/** A commit may block the page while the LMS answers, so only scores are committed at once. */
const COMMIT_DELAY_MS = 3000;
const RETRY_DELAY_MS = 15_000;

export interface Saver {
  readonly saveSoon: () => void;
  /** Commits now. Returns false while the work may not be stored. */
  readonly save: () => boolean;
  /** Commits the whole record, and resolves to whether it arrived. */
  readonly saveAll: () => Promise<boolean>;
  readonly stop: () => void;
}

/** `write` hands the current work to the storage. `onFailed` is told whether to warn the student. */
export function createSaver(
  { commit, remote }: Pick<WorkStorage, 'commit' | 'remote'>,
  write: () => void,
  onFailed: (hasFailed: boolean) => void,
): Saver {
  let timer: ReturnType<typeof setTimeout> | undefined;
  let hasFailed = false;
  let isStopped = false;
  /** Counts the failures, so that a check which began before one cannot clear its warning. */
  let failures = 0;

  function fail(): void {
    if (isStopped) return;
    failures++;
    remote?.resendAll();
    clearTimeout(timer);
    timer = setTimeout(save, RETRY_DELAY_MS);
    onFailed((hasFailed = true));
  }

  /** Everything before the check of the connection happens at once, because the page may be closing. */
  async function attempt(): Promise<boolean> {
    if (isStopped) return !hasFailed;
    write();
    clearTimeout(timer);
    timer = undefined;
    const before = failures;
    const isStored = commit() && (!remote || (await remote.isReachable()));
    if (!isStored) fail();
    else if (failures === before) onFailed((hasFailed = false));
    return !hasFailed;
  }

  function save(): boolean {
    void attempt();
    return !hasFailed;
  }

  return {
    save,
    saveSoon() {
      timer ??= setTimeout(save, COMMIT_DELAY_MS);
    },
    async saveAll() {
      // A resend that is cut short leaves placeholders, so none is begun without a connection.
      if (remote && !(await remote.isReachable())) {
        fail();
        return false;
      }
      remote?.resendAll();
      return attempt();
    },
    stop() {
      isStopped = true;
      clearTimeout(timer);
    },
  };
}
