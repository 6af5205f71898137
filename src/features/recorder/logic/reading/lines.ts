/** Splits the bytes of a recording into lines, as they arrive and within the limits. */
import { unicodeEncoding } from '../../../../course/lesson/files/decode.ts';
import { RECORDING_LIMITS, RecordingError } from '../format.ts';
import { GzipReader } from './gzip.ts';

export const tooLarge = (what: string): RecordingError =>
  new RecordingError(`The recording has more than ${what}. Record fewer tests at a time.`);

export function refuseIfTooLarge(bytes: number): void {
  if (bytes > RECORDING_LIMITS.bytes) throw tooLarge(`${RECORDING_LIMITS.bytes / 1e6} MB of text`);
}

export class LineSplitter {
  private readonly onLine: (text: string, line: number) => void;
  private gunzip: GzipReader | false | undefined;
  private decoder: InstanceType<typeof TextDecoder> | undefined;
  private rest = '';
  /** A chunk may end between the CR and the LF of one line end. */
  private endsInReturn = false;
  private lines = 0;
  private bytes = 0;

  constructor(onLine: (text: string, line: number) => void) {
    this.onLine = onLine;
  }

  push(chunk: Uint8Array): void {
    this.gunzip ??= chunk[0] === 0x1f && new GzipReader((part) => this.split(part));
    if (!this.gunzip) return this.split(chunk);
    try {
      this.gunzip.push(chunk);
    } catch (error) {
      if (error instanceof RecordingError) throw error;
      throw new RecordingError(
        `The compressed data is damaged after line ${this.lines}. Copy the file again, or record again.`,
      );
    }
  }

  /** Returns false if the compressed data ends too early. */
  end(): boolean {
    let isWhole = true;
    try {
      if (this.gunzip && !this.gunzip.end())
        throw new RecordingError(
          'The file is damaged, since its checksum is wrong. Copy it again, or record again.',
        );
    } catch (error) {
      if (error instanceof RecordingError) throw error;
      isWhole = false;
    }
    if (this.rest !== '') this.emit(this.rest);
    return isWhole;
  }

  private split(bytes: Uint8Array): void {
    if (bytes.length === 0) return;
    refuseIfTooLarge((this.bytes += bytes.length));
    this.decoder ??= new TextDecoder(unicodeEncoding(bytes));
    const decoded = this.decoder.decode(bytes, { stream: true });
    if (decoded === '') return;
    const parts = (this.endsInReturn ? decoded.replace(/^\n/, '') : decoded).split(/\r\n?|\n/);
    this.endsInReturn = decoded.endsWith('\r');
    parts[0] = this.rest + parts[0]!;
    this.rest = parts.pop()!;
    for (const text of parts) this.emit(text);
    this.refuseIfTooLong(this.rest);
  }

  private emit(text: string): void {
    this.refuseIfTooLong(text);
    if (++this.lines > RECORDING_LIMITS.lines)
      throw tooLarge(`${RECORDING_LIMITS.lines.toLocaleString('en')} lines`);
    this.onLine(text, this.lines);
  }

  private refuseIfTooLong({ length }: string): void {
    if (length > RECORDING_LIMITS.lineBytes)
      throw new RecordingError(
        `Line ${this.lines + 1} is longer than ${RECORDING_LIMITS.lineBytes / 1e6} MB. Write one event per line.`,
      );
  }
}
