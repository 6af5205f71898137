/** A user's compiled lessons and protocols, as plain data. */
import type { Lesson } from '../../course/lesson/lesson.ts';
import type { DeckFile } from '../deck-file.ts';

interface Entry {
  readonly file: string;
  readonly id: string;
}

type CompiledProtocol = Entry & {
  readonly title: string;
  readonly scenario: string;
  readonly inputs: readonly string[];
} & (
    | { readonly code: string; readonly exportName: string }
    | { readonly exercise: string; readonly source: string }
  );

/** Only the author's own server has private notes, and what lectures leave out. */
export type SiteAudience = 'author' | 'students';

export interface Project {
  readonly audience: SiteAudience;
  readonly title: string;
  readonly description: string;
  /** Whether the exercises offer their reference solutions. */
  readonly referenceSolutions: boolean;
  /** Whether students get the speaker notes on the second screen of a PDF. */
  readonly pdfNotes: boolean;
  /** Whether they get the lessons as they are written, with speaker notes and comments. */
  readonly lessonNotes: boolean;
  readonly protocols: CompiledProtocol[];
  readonly lessons: (Entry & { readonly lesson: Lesson; readonly markdown: string })[];
  readonly lectures: (Entry & {
    readonly markdown: string;
    readonly decks: readonly Pick<DeckFile, 'name' | 'bytes'>[];
  })[];
  /** An error without a file stopped the whole compilation. */
  readonly errors: { readonly file?: string; readonly text: string; readonly exitCode: number }[];
  readonly warnings: string[];
}

export const emptyProject = (audience: SiteAudience = 'students'): Project => ({
  audience,
  title: 'Added lessons',
  description: '',
  referenceSolutions: true,
  pdfNotes: false,
  lessonNotes: false,
  protocols: [],
  lessons: [],
  lectures: [],
  errors: [],
  warnings: [],
});

/** Keeps the last working version of each broken file, so that a typo does not close the page being worked on. */
export function withLastWorking(next: Project, previous: Project): Project {
  const broken = new Set(next.errors.map(({ file }) => file));
  if (broken.has(undefined)) return { ...previous, errors: next.errors, warnings: [] };
  const merge = <E extends Entry>(current: readonly E[], old: readonly E[]): E[] => {
    const merged = [...current];
    old.forEach((entry, index) => {
      if (broken.has(entry.file) && !merged.some(({ id }) => id === entry.id)) merged.splice(index, 0, entry);
    });
    return merged;
  };
  return {
    ...next,
    protocols: merge(next.protocols, previous.protocols),
    lessons: merge(next.lessons, previous.lessons),
    lectures: merge(next.lectures, previous.lectures),
  };
}

/** Prints each lesson and protocol with its address below `base`, and then the warnings and errors. */
export function printProject(
  { protocols, lessons, lectures, warnings, errors, referenceSolutions }: Project,
  base = '',
): void {
  for (const { file, id, scenario } of protocols) console.log(`${file}  ${base}#/lab/${id}/${scenario}`);
  for (const { file, id } of lessons) console.log(`${file}  ${base}#/lesson/${id}`);
  for (const { file, id } of lectures) console.log(`${file}  ${base}#/lectures/${id}`);
  if (!referenceSolutions) console.log('the exercises offer no reference solutions');
  else if (protocols.length + lectures.length + lessons.length + errors.length === 0)
    console.error(
      'warning: the folder has no lessons (.md) and no protocols (.ts or .js files that call defineProtocol)',
    );
  for (const warning of warnings) console.error(`warning: ${warning}`);
  for (const { text } of errors) console.error(text);
}
