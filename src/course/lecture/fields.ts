/** What each field of a lecture and of its items needs beyond its schema: its form in a file, and whether students get it. */
import { isId } from '../../engine/spelling.ts';
import { idFrom } from '../lesson/ids/id.ts';
import { parsePlannedTime } from '../lesson/parser/planned-time.ts';
import type { Report } from '../lesson/problem.ts';
import { isFromLesson, type ItemKind, LAYOUTS, type Lecture, type LectureItem } from './lecture.ts';
import { questionBlocksIn } from './question-blocks.ts';
import { readRelease } from './releases.ts';

/** A value under a name, in a heading's braces or in the front matter. */
interface NamedValue<T> {
  readonly name: string;
  /** Reports an error at this line and column. */
  read(written: string, line: number, column: number, report: Report): T | undefined;
  /** Undefined to leave it out. Default: the value as it is. */
  write?(value: T): string | undefined;
}

interface Field<T> {
  /** Students get a `filtered` field only as far as the code in `students` rebuilds it. */
  readonly students: 'same' | 'filtered' | 'never';
  /** The format version that introduced this value, which is at most `FORMAT_VERSION`. Default: 1. */
  since?(value: T): number;
}

interface ItemAttribute<T> extends NamedValue<T> {
  /** A heading writes its attributes in this order. */
  readonly position: number;
  /** The items that may have it, and the message and hint for any other. Without an `error` it is ignored there. */
  readonly only?: {
    readonly isFor: (kind: ItemKind) => boolean;
    readonly error?: readonly [message: string, hint: string];
  };
}

interface ItemField<T> extends Field<T> {
  /** False if it has a syntax of its own, in `heading.ts`, or in `parse.ts` and `write.ts`. */
  readonly attribute: ItemAttribute<T> | false;
  /** What the item shows of its target depends on it, so the target is loaded again when it changes. */
  readonly affectsTarget?: true;
}

interface FrontMatterField<T> extends Field<T> {
  /** The parts of a value that `mayBeList` are joined with commas. */
  readonly key: NamedValue<T> & { readonly mayBeList?: true };
}

const duration = (name: string, hint: string): NamedValue<number> => ({
  name,
  read(written, line, column, report) {
    const ms = parsePlannedTime(written);
    if (ms === undefined) report(line, column, `"${written}" is not a duration`, hint);
    return ms === undefined ? undefined : Math.round(ms / 1000);
  },
  write: (seconds) => (seconds % 60 === 0 ? `${seconds / 60}m` : `${seconds}s`),
});

const passageEnd = (name: string, position: number): ItemField<string> => ({
  students: 'same',
  since: () => 4,
  affectsTarget: true,
  attribute: {
    name,
    position,
    only: {
      isFor: isFromLesson,
      error: ['only a step or a demonstration has stops', 'remove from= and to='],
    },
    // Anything that cannot be part of an id would break the heading when it is written again.
    read: (written) => written.toLowerCase().replace(/[^\w/-]/g, '-') || '-',
  },
});

