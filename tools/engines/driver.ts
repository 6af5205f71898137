/** What the scenarios need from a browser. `firefox.ts` and `webkit.ts` provide it, each over its own protocol. */
import { accessSync, constants } from 'node:fs';
import { delimiter, join } from '../../src/node/files/paths.ts';

export interface Size {
  readonly width: number;
  readonly height: number;
}

/** A sequence of key or pointer actions. Classic WebDriver and WebDriver BiDi write it in the same way. */
export interface InputSource {
  readonly type: 'key' | 'pointer';
  readonly id: string;
  readonly actions: readonly object[];
}

export interface BrowserWindow {
  readonly navigate: (url: string) => Promise<unknown>;
  /** Evaluates an expression whose value is a string, or a promise of one. */
  readonly evaluate: (expression: string) => Promise<string>;
  readonly perform: (input: InputSource) => Promise<unknown>;
  readonly chooseFile: (selector: string, path: string) => Promise<unknown>;
  /** A PNG in Base64. */
  readonly screenshot: () => Promise<string>;
  /** Sets the size of the viewport. */
  readonly resize: (size: Size) => Promise<unknown>;
}

export interface Browser {
  readonly version: string;
  readonly open: () => Promise<BrowserWindow>;
}

/** Registers a task that ends something that was started. The tasks run in reverse order. */
export type Defer = (task: () => unknown) => void;

export interface Engine {
  /** What to tell someone who lacks the programs. */
  readonly missing: string;
  readonly isInstalled: () => boolean;
  /** `home` is an empty folder for its profile. */
  readonly launch: (home: string, defer: Defer) => Promise<Browser>;
}

/** The timeout per operation, generous for busy machines. */
export const TIMEOUT_MS = 120_000;

/** The program that the user chose, or else the first of these names on the PATH. */
export function findProgram(chosen: string | undefined, ...names: readonly string[]): string | undefined {
  const folders = (process.env.PATH ?? '').split(delimiter);
  const paths = chosen ? [chosen] : names.flatMap((name) => folders.map((folder) => join(folder, name)));
  return paths.find((path) => {
    try {
      accessSync(path, constants.X_OK);
      return true;
    } catch {
      return false;
    }
  });
}

export function inTime<T>(promise: Promise<T>, what: string, ms = TIMEOUT_MS): Promise<T> {
  let timer: NodeJS.Timeout;
  const late = new Promise<never>((_, reject) => {
    timer = setTimeout(() => reject(new Error(`${what}: timed out after ${ms / 1000} s`)), ms);
  });
  return Promise.race([promise, late]).finally(() => clearTimeout(timer));
}

/** Repeats a probe until its result is truthy. */
export async function poll<T>(probe: () => Promise<T>, what: string): Promise<NonNullable<T>> {
  for (const end = performance.now() + TIMEOUT_MS; performance.now() < end;) {
    const value = await probe();
    if (value) return value;
    await new Promise((done) => setTimeout(done, 100));
  }
  throw new Error(`timed out after ${TIMEOUT_MS / 1000} s: ${what}`);
}
