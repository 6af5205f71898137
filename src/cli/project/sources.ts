/** Finds the lessons and protocols in a folder. */
import { readFileSync, statSync } from 'node:fs';
import { basename, relative } from '../../node/files/paths.ts';
import { InputError } from '../../node/command.ts';
import { isExerciseFile } from '../../features/build/node/exercise-file.ts';
import { filesIn, isScript, projectRootOf } from '../../node/files/folders.ts';

/** A draft is a file or folder whose name starts with `_`. */
export const filesExceptDrafts = (folder: string): readonly string[] =>
  filesIn(folder).filter((file) => !/(^|\/)_/.test(relative(folder, file)));

export const isLessonFile = (file: string): boolean =>
  file.endsWith('.md') && !/(README|^readme|^CHANGELOG|^CONTRIBUTING|^LICENSE)\.md$/.test(basename(file));

/** A protocol or an exercise's file. This is decided from the text, so that unrelated scripts are never run. */
export function isProtocolFile(file: string): boolean {
  if (!isScript(file) || /\.(test|spec|d)\.\w+$/.test(file)) return false;
  if (isExerciseFile(file)) return true;
  const text = readFileSync(file, 'utf8');
  return /from\s*['"]parley['"]/.test(text) && /\bdefineProtocol\s*[(<]/.test(text);
}

export function requireFolder(path: string): void {
  const stats = statSync(path, { throwIfNoEntry: false });
  if (!stats) throw new InputError(`there is no folder ${path}; create one with: parley init ${path}`);
  if (!stats.isDirectory()) throw new InputError(`${path} is a file; name the folder that contains it`);
}

export function projectFilesAround(folder: string): readonly string[] {
  const root = projectRootOf(folder);
  return root === undefined ? [] : filesExceptDrafts(root);
}

export const protocolFilesAround = (folder: string): readonly string[] =>
  projectFilesAround(folder).filter(isProtocolFile);
