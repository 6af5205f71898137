/** An append-only file of JSON lines. Records that arrive during a write share the next flush to disk. */
import { existsSync, mkdirSync, readFileSync } from 'node:fs';
import { open, rename } from 'node:fs/promises';
import { dirname } from '../../../../node/files/paths.ts';
import { StartupError } from './startup-error.ts';

const HEADER = '{"parley":"class","v":1}';

/** The file is rewritten from the current state after this many appended characters. */
const COMPACT_AFTER = 20_000_000;

export function readJournal<T>(file: string, isRecord: (value: unknown) => value is T): readonly T[] {
  const text = existsSync(file) ? readFileSync(file, 'utf8') : '';
  if (text === '') return [];
  const [header, ...lines] = text.split('\n');
  const refusal = (why: string): Error =>
    new StartupError(`${file}${why}; move it, or choose another file with --journal`);
  if (header!.trim() !== HEADER) throw refusal(' is not a journal of this version of Parley');
  return lines.flatMap((line, i) => {
    try {
      const record: unknown = JSON.parse(line);
      if (isRecord(record)) return [record];
    } catch {
      // A crash can cut off the last line, which was therefore never acknowledged.
      if (i === lines.length - 1 || line.trim() === '') return [];
    }
    throw refusal(`:${i + 2} is damaged`);
  });
}

async function writeDurably(file: string, flags: 'a' | 'w', text: string): Promise<void> {
  const handle = await open(file, flags, 0o600);
  try {
    await handle.writeFile(text);
    await handle.sync();
  } finally {
    await handle.close();
  }
}

export interface Journal<T> {
  /** Resolves once these records, and all earlier ones, are on disk. */
  append(...records: readonly T[]): Promise<void>;
  /** Replaces the file with the current state, which erases deleted rooms. */
  compact(): Promise<void>;
}

/** `snapshot` returns records that rebuild the current state, including everything appended so far. */
export function createJournal<T>(file: string, snapshot: () => readonly T[]): Journal<T> {
  mkdirSync(dirname(file), { recursive: true });
  const linesOf = (records: readonly T[]): string =>
    records.map((record) => `${JSON.stringify(record)}\n`).join('');
  let pending = '';
  let appended = Infinity;
  let last = Promise.resolve();
  let isQueued = false;

  async function write(): Promise<void> {
    const text = pending;
    [pending, isQueued] = ['', false];
    appended += text.length;
    try {
      if (appended > COMPACT_AFTER) {
        appended = 0;
        await writeDurably(`${file}.new`, 'w', `${HEADER}\n${linesOf(snapshot())}`);
        await rename(`${file}.new`, file);
      } else if (text !== '') await writeDurably(file, 'a', text);
    } catch (error) {
      // The file may now end in a partial line, so the next write replaces it.
      appended = Infinity;
      throw error;
    }
  }

  function append(...records: readonly T[]): Promise<void> {
    pending += linesOf(records);
    if (!isQueued) last = last.then(write, write);
    isQueued = true;
    return last;
  }

  return {
    append,
    compact() {
      appended = Infinity;
      return append();
    },
  };
}
