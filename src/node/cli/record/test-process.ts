/** Runs the user's command, and outlives the signals that stop it. */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { InputError } from '../command.ts';

const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP', 'SIGQUIT'] as const;

/** npx repeats a Ctrl+C, so the second signal does not yet mean that the first was ignored. */
const SIGNALS_BEFORE_KILL = 2;

const HAS_PROCESS_GROUPS = process.platform !== 'win32';

export class TestProcess {
  readonly signals: NodeJS.Signals[] = [];
  #child: ChildProcess | undefined;

  readonly #forward = (signal: NodeJS.Signals): void => {
    this.signals.push(signal);
    this.#signal(this.signals.length > SIGNALS_BEFORE_KILL ? 'SIGKILL' : signal);
  };

  /** Resolves to whether the command succeeded. Signals are caught from now until `release`. */
  async run([program = '', ...args]: readonly string[], env: NodeJS.ProcessEnv): Promise<boolean> {
    for (const signal of SIGNALS) process.on(signal, this.#forward);
    // In a group of its own, a signal reaches make, go, the test and its servers alike.
    this.#child = spawn(program, args, {
      stdio: 'inherit',
      env: { ...process.env, ...env },
      detached: HAS_PROCESS_GROUPS,
    });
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
