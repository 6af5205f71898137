/** Finds the lesson or demonstration that an item is taken from, and the item's stops in it. */
import { withErrata } from '../../../../stored/editions/errata.ts';
import type { Lecture, LectureItem } from '../../../../course/lecture/lecture.ts';
import { type FoundRange, rangeOf } from '../../../../course/lecture/passage.ts';
import { type PassageStop, passageStopsOf } from '../../../../course/lesson/passage-stops.ts';
import { findEditedStep, findStep } from '../../../../course/lecture/targets.ts';
import { budgets } from '../../../../course/lesson/budgets.ts';
import type { Demo } from '../../../../course/lesson/course/demo.ts';
import { editionIn } from '../../../../course/lesson/ids/id.ts';
import { type Lesson, stepCalled } from '../../../../course/lesson/lesson.ts';
import { findDemo } from './demo-library.ts';
import { checkedLesson, libraryOf } from './lesson-library.ts';
import { currentPlace } from '../../../../stored/editions/released-steps.ts';
import { editionOfItem, originOf } from '../../../../stored/lectures/item-edition.ts';

export interface LoadedPassage extends FoundRange {
  /** The whole source, without the item's reworded sentences. */
  readonly lesson: Lesson;
  readonly demo?: Demo;
  readonly stops: readonly PassageStop[];
}

type Source = Pick<LoadedPassage, 'lesson' | 'demo'> & { readonly index?: number };

/** A false statement of an earlier edition keeps its correction until the lecturer rewrites it. */
async function editedLesson(origin: string, markdown: string): Promise<Lesson> {
  const [lesson, release] = [await checkedLesson(origin, markdown), editionIn(origin)];
  if (release === undefined) return lesson;
  const { releasedCourse } = await import('../../../../stored/editions/editions.ts');
  return withErrata(lesson, (await releasedCourse(release)).errata);
}

async function sourceOf(item: LectureItem, lessons: Lecture['lessons']): Promise<Source> {
  const edited =
    item.edited === undefined ? undefined : await editedLesson(await originOf(item, lessons), item.edited);
  if (item.kind === 'demo') {
    const demo = await findDemo(item.target, await editionOfItem(item, lessons));
    const lesson = edited ?? demo.lesson;
    return { demo: { ...demo, lesson }, lesson };
  }
  if (edited) return { lesson: edited, index: findEditedStep(item, edited.steps) };
  const edition = await editionOfItem(item, lessons);
  return edition
    ? { lesson: edition, index: stepCalled(edition, item.target.split('/')[1]!) }
    : findStep(currentPlace(item), libraryOf(lessons));
}

/** Rejects with a message for the author. */
export async function loadPassage(item: LectureItem, lessons: Lecture['lessons']): Promise<LoadedPassage> {
  const { lesson, demo, index = -1 } = await sourceOf(item, lessons);
  const stops = passageStopsOf(lesson);
  return { lesson, ...(demo && { demo }), stops, ...rangeOf(stops, item, lesson.steps[index]?.id) };
}

export const keptStops = ({ stops, range: [first, last] }: LoadedPassage): readonly PassageStop[] =>
  stops.slice(first, last + 1);

/** The planned time of some of its stops. */
export function secondsOf({ lesson }: Pick<LoadedPassage, 'lesson'>, stops: readonly PassageStop[]): number {
  const planned = budgets(lesson);
  return Math.round(stops.reduce((sum, { step, share }) => sum + planned[step]! * share, 0));
}
