/** Builds what students get of a lecture. Files, links, pages, assignments and a project's site all come from here. */
import { messageOf } from '../../../engine/words.ts';
import { budgets } from '../../lesson/budgets.ts';
import { passageStopsOf } from '../../lesson/passage-stops.ts';
import { type LectureFrontMatter, frontMatterFields, sharedFields } from '../fields.ts';
import { emptyLecture, isFromLesson, type Lecture, type LectureItem } from '../lecture.ts';
import { rangeOf } from '../passage.ts';
import { findEditedStep, findStep } from '../targets.ts';
import { writeLecture } from '../write.ts';
import { type DeckAccess, type OpenedDeck, studentsDecks } from './students-decks.ts';
import { studentsItem } from './students-item.ts';
import { type ReadLesson, writeStudentsLesson } from './students-lesson.ts';

export interface CopyAccess {
  /** Reads a lesson that the lecture contains. Rejects with its first error. */
  readonly read: (markdown: string) => Promise<ReadLesson>;
  /** The stops that an item shows of a lesson that the lecture does not contain, if they can be found. */
  readonly placesOf: (item: LectureItem) => Promise<readonly string[] | undefined>;
  /** Without it, the copy has no decks. */
  readonly decks?: DeckAccess;
}

export interface StudentsCopy {
  readonly text: string;
  readonly decks: readonly OpenedDeck[];
}

interface OwnPassage {
  readonly read: ReadLesson;
  /** Its stops, and the step that its target names. */
  readonly places: readonly string[];
  readonly seconds: number;
}

const lessonIdOf = ({ target }: LectureItem): string => target.split('/')[0]!;

async function ownPassage(item: LectureItem, read: ReadLesson): Promise<OwnPassage> {
  const { lesson } = read;
  const library = { ids: [lessonIdOf(item)], load: () => Promise.resolve(lesson) };
  const index =
    item.kind === 'demo'
      ? -1
      : item.edited === undefined
        ? (await findStep(item.target, library)).index
        : findEditedStep(item, lesson.steps);
  const [stops, step, planned] = [passageStopsOf(lesson), lesson.steps[index]?.id, budgets(lesson)];
  const [first, last] = rangeOf(stops, item, step).range;
  const shown = stops.slice(first, last + 1);
  return {
    read,
    places: [...shown.map(({ place }) => place), ...(step === undefined ? [] : [step])],
    seconds: Math.round(shown.reduce((sum, one) => sum + planned[one.step]! * one.share, 0)),
  };
}

/** Rejects with a message for the lecturer. */
export async function studentsCopy(lecture: Lecture, access: CopyAccess): Promise<StudentsCopy> {
  const reads = new Map<string, Promise<ReadLesson>>();
  const used = new Map<string, readonly OwnPassage[]>();

  async function itemCopy(item: LectureItem): Promise<LectureItem> {
    const id = lessonIdOf(item);
    const markdown =
      item.edited ??
      (item.kind === 'step' && Object.hasOwn(lecture.lessons, id) ? lecture.lessons[id] : undefined);
    if (markdown === undefined) {
      const isReworded = isFromLesson(item.kind) && item.reworded !== undefined;
      return studentsItem(item, lecture, isReworded ? await access.placesOf(item) : undefined);
    }
    if (!reads.has(markdown)) reads.set(markdown, access.read(markdown));
    const passage = await ownPassage(item, await reads.get(markdown)!);
    // The planned time of a stop depends on the text around it.
    const copy = { ...studentsItem(item, lecture, passage.places), seconds: item.seconds ?? passage.seconds };
    if (item.edited !== undefined)
      return { ...copy, edited: writeStudentsLesson(passage.read, new Set(passage.places)) };
    used.set(id, [...(used.get(id) ?? []), passage]);
    return copy;
  }

  const copies: LectureItem[] = [];
  for (const [i, item] of lecture.items.entries())
    copies.push(
      await itemCopy(item).catch((cause: unknown) => {
        throw new Error(`Fix or remove item ${i + 1} first: ${messageOf(cause)}.`, { cause });
      }),
    );
  const { items, decks } = access.decks
    ? await studentsDecks(copies, access.decks)
    : { items: copies, decks: [] };
  const lessons = Object.fromEntries(
    [...used].map(([id, passages]) => [
      id,
      writeStudentsLesson(passages[0]!.read, new Set(passages.flatMap(({ places }) => places))),
    ]),
  );
  const frontMatter = {
    ...emptyLecture(''),
    ...sharedFields<LectureFrontMatter>(frontMatterFields, lecture),
  };
  // Only the images that the items use are written.
  return { text: writeLecture({ ...frontMatter, definitions: lecture.definitions, items, lessons }), decks };
}
