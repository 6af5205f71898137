/** Starting points for a new lesson: templates and the bundled lessons. */
import { course } from 'virtual:course';
import { titleIn } from '../../course/lesson/files/title.ts';
import type { LessonCard } from '../../course/lesson/course/catalog.ts';
import { lessonsOf } from '../../course/lesson/course/order.ts';
import { loadProject } from '../../app/project/project.ts';

const gallery = import.meta.glob<string>('./gallery/*.md', { query: '?raw', import: 'default' });
const bundled = import.meta.glob<string>(
  // Translations are not whole lessons.
  ['/lessons/*/*.md', '!/lessons/*/*.??.md'],
  { query: '?raw', import: 'default' },
);

/** A lesson template. */
export interface StartingPoint {
  readonly name: string;
  readonly title: string;
  /** What the lesson is about: its first objective, or else its first sentence. */
  readonly says: string;
  readonly protocol: string;
  readonly markdown: string;
}

/** The order in which they are offered: the empty one last. */
const order = ['election', 'log-repair', 'paxos', 'generals', 'by-hand', 'empty'];

/** Loads all templates. */
export async function startingPoints(): Promise<readonly StartingPoint[]> {
  const all = await Promise.all(
    Object.entries(gallery).map(async ([path, load]): Promise<StartingPoint> => {
      const markdown = await load();
      return {
        name: /([^/]+)\.md$/.exec(path)?.[1] ?? path,
        title: titleIn(markdown) ?? '',
        says: /^objectives:\s*\n\s*-\s*(.+)$/m.exec(markdown)?.[1] ?? /^[A-Z].*$/m.exec(markdown)?.[0] ?? '',
        protocol: /^protocol:\s*(\S+)/m.exec(markdown)?.[1] ?? 'raft',
        markdown,
      };
    }),
  );
  return all.sort((a, b) => order.indexOf(a.name) - order.indexOf(b.name));
}

/** The bundled lessons, by topic. */
export const bundledLessons = (): readonly LessonCard[] => lessonsOf(course);

/** Loads the source of a bundled lesson. */
export async function sourceOf({ id, topic }: Pick<LessonCard, 'id' | 'topic'>): Promise<string | undefined> {
  for (const [path, load] of Object.entries(bundled)) {
    if (!path.includes(`/${topic}/`)) continue;
    const markdown = await load();
    if (new RegExp(`^id:\\s*${id}\\s*$`, 'm').test(markdown.slice(0, 2000))) return markdown;
  }
  const added = (await loadProject())?.lessons.find((lesson) => lesson.id === id);
  return (await added?.source())?.markdown;
}
