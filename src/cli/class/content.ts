/** Loads the folder and the lecture that `parley class` is given. */
import { statSync } from 'node:fs';
import { outlineOf } from '../../stored/editions/step-outline.ts';
import { type Arguments, InputError, onlyPositional } from '../../node/command.ts';
import { builtInLessons, type Files, prebuiltSite } from '../package-files.ts';
import { compileInWorker } from '../project/compile-in-worker.ts';
import type { Project } from '../project/project.ts';
import { requireFolder } from '../project/sources.ts';
import { siteWith } from '../site/assemble.ts';
import type { OpenedLecture } from './open-lecture.ts';

interface ClassContent {
  readonly site: Files;
  readonly lecture: OpenedLecture | undefined;
}

/** A path that does not exist is judged by its ending, to word the error. */
const isFile = (path: string): boolean =>
  statSync(path, { throwIfNoEntry: false })?.isFile() ?? /\.[a-z]+$/i.test(path);

async function projectIn(folder: string): Promise<Project> {
  requireFolder(folder);
  const project = await compileInWorker(folder, 'students');
  if (project.errors.length > 0) throw new InputError(project.errors.map(({ text }) => text).join('\n'));
  return project;
}

async function lectureIn(file: string, project: Project | undefined): Promise<OpenedLecture> {
  // The project was compiled in another thread, and the lecture may show its protocols in the lab.
  for (const source of new Set(project?.protocols.map((protocol) => protocol.file)))
    await (await import('../project/load-protocols.ts')).loadProtocols(source);
  const added = (project?.lessons ?? []).map(({ id, lesson }) => [id, () => outlineOf(lesson)] as const);
  const { openLecture } = await import('./open-lecture.ts');
  return openLecture(file, new Map([...builtInLessons(), ...added]));
}

/** Prints their warnings. */
export async function classContent({ positionals }: Arguments): Promise<ClassContent> {
  const folder = onlyPositional({ positionals: positionals.filter((path) => !isFile(path)) }, 'folder');
  const file = onlyPositional({ positionals: positionals.filter(isFile) }, 'lecture');
  const project = folder === undefined ? undefined : await projectIn(folder);
  const lecture = file === undefined ? undefined : await lectureIn(file, project);
  for (const warning of new Set([...(project?.warnings ?? []), ...(lecture?.warnings ?? [])]))
    console.error(`warning: ${warning}`);
  return { site: project ? siteWith(prebuiltSite(), project) : prebuiltSite(), lecture };
}
