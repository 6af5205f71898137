/** Loads the index that was made at build time, and adds the lessons and protocols of the user's project. */
import { protocols } from '../../protocols/index.ts';
import { loadProject } from '../../app/project/project.ts';
import { addDocuments, restoreIndex, type SearchIndex } from './search-index.ts';

async function addProject(index: SearchIndex): Promise<void> {
  const project = await loadProject();
  if (!project) return;
  const { lessonDocuments, protocolDocuments } = await import('./documents.ts');
  const lessons = await Promise.all(project.lessons.map(({ load }) => load()));
  addDocuments(index, lessonDocuments(lessons.map(({ lesson }) => [lesson, project.topic.title])));
  for (const { id } of project.protocols) addDocuments(index, protocolDocuments(await protocols[id]!.load()));
}

/** Rejects if the index cannot be fetched. A project that fails to load leaves the built-in course searchable. */
export async function freshIndex(): Promise<SearchIndex> {
  const index = restoreIndex((await import('virtual:search-index')).savedIndex);
  await addProject(index).catch(reportError);
  return index;
}

let loaded: SearchIndex | undefined;

/** The index that all pages share. */
export const loadIndex = async (): Promise<SearchIndex> => (loaded ??= await freshIndex());
