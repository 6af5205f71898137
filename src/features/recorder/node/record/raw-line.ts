/** The lines that go/hooks writes. A life is one server from a start to the next crash. */
import type { OwnFields } from '../../logic/format.ts';

/** A goroutine has held a lock, or been in a handler or in Make, for a second. `status` and `place` say what it does. */
export interface RawStuckLine {
  readonly kind: 'stuck';
  readonly id: string;
  readonly since: number;
  readonly name: string;
  readonly isLock: boolean;
  readonly source: string;
  readonly status: string;
  readonly place: string;
}

export type RawLifeLine = { readonly life: string } & (
  | { readonly kind: 'entry'; readonly id: number; readonly value: OwnFields }
  | {
      readonly kind: 'state';
      readonly set: OwnFields;
      readonly goroutine?: string;
      readonly source?: string;
      readonly unlocked?: true;
    }
  | { readonly kind: 'save'; readonly set?: OwnFields }
  | { readonly kind: 'apply'; readonly body: OwnFields }
  | {
      readonly kind: 'send';
      readonly id: string;
      readonly to: number;
      readonly method: string;
      readonly source?: string;
      readonly body: unknown;
    }
  | { readonly kind: 'deliver'; readonly id: string; readonly goroutine: string }
  | {
      readonly kind: 'reply';
      readonly id: string;
      readonly goroutine: string;
      readonly source?: string;
      readonly body: unknown;
    }
  | { readonly kind: 'return'; readonly id: string; readonly goroutine: string; readonly ok: boolean }
  /** The tester copies the server's persister, or calls its Kill method. */
  | { readonly kind: 'copy' | 'kill' }
);

/** What the watchdog and a panic write. A life's id begins with its `process`. */
export type RawTroubleLine =
  | ({ readonly life: string } & (
      | RawStuckLine
      | { readonly kind: 'resume'; readonly id: string }
      | { readonly kind: 'panic' }
    ))
  | { readonly kind: 'alive'; readonly process: string };

export type RawClusterLine =
  | RawLifeLine
  /** `ends` names the server's connection to each of its peers. */
  | { readonly kind: 'start'; readonly life: string; readonly node: number; readonly ends: readonly string[] }
  | { readonly kind: 'link'; readonly end: string; readonly up: boolean }
  /** The tester takes a server off the network. Its name ends with its number. */
  | { readonly kind: 'remove'; readonly server: string };

export type RawLine = { readonly micros: number } & (
  | RawClusterLine
  | RawTroubleLine
  | { readonly kind: 'test'; readonly name: string }
  | { readonly kind: 'end'; readonly name: string; readonly failed: boolean; readonly panicked?: boolean }
  | { readonly kind: 'cleanup' }
  | { readonly kind: 'no-lock' }
);
