/** Finds in the tests' output what Go prints when a program dies: a panic, a fatal error or the test's timeout. */

export interface CrashReport {
  /** When it was printed. */
  readonly micros: number;
  readonly message: string;
  readonly isTimeout: boolean;
  /** The lines of the Raft package in the goroutine that failed, innermost first. */
  readonly stack: string[];
}

const MOST_FRAMES = 4;
const MOST_REPORTS = 1000;

/** `go test -json` wraps each line of output in an object. */
function unwrapped(line: string): string {
  if (!line.startsWith('{"')) return line;
  try {
    const { Output: output } = JSON.parse(line) as { readonly Output?: unknown };
    return typeof output === 'string' ? output.trimEnd() : line;
  } catch {
    return line;
  }
}

export class CrashReports {
  readonly #folder: string;
  readonly #reports: CrashReport[] = [];
  /** How many goroutines of the latest report have begun. The first is the one that failed. */
  #goroutines = Infinity;

  /** `folder` is the name of the Raft package's folder. */
  constructor(folder: string) {
    this.#folder = folder;
  }

  read(text: string, micros: number): void {
    const line = unwrapped(text);
    const message = /^(?:panic|fatal error): (.*?)(?: \[recovered[^\]]*\])?$/.exec(line)?.[1];
    if (message !== undefined && this.#reports.length < MOST_REPORTS) {
      this.#reports.push({ micros, message, isTimeout: message.startsWith('test timed out'), stack: [] });
      this.#goroutines = 0;
    } else if (/^goroutine \d+ .*\[/.test(line)) this.#goroutines++;
    else if (this.#goroutines === 1) {
      const [, folder, place] = /^\t(?:.*\/)?([^/]+)\/([^/]+\.go:\d+)/.exec(line) ?? [];
      const { stack } = this.#reports.at(-1)!;
      if (line.startsWith('created by ')) this.#goroutines++;
      else if (folder === this.#folder && stack.length < MOST_FRAMES) stack.push(place!);
    }
  }

  /** A report names no process, so one that died gets the first that was printed in this period. */
  take(from: number, until: number): CrashReport | undefined {
    const at = this.#reports.findIndex(({ micros }) => micros >= from && micros <= until);
    return at < 0 ? undefined : this.#reports.splice(at, 1)[0];
  }
}
