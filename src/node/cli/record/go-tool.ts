/** Runs the user's `go` command. */
import { spawnSync, type SpawnSyncReturns } from 'node:child_process';
import { basename } from 'node:path';
import { InputError } from '../command.ts';

/** The hooks need TryLock. */
const OLDEST_MINOR_VERSION = 18;

export interface GoTool {
  /** Whether the user's command is `go` itself, and not a script or make. */
  readonly direct: boolean;
  /** The user's GOFLAGS, from the environment or `go env -w`. */
  readonly flags: string;
  readonly run: (args: readonly string[], cwd: string, env?: NodeJS.ProcessEnv) => SpawnSyncReturns<string>;
}

export function findGo(program: string): GoTool {
  const direct = /^go(1[.\d]+)?(\.exe)?$/.test(basename(program));
  const run: GoTool['run'] = (args, cwd, env) =>
    spawnSync(direct ? program : 'go', args, {
      cwd,
      env: { ...process.env, PWD: cwd, ...env },
      encoding: 'utf8',
      maxBuffer: Infinity,
    });
  const { error, status, stdout, stderr } = run(['env', 'GOVERSION', 'GOFLAGS'], process.cwd());
  const remedy = `Install Go 1.${OLDEST_MINOR_VERSION} or later from https://go.dev/dl/, and check that "go version" works in this terminal.`;
  if (error) throw new InputError(`found no go command\n${remedy}`);
  if (status !== 0) throw new InputError(`"go env" failed, so repair your Go setup first:\n${stderr.trim()}`);
  const [version = '', flags = ''] = stdout.split(/\r?\n/);
  if (Number(/go1\.(\d+)/.exec(version)?.[1] ?? 0) < OLDEST_MINOR_VERSION)
    throw new InputError(`${version || 'this Go'} is too old for the recorder\n${remedy}`);
  return { direct, flags, run };
}
