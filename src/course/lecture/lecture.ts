/** A lecture as plain JSON. Its text stays Markdown, so that an error in one slide cannot damage the others. */
import { CURRENT_RELEASE } from '../lesson/course/version.ts';
import { digest } from '../lesson/ids/digest.ts';
import { idFrom } from '../lesson/ids/id.ts';
import { questionBlocksIn } from './question-blocks.ts';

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

export interface LectureItem {
  /** Unique within the lecture. Addresses and saved answers refer to it. */
  readonly id: string;
  readonly kind: ItemKind;
  /** `deck/number`, a demonstration's id, `lesson/step`, a lab's address or `topic/number`; empty for a slide. */
  readonly target: string;
  /** For a step or a demonstration: the release of Parley in which it was chosen. Absent if that is not known. */
  readonly release?: string | undefined;
  /** The items that accepted updates have replaced with this one, as `TARGET@RELEASE` with commas between them. */
  readonly was?: string | undefined;
  /** The first and the last stop of a passage, as `STEP` or `STEP/STOP`. Default: those of the target. */
  readonly from?: string | undefined;
  readonly to?: string | undefined;
  /** The sentences of a passage that the lecturer has changed, as lines of `STEP/STOP: sentence`. */
  readonly reworded?: string | undefined;
  /** The lecturer's version of the target's lesson or demonstration, in Markdown. Its questions keep the target's names. */
  readonly edited?: string | undefined;
  /** Empty for the title of the target. */
  readonly title: string;
  /** The planned time. Default: that of the target. */
  readonly seconds?: number | undefined;
  readonly layout?: SlideLayout | undefined;
  /** Markdown, with a `predict` block for each question. */
  readonly text: string;
  /** Private speaker notes. */
  readonly notes: string;
}

export interface Lecture {
  /** The name under which students' answers are saved. */
  readonly id: string;
  readonly title: string;
  readonly description: string;
  /** The front matter of other slide tools has these. They are kept, but not shown. */
  readonly author?: string | undefined;
  readonly date?: string | undefined;
  readonly lang: string;
  /** The planned time of a page that has none of its own. */
  readonly pageSeconds?: number | undefined;
  readonly items: readonly LectureItem[];
  /** The addresses of `[label]: address` lines by lowercase label. Images are stored here as data URLs. */
  readonly definitions: Readonly<Record<string, string>>;
  /** The Markdown of lessons that are not part of the course, as they were when they were added, by the id that items use. */
  readonly lessons: Readonly<Record<string, string>>;
}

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

/** The format version that introduced what an item uses. */
export function itemVersionOf({ kind, layout, text, from, to, reworded, edited }: LectureItem): number {
  if (edited !== undefined) return 5;
  if ((from ?? to ?? reworded) !== undefined) return 4;
  if (kind === 'demo') return 3;
  return kind === 'page' || layout !== undefined || questionBlocksIn(text).length > 0 ? 2 : 1;
}

/** The lowest format version that can hold a lecture. Earlier releases then open what they can show, and refuse the rest clearly. */
export const formatVersionOf = ({ items, pageSeconds }: Lecture): number =>
  Math.max(pageSeconds === undefined ? 1 : 4, ...items.map(itemVersionOf));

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
