/** Writes runs to as many gzipped files as the format's limits require. */
import { appendFileSync, existsSync, writeFileSync } from 'node:fs';
import { Gzip } from 'fflate';
import {
  type OwnFields,
  RECORDING_HEADER,
  RECORDING_LIMITS,
  type RecordingLine,
  valuesIn,
} from '../../logic/format.ts';

export const RECORDING_SUFFIX = '.jsonl.gz';

const CHUNK_LENGTH = 1 << 20;

type Limits = Readonly<Record<'lines' | 'bytes' | 'values' | 'lineBytes', number>>;

/** A recording may hold a bug that shows once in a hundred runs, so a name that Parley chooses replaces nothing. */
function unusedPath(stem: string, from: number): string {
  let number = from;
  while (existsSync(`${stem}-${number}${RECORDING_SUFFIX}`)) number++;
  return `${stem}-${number}${RECORDING_SUFFIX}`;
}

class GzippedLines {
  lines = 0;
  bytes = 0;
  values = 0;
  #pending = '';
  readonly #gzip: Gzip;

  constructor(path: string) {
    writeFileSync(path, '');
    this.#gzip = new Gzip({ level: 3 }, (chunk) => appendFileSync(path, chunk));
  }

  add(text: string): void {
    this.lines++;
    this.values += valuesIn(text);
    this.bytes += Buffer.byteLength(text) + 1;
    this.#pending += `${text}\n`;
    if (this.#pending.length > CHUNK_LENGTH) this.flush(false);
  }

  flush(last: boolean): void {
    this.#gzip.push(Buffer.from(this.#pending), last);
    this.#pending = '';
  }
}

export class RecordingWriter {
  readonly paths: string[] = [];
  /** What the user should know was left out. */
  readonly notes = new Set<string>();
  readonly #out: string | undefined;
  readonly #limits: Limits;
  readonly #entryIds = new Map<string, number>();
  #file: GzippedLines | undefined;
  #run = '';
  #cutShort = false;

  constructor(out: string | undefined, limits: Limits = RECORDING_LIMITS) {
    this.#out = out;
    this.#limits = limits;
  }

  /** A run cannot span files, so each gets at least half of one. */
  beginRun(name: string): void {
    const file = this.#file;
    if (
      !file ||
      this.#cutShort ||
      (['lines', 'bytes', 'values'] as const).some((size) => file[size] > this.#limits[size] / 2)
    )
      this.#beginFile();
    this.#run = name;
    this.write({ kind: 'test', name, time: 0 });
  }

  write(line: RecordingLine): void {
    if (this.#cutShort) return;
    const [file, limits] = [this.#file!, this.#limits];
    const text = JSON.stringify(line);
    const room = Math.min(limits.lineBytes, limits.bytes - file.bytes);
    this.#cutShort =
      file.lines >= limits.lines ||
      Buffer.byteLength(text) >= room ||
      file.values + valuesIn(text) > limits.values;
    if (this.#cutShort)
      this.notes.add(`${this.#run} is too long for a recording, so only its beginning was kept.`);
    else file.add(text);
  }

  entryId(value: OwnFields): number {
    const text = JSON.stringify(value);
    let id = this.#entryIds.get(text);
    if (id === undefined) {
      id = this.#entryIds.size;
      this.#entryIds.set(text, id);
      this.write({ kind: 'entry', id, value });
    }
    return id;
  }

  close(): void {
    this.#file?.flush(true);
  }

  #nextPath(): string {
    if (this.#out === undefined) return unusedPath('recording', 1);
    return this.#file ? unusedPath(this.#out.slice(0, -RECORDING_SUFFIX.length), 2) : this.#out;
  }

  #beginFile(): void {
    this.close();
    const path = this.#nextPath();
    this.paths.push(path);
    this.#file = new GzippedLines(path);
    this.#file.add(JSON.stringify(RECORDING_HEADER));
    this.#entryIds.clear();
    this.#cutShort = false;
  }
}
