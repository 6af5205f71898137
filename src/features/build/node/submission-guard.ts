/** Protocols run with the user's permissions, so `parley check` must not mistake a submission for one. */
import { statSync } from 'node:fs';
import { UsageError } from '../../../node/command.ts';
import { declaredBy, isExercise, isExerciseFile } from './exercise-file.ts';
import { projectRootOf } from '../../../node/files/folders.ts';

/**
 * Throws if the scripts that were found from the paths seem to be submissions. A protocol may lie beside an exercise's
 * file only in one project, which encloses all the paths and has one file for each exercise.
 */
export function refuseSubmissions(paths: readonly string[], scripts: readonly string[]): void {
  const declared = scripts.map(declaredBy).filter(isExercise);
  if (declared.length === 0) return;
  const repeated = declared.find((id, i) => declared.indexOf(id) < i);
  const programs = scripts.filter((file) => !isExerciseFile(file));
  const roots = new Set([...paths, ...programs].map(projectRootOf));
  const isProject = roots.size === 1 && !roots.has(undefined) && repeated === undefined;
  const hasFolder = paths.some((path) => statSync(path, { throwIfNoEntry: false })?.isDirectory());
  if (programs.length > 0 ? isProject : repeated === undefined || !hasFolder) return;
  throw new UsageError(
    `nothing was run, because these look like submissions; to test them, add --exercise ${repeated ?? declared[0]}\nIf they are your own files, check them one at a time, or keep one file per exercise in a folder with a parley.json.`,
  );
}