const ITEM_FIELDS: { readonly [Name in keyof LectureItem]-?: ItemField<NonNullable<LectureItem[Name]>> } = {
  id: { students: 'same', attribute: false },
  kind: {
    students: 'same',
    since: (kind) => (kind === 'demo' ? 3 : kind === 'page' ? 2 : 1),
    affectsTarget: true,
    attribute: false,
  },
  target: { students: 'same', affectsTarget: true, attribute: false },
  title: { students: 'same', attribute: false },
  seconds: { students: 'same', attribute: { ...duration('time', 'write time=90s or time=2m'), position: 6 } },
  layout: {
    students: 'same',
    since: () => 2,
    attribute: {
      name: 'layout',
      position: 5,
      only: { isFor: (kind) => kind === 'slide', error: ['only a slide has a layout', 'remove layout='] },
      read(written, line, column, report) {
        const layout = LAYOUTS.find((name) => name === written.toLowerCase());
        if (!layout)
          report(line, column, `there is no layout "${written}"`, 'write layout=title or layout=image');
        return layout;
      },
    },
  },
  release: {
    students: 'same',
    affectsTarget: true,
    attribute: {
      name: 'release',
      position: 3,
      only: {
        isFor: isFromLesson,
        error: ['only a step or a demonstration has a release', 'remove release='],
      },
      read: readRelease,
    },
  },
  was: {
    students: 'same',
    attribute: {
      name: 'was',
      position: 4,
      only: { isFor: isFromLesson },
      read: (written) => written,
      write: (was) => was && `"${was}"`,
    },
  },
  from: passageEnd('from', 1),
  to: passageEnd('to', 2),
  reworded: { students: 'filtered', since: () => 4, affectsTarget: true, attribute: false },
  edited: { students: 'filtered', since: () => 5, affectsTarget: true, attribute: false },
  text: {
    students: 'filtered',
    since: (text) => (questionBlocksIn(text).length > 0 ? 2 : 1),
    attribute: false,
  },
  notes: { students: 'never', attribute: false },
};

/** The fields of a lecture that its front matter holds. */
export type LectureFrontMatter = Omit<Lecture, 'items' | 'definitions' | 'lessons'>;

const trimmedText = (name: string): NamedValue<string> => ({
  name,
  read: (written) => written,
  write: (text) => text.trim() || undefined,
});

const credit = (name: string): FrontMatterField<string> => ({
  students: 'never',
  key: { name, mayBeList: true, read: (written) => written || undefined },
});

const FRONT_MATTER_FIELDS: {
  readonly [Name in keyof LectureFrontMatter]-?: FrontMatterField<NonNullable<LectureFrontMatter[Name]>>;
} = {
  id: {
    students: 'same',
    key: {
      name: 'id',
      read(written, line, column, report) {
        if (!isId(written))
          report(line, column, `"${written}" is not a valid id`, 'use lowercase letters, digits and hyphens');
        return idFrom(written);
      },
    },
  },
  title: { students: 'same', key: trimmedText('title') },
  description: { students: 'same', key: trimmedText('description') },
  author: credit('author'),
  date: credit('date'),
  lang: {
    students: 'same',
    key: { name: 'lang', read: (written) => written, write: (lang) => (lang === 'en' ? undefined : lang) },
  },
  pageSeconds: { students: 'same', since: () => 4, key: duration('page-time', 'write page-time: 90s or 2m') },
};

export const itemFields = Object.entries(ITEM_FIELDS) as readonly [keyof LectureItem, ItemField<unknown>][];

export const frontMatterFields = Object.entries(FRONT_MATTER_FIELDS) as readonly [
  keyof LectureFrontMatter,
  FrontMatterField<unknown>,
][];

type Fields<T> = readonly (readonly [keyof T, Field<unknown>])[];

export const writtenValue = <T>(form: NamedValue<T>, value: T | undefined): string | undefined =>
  value === undefined ? undefined : form.write ? form.write(value) : String(value);

/** The fields that students get as they are. */
export const sharedFields = <T>(fields: Fields<T>, record: T): Partial<T> =>
  Object.fromEntries(
    fields.filter(([, { students }]) => students === 'same').map(([name]) => [name, record[name]]),
  ) as Partial<T>;

const versionOf = <T>(fields: Fields<T>, record: T): number =>
  Math.max(
    ...fields.map(([name, field]) => (record[name] === undefined ? 1 : (field.since?.(record[name]) ?? 1))),
  );

/** The format version that introduced what an item uses. */
export const itemVersionOf = (item: LectureItem): number => versionOf(itemFields, item);

/** The lowest format version that can hold a lecture. Earlier releases then open what they can show, and refuse the rest clearly. */
export const formatVersionOf = (lecture: Lecture): number =>
  Math.max(versionOf<LectureFrontMatter>(frontMatterFields, lecture), ...lecture.items.map(itemVersionOf));
