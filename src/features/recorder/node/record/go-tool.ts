/** Runs the user's `go` command. */
import { spawnSync, type SpawnSyncReturns } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { basename, delimiter, join } from '../../../../node/files/paths.ts';
import { InputError } from '../../../../node/command.ts';

/** The hooks need TryLock. */
const OLDEST_MINOR_VERSION = 18;

export interface GoTool {
  /** Whether the user's command is `go` itself, and not a script or make. */
  readonly direct: boolean;
  /** The user's GOFLAGS, from the environment or `go env -w`. */
  readonly flags: string;
  readonly run: (args: readonly string[], cwd: string, env?: NodeJS.ProcessEnv) => SpawnSyncReturns<string>;
}

export function findGo(program: string, variables: NodeJS.ProcessEnv): GoTool {
  const direct = /^go(1[.\d]+)?(\.exe)?$/.test(basename(program));
  const run: GoTool['run'] = (args, cwd, env) =>
    spawnSync(direct ? program : 'go', args, {
      cwd,
      env: { ...process.env, ...variables, PWD: cwd, ...env },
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

/**
 * Go matches an overlay against the path by which it was reached, so a script that enters the lab through a symbolic
 * link would get no hooks. Returns a PATH on which `go` first resolves its working folder.
 */
export function goInRealFolder(scratch: string, variables: NodeJS.ProcessEnv): NodeJS.ProcessEnv {
  if (process.platform === 'win32') return {};
  const [folder, path] = [join(scratch, 'bin'), variables.PATH ?? process.env.PATH ?? ''];
  mkdirSync(folder);
  // The script may have changed PATH, and then keeps the go that it has chosen.
  const script = `#!/bin/sh
cd -P . || exit
IFS=:
set -f
for folder in $PATH; do
  if [ -f "$folder/go" ] && [ -x "$folder/go" ] && ! [ "$folder/go" -ef "$0" ]; then exec "$folder/go" "$@"; fi
done
exit 127
`;
  writeFileSync(join(folder, 'go'), script, { mode: 0o755 });
  return { PATH: folder + delimiter + path };
}
