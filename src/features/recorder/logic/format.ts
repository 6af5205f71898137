/** The lines of a recording, as docs/reference/recording-format.md defines them. Fields still have their author's names. */

export const RECORDING_HEADER = { recording: 1, protocol: 'raft' } as const;

export const RECORDING_LIMITS = {
  lines: 1_000_000,
  bytes: 256_000_000,
  lineBytes: 8_000_000,
  servers: 9,
  tests: 1000,
  /** All entries that servers write to their logs, which a short line can multiply. */
  entries: 10_000_000,
  /** Bounds the memory: all values in all lines, of which an object or a list counts as four. */
  values: 36_000_000,
  /** There may be more values if each takes this much text. Real entries do, because their fields have names, but `{},` does not. */
  charactersPerValue: 2,
  lineValues: 4_000_000,
  /** The names in a server's state, or in one type of message, and the number of such types. */
  names: 500,
} as const;

/** What a line adds to `RECORDING_LIMITS.values`. It is counted before the line is parsed, so text counts too. */
export function valuesIn(line: string): number {
  let count = 0;
  for (const [mark, weight] of [
    [',', 1],
    ['{', 4],
    ['[', 4],
  ] as const)
    for (let at = line.indexOf(mark); at >= 0; at = line.indexOf(mark, at + 1)) count += weight;
  return count;
}

export type OwnFields = Readonly<Record<string, unknown>>;

export type CallId = number | string;

/** A thread that has held a `lock`, or been inside a `function`, from `time` until `until` or the end. */
export interface StuckThread {
  readonly node: number;
  readonly time: number;
  readonly until?: number | undefined;
  readonly lock?: string | undefined;
  readonly function?: string | undefined;
  /** Where the lock was taken. */
  readonly source?: string | undefined;
  /** What the thread does meanwhile, such as "waits to send on a channel", and where. */
  readonly doing?: string | undefined;
  readonly place?: string | undefined;
}

/** The `doing` of a thread whose lock nobody will release. */
export const ENDED_WITH_LOCK = 'has ended without unlocking';

export interface RecordedPanic {
  readonly node?: number | undefined;
  readonly message?: string | undefined;
  /** Places in the program, innermost first. */
  readonly stack?: readonly string[] | undefined;
}

export type RecordingLine = { readonly time?: number } & (
  | { readonly kind: 'test'; readonly name: string }
  | {
      readonly kind: 'end';
      readonly failed: boolean;
      /** The process ended during the test. */
      readonly unfinished?: boolean;
      readonly timeout?: boolean;
      readonly panic?: RecordedPanic;
      readonly stuck?: readonly StuckThread[];
    }
  | { readonly kind: 'start'; readonly node: number; readonly servers: number }
  | { readonly kind: 'crash'; readonly node: number }
  | { readonly kind: 'link'; readonly from: number; readonly to: number; readonly up: boolean }
  | {
      readonly kind: 'send';
      readonly id: CallId;
      readonly from: number;
      readonly to: number;
      readonly type: string;
      readonly body: OwnFields;
      readonly source?: string | undefined;
    }
  | { readonly kind: 'deliver' | 'return' | 'drop'; readonly id: CallId }
  | {
      readonly kind: 'reply';
      readonly id: CallId;
      readonly body: OwnFields;
      readonly source?: string | undefined;
    }
  | {
      readonly kind: 'state';
      readonly node: number;
      readonly set: OwnFields;
      readonly cause?: CallId | undefined;
      readonly source?: string | undefined;
      readonly unlocked?: boolean | undefined;
    }
  | { readonly kind: 'save'; readonly node: number; readonly set?: OwnFields | undefined }
  | {
      readonly kind: 'apply';
      readonly node: number;
      readonly index: number;
      readonly command?: unknown;
      readonly snapshot?: boolean;
    }
  | { readonly kind: 'entry'; readonly id: number; readonly value: OwnFields }
);

/** Input that cannot be read. The message gives the place and the remedy. */
export class RecordingError extends Error {}
