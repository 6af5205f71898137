/** A lecture as plain JSON. Its text stays Markdown, so that an error in one slide cannot damage the others. */
import * as v from 'valibot';
import { CURRENT_RELEASE } from '../lesson/course/version.ts';
import { digest } from '../lesson/ids/digest.ts';
import { idFrom } from '../lesson/ids/id.ts';

/** The highest value of `lecture:` in the front matter that can be read. */
export const FORMAT_VERSION = 5;

export const MAX_ITEMS = 500;

export const ITEM_KINDS = ['slide', 'page', 'demo', 'step', 'lab', 'practice'] as const;
export type ItemKind = (typeof ITEM_KINDS)[number];

/** Whether such an item plays a part of a lesson. */
export const isFromLesson = (kind: ItemKind): boolean => kind === 'step' || kind === 'demo';

/** `title` centers a slide's title and text. `image` puts its images beside its text. */
export const LAYOUTS = ['title', 'image'] as const;
export type SlideLayout = (typeof LAYOUTS)[number];

/** Whether the text of such an item may have questions. Lessons and problems bring their own. */
export const canAsk = (kind: ItemKind): boolean => !isFromLesson(kind) && kind !== 'practice';

const optionalText = v.optional(v.string());
const textByName = v.pipe(v.record(v.string(), v.string()), v.readonly());

/** `fields.ts` says of each field how a file writes it, and whether students get it. */
export const itemSchema = v.object({
  /** Unique within the lecture. Addresses and saved answers refer to it. */
  id: v.string(),
  kind: v.picklist(ITEM_KINDS),
  /** `deck/number`, a demonstration's id, `lesson/step`, a lab's address or `topic/number`; empty for a slide. */
  target: v.string(),
  /** For a step or a demonstration: the release of Parley in which it was chosen. Absent if that is not known. */
  release: optionalText,
  /** The items that accepted updates have replaced with this one, as `TARGET@RELEASE` with commas between them. */
  was: optionalText,
  /** The first and the last stop of a passage, as `STEP` or `STEP/STOP`. Default: those of the target. */
  from: optionalText,
  to: optionalText,
  /** The sentences of a passage that the lecturer has changed, as lines of `STEP/STOP: sentence`. */
  reworded: optionalText,
  /** The lecturer's version of the target's lesson or demonstration, in Markdown. Its questions keep the target's names. */
  edited: optionalText,
  /** Empty for the title of the target. */
  title: v.string(),
  /** The planned time. Default: that of the target. */
  seconds: v.optional(v.number()),
  layout: v.optional(v.picklist(LAYOUTS)),
  /** Markdown, with a `predict` block for each question. */
  text: v.string(),
  /** Private speaker notes. */
  notes: v.string(),
});
export type LectureItem = Readonly<v.InferOutput<typeof itemSchema>>;

export const lectureSchema = v.object({
  /** The name under which students' answers are saved. */
  id: v.string(),
  title: v.string(),
  description: v.string(),
  /** The front matter of other slide tools has these. They are kept, but not shown. */
  author: optionalText,
  date: optionalText,
  lang: v.string(),
  /** The planned time of a page that has none of its own. */
  pageSeconds: v.optional(v.number()),
  /** Merging the work of two tabs can exceed the limit of a file. */
  items: v.pipe(v.array(v.pipe(itemSchema, v.readonly())), v.maxLength(4 * MAX_ITEMS), v.readonly()),
  /** The addresses of `[label]: address` lines by lowercase label. Images are stored here as data URLs. */
  definitions: textByName,
  /** The Markdown of lessons that are not part of the course, as they were when they were added, by the id that items use. */
  lessons: textByName,
});
export type Lecture = Readonly<v.InferOutput<typeof lectureSchema>>;

/** The planned time of an item that has none of its own. */
export const DEFAULT_SECONDS: Readonly<Record<ItemKind, number>> = {
  slide: 60,
  page: 120,
  demo: 240,
  step: 60,
  lab: 180,
  practice: 300,
};

/** What each of the lecturer's questions adds to that time. */
export const SECONDS_PER_QUESTION = 60;

export const emptyLecture = (id: string): Lecture => ({
  id,
  title: 'Untitled lecture',
  description: '',
  lang: 'en',
  items: [],
  definitions: {},
  lessons: {},
});

/** An item that has no id yet. */
export const newItem = (kind: ItemKind, target = ''): LectureItem => ({
  id: '',
  kind,
  target,
  ...(isFromLesson(kind) && { release: CURRENT_RELEASE }),
  title: '',
  text: '',
  notes: '',
});

/** `base`, with a number appended if it is taken. */
export function freeId(base: string, taken: ReadonlySet<string>): string {
  let id = base;
  for (let n = 2; taken.has(id); n++) id = `${base}-${n}`;
  return id;
}

/** The id of an item whose heading has none. */
export const derivedId = ({ kind, target, title }: Omit<LectureItem, 'id'>): string =>
  kind === 'page'
    ? `page-${/\/(\d+)$/.exec(target)?.[1] ?? 1}`
    : idFrom(isFromLesson(kind) || kind === 'practice' ? target : title) || kind;

/** The id of a lecture whose file states none. */
export const idOfTitle = (title: string): string => idFrom(title) || `lecture-${digest(title, 6)}`;

/** The ids of the lessons that a lecture takes steps from. */
export const lessonsUsedBy = ({ items }: Pick<Lecture, 'items'>): readonly string[] => [
  ...new Set(items.filter(({ kind }) => kind === 'step').map(({ target }) => target.split('/')[0]!)),
];
