/** Finds the packages of the lab that a command tests. */
import { existsSync, readdirSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { basename, join, resolve } from '../../../../node/files/paths.ts';
import { InputError } from '../../../../node/command.ts';

export interface GoLab {
  readonly raft: string;
  readonly rpc: string;
  /** Since 2025, the persister is in a package of its own. */
  readonly tester: string | undefined;
  /** Since 2026, each server is a process that runs this file. */
  readonly serverProgram: string | undefined;
}

const USUAL_PLACES = ['.', 'raft1', 'raft', 'src/raft1', 'src/raft', '../raft1', '../raft'];

const isFolder = (path: string): boolean => existsSync(path) && statSync(path).isDirectory();

const ifPresent = (path: string): string | undefined => (existsSync(path) ? path : undefined);

const isRaftPackage = (folder: string): boolean =>
  isFolder(folder) &&
  isFolder(join(folder, '../labrpc')) &&
  readdirSync(folder)
    .filter((name) => /^[^._].*\.go$/.test(name))
    .some((name) => /^(func Make\(|package raft\b)/m.test(readFileSync(join(folder, name), 'utf8')));

/** Looks in `chosen`, or else in the folders that the command names and then in the current one. */
export function findLab(command: readonly string[], chosen: string | undefined): GoLab {
  const named = command.slice(1).map((word) => word.replace(/\/\.\.\.$/, ''));
  const raft = (chosen === undefined ? [...named, '.'] : [chosen])
    .filter(isFolder)
    .flatMap((start) => USUAL_PLACES.map((place) => join(realpathSync(start), place)))
    .find(isRaftPackage);
  if (raft === undefined)
    throw new InputError(
      `found no Raft lab in ${resolve(chosen ?? '.')}
The recorder knows the layouts of MIT's Go lab: a folder raft or raft1, with a folder labrpc beside it.
Run the command in that folder, or name it with --raft FOLDER.
Any other Raft can write its own recording: see docs/reference/recording-format.md.`,
    );
  return {
    raft,
    rpc: join(raft, '../labrpc'),
    tester: ifPresent(join(raft, '../tester1')),
    serverProgram: ifPresent(join(raft, `../main/${basename(raft)}d.go`)),
  };
}
