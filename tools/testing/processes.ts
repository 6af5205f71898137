/** Starts servers on the loopback interface for tests and benchmarks. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { listen } from '../../src/cli/site/server.ts';

export interface ServerProcess {
  readonly pid: number;
  /** What it printed until it was ready. */
  readonly output: string;
  /** Kills it without a chance to clean up. */
  readonly kill: () => Promise<unknown>;
}

export async function startProcess(
  command: string,
  args: readonly string[],
  ready: RegExp,
  env: Readonly<Record<string, string>> = {},
): Promise<ServerProcess> {
  const child = spawn(command, args, { env: { ...process.env, ...env } });
  const exited = once(child, 'close');
  const kill = (): void => void child.kill('SIGKILL');
  process.once('exit', kill);
  const output = await new Promise<string>((resolve, reject) => {
    let text = '';
    for (const stream of [child.stdout, child.stderr])
      stream.on('data', (data) => ready.test((text += String(data))) && resolve(text));
    exited
      .then(() => reject(new Error(`${command} exited: ${text}`)), reject)
      .finally(() => process.off('exit', kill));
  });
  return {
    pid: child.pid!,
    output,
    kill: () => {
      kill();
      return exited;
    },
  };
}

/** A port below the ephemeral range, so that no outgoing connection takes it while its server restarts. */
export async function unusedPort(): Promise<number> {
  const probe = await listen(12_000 + Math.floor(Math.random() * 18_000), '127.0.0.1', () => undefined).catch(
    () => undefined,
  );
  if (!probe) return unusedPort();
  await once(probe.server.close(), 'close');
  return probe.port;
}

export interface ClassProcess extends ServerProcess {
  /** The one that it printed. Empty with `--secret-file`. */
  readonly password: string;
  /** The address that it printed for the lecturer, on the loopback interface. */
  readonly lecturerAddress: string;
}

/** Runs the built `parley class`. */
export async function startClass(port: number, ...options: readonly string[]): Promise<ClassProcess> {
  const server = await startProcess(
    process.execPath,
    ['lib/parley.js', 'class', '--host', '127.0.0.1', '--port', String(port), ...options],
    /Ctrl\+C/,
  );
  const printed = (pattern: RegExp): string => pattern.exec(server.output)?.[1] ?? '';
  return {
    ...server,
    password: printed(/password: (\S+)/),
    lecturerAddress: `http://127.0.0.1:${port}/${printed(/Lecturer: \S+(#\S+)/)}`,
  };
}

/** For `--url`, because a loopback address gets a warning instead of a QR code. It is shown, and never contacted. */
export const SHOWN_URL = 'http://laptop.example:4290/';
