/** The lines that go/hooks writes. A life is one server from a start to the next crash. */
import type { OwnFields } from '../../../course/recording/format.ts';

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
      readonly body: unknown;
    }
  | { readonly kind: 'deliver'; readonly id: string; readonly goroutine: string }
  | { readonly kind: 'reply'; readonly id: string; readonly goroutine: string; readonly body: unknown }
  | { readonly kind: 'return'; readonly id: string; readonly goroutine: string; readonly ok: boolean }
  /** The tester copies the server's persister, or calls its Kill method. */
  | { readonly kind: 'copy' | 'kill' }
);

export type RawClusterLine =
  | RawLifeLine
  /** `ends` names the server's connection to each of its peers. */
  | { readonly kind: 'start'; readonly life: string; readonly node: number; readonly ends: readonly string[] }
  | { readonly kind: 'link'; readonly end: string; readonly up: boolean }
  /** The tester takes a server off the network. Its name ends with its number. */
  | { readonly kind: 'remove'; readonly server: string };

export type RawLine = { readonly micros: number } & (
  | RawClusterLine
  | { readonly kind: 'test'; readonly name: string }
  | { readonly kind: 'end'; readonly name: string; readonly failed: boolean }
  | { readonly kind: 'cleanup' }
  | { readonly kind: 'no-lock' }
);
