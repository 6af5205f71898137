/** Runs the user's command, and outlives the signals that stop it. */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import type { Readable, Writable } from 'node:stream';
import { setTimeout } from 'node:timers/promises';
import { InputError } from '../../../../node/command.ts';

const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP', 'SIGQUIT'] as const;

/** npx repeats a Ctrl+C, so the second signal does not yet mean that the first was ignored. */
const SIGNALS_BEFORE_KILL = 2;

const HAS_PROCESS_GROUPS = process.platform !== 'win32';

/** A process that ignores the signal may keep the output open. */
const LAST_OUTPUT_MS = 2000;

function copy(from: Readable, to: Writable, onLine: (line: string) => void): Promise<unknown> {
  // The tests go on if nobody reads their output any more, as after `| head`.
  to.on('error', () => from.resume());
  from.pipe(to, { end: false });
  return once(createInterface(from).on('line', onLine), 'close');
}

export class TestProcess {
  readonly signals: NodeJS.Signals[] = [];
  #child: ChildProcess | undefined;

  readonly #forward = (signal: NodeJS.Signals): void => {
    this.signals.push(signal);
    this.#signal(this.signals.length > SIGNALS_BEFORE_KILL ? 'SIGKILL' : signal);
  };

  /** Resolves to whether the command succeeded. Signals are caught from now until `release`. `onLine` sees its output. */
  async run(
    [program = '', ...args]: readonly string[],
    env: NodeJS.ProcessEnv,
    onLine: (line: string) => void,
  ): Promise<boolean> {
    for (const signal of SIGNALS) process.on(signal, this.#forward);
    // In a group of its own, a signal reaches make, go, the test and its servers alike.
    this.#child = spawn(program, args, {
      stdio: ['inherit', 'pipe', 'pipe'],
      env: { ...process.env, ...env },
      detached: HAS_PROCESS_GROUPS,
    });
    const { stdout, stderr } = this.#child;
    const copied = Promise.all([
      copy(stdout!, process.stdout, onLine),
      copy(stderr!, process.stderr, onLine),
    ]);
    try {
      return (await once(this.#child, 'exit'))[0] === 0;
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      throw new InputError(
        `could not start "${program}" (${code}); check that it runs without parley record`,
      );
    } finally {
      // Servers outlive a test that panics, and would go on writing.
      this.#signal('SIGTERM');
      this.#child = undefined;
      await Promise.race([copied, setTimeout(LAST_OUTPUT_MS, undefined, { ref: false })]);
      for (const stream of [stdout, stderr]) stream!.destroy();
    }
  }

  release(): void {
    for (const signal of SIGNALS) process.off(signal, this.#forward);
  }

  #signal(signal: NodeJS.Signals): void {
    const pid = this.#child?.pid;
    if (pid === undefined) return;
    try {
      if (HAS_PROCESS_GROUPS) process.kill(-pid, signal);
      else this.#child?.kill();
    } catch {
      // All of its processes have ended.
    }
  }
}
