/** Where a student's work is kept, and the implementation for this browser. */
import { recall, remember, saveFailed, storedText } from '../../../../app/shell/local-storage.ts';
import { isTable, readTable, type StoredTable, updateTable } from '../../../../app/shell/stored-table.ts';
import { type StudentIdentity, studentKey } from '../identity.ts';
import {
  type Exercise,
  mergedWork,
  NO_WORK,
  type StudentWork,
  type WorkEntry,
} from '../../../../stored/grades/scoring.ts';
import { readWork, writeWork } from '../../../../stored/grades/suspend-data.ts';

export interface WorkStorage {
  readonly kind: 'lms' | 'browser';
  readonly student: StudentIdentity;
  /** Why nothing will be saved, if that is so. */
  readonly readOnly?: string | undefined;
  /** The score that an LMS had when the session began. */
  readonly savedPercent?: number;
  readonly read: () => StudentWork;
  /** Only `commit` may be slow. */
  readonly write: (work: StudentWork, exercises: readonly Exercise[], isComplete: boolean) => void;
  /** Whether the last write is reported as stored. */
  readonly commit: () => boolean;
  /** Present if the work crosses a network, where a commit can be lost although it is reported as stored. */
  readonly remote?: {
    readonly isReachable: () => Promise<boolean>;
    /** Makes the next commit send everything again. */
    readonly resendAll: () => void;
  };
  /** `isClosing` if the page is being closed. */
  readonly close?: (isClosing: boolean) => void;
}

const isEntry = (value: unknown): value is WorkEntry =>
  isTable(value) &&
  Number.isInteger(value.score ?? 0) &&
  Array.isArray(value.answers) &&
  value.answers.every((answer) => typeof answer === 'string');

/**
 * The whole work is one record, which pages exported by earlier releases share. Two tabs can overwrite each other's record,
 * so each answer is also kept in a table.
 */
export function browserStorage(assignment: string, student: StudentIdentity): WorkStorage {
  let name = `assignment.${assignment}.${studentKey(student)}`;
  const read = (): StudentWork | undefined => {
    const text = recall(name, (value) => typeof value === 'string');
    return text === undefined ? undefined : readWork(text);
  };
  // A record that is damaged or in a newer format is never overwritten.
  while (storedText(name) !== undefined && !read()) name += '.recovered';
  const answers = (): StoredTable<WorkEntry> =>
    readTable(`assignment-answers.${assignment}.${studentKey(student)}`.replaceAll('/', '%2F'), isEntry);
  return {
    kind: 'browser',
    student,
    read() {
      const entries = new Map(Object.entries(answers().entries));
      const work = read() ?? NO_WORK;
      return entries.size === 0 ? work : mergedWork(work, { entries });
    },
    write(work, exercises) {
      updateTable(answers(), Object.fromEntries(work.entries));
      remember(name, writeWork(work, exercises, Infinity));
    },
    commit: () => !saveFailed.getState(),
  };
}
