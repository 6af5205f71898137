/** Tells recordings from other files. */
import { closeSync, openSync, readSync, statSync } from 'node:fs';

const GZIP = 0x1f;

function startOf(path: string): Buffer {
  const [start, file] = [Buffer.alloc(80), openSync(path, 'r')];
  readSync(file, start);
  closeSync(file);
  return start;
}

/** Go source and logs count too, so that their error says how to record. */
export function isRecordingFile(path: string): boolean {
  const stats = statSync(path, { throwIfNoEntry: false });
  if (/\.(jsonl|ndjson|gz|go|log|out)$/i.test(path)) return !stats?.isDirectory();
  if (!stats?.isFile() || /\.(md|zip|[jt]s)$/i.test(path)) return false;
  const start = startOf(path);
  return start[0] === GZIP || start.includes('"recording"');
}

/** Such a file cannot be a lesson with a misleading name. */
export function beginsAsRecording(path: string): boolean {
  if (!isRecordingFile(path) || !statSync(path, { throwIfNoEntry: false })?.isFile()) return false;
  const start = startOf(path);
  return start[0] === GZIP || String(start).startsWith('{"recording"');
}
