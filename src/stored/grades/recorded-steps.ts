/** Saved work records the edition of each step that was assigned, so that a later export can put those steps back. */
import { currentPlace, releasedOutline, releasedOutlines } from '../editions/released-steps.ts';
import {
  derivedId,
  freeId,
  isFromLesson,
  type Lecture,
  type LectureItem,
  newItem,
} from '../../course/lecture/lecture.ts';
import { digest } from '../../course/lesson/ids/digest.ts';
import { STEP_KEY_LENGTH } from './scoring.ts';
import { WITH_LECTURES } from '../editions/releases.ts';

const keyOf = ({ target, release = '' }: LectureItem): string =>
  digest(`${target} ${release}`, STEP_KEY_LENGTH);

/** A key for each step and demonstration. */
export const stepKeys = ({ items }: Lecture): readonly string[] => [
  ...new Set(items.filter(({ kind }) => isFromLesson(kind)).map(keyOf)),
];

export type ReleasedItem = LectureItem & { readonly asks: readonly string[] };

/** The steps or demonstrations of a release whose subject is now in the same place as the item's. */
export async function predecessorsOf(item: LectureItem, release: string): Promise<readonly ReleasedItem[]> {
  const { kind } = item;
  const place = currentPlace(item);
  return (await releasedOutlines(kind, release))
    .filter(({ id }) => currentPlace({ kind, target: id, release }) === place)
    .map(({ id, asks }) => ({ ...newItem(kind, id), release, asks }));
}

/** The items that the builder replaced with this one. What no release had is left out, since anybody can edit the file. */
export async function replacedBy({ kind, was }: LectureItem): Promise<readonly LectureItem[]> {
  const found = (was?.split(',') ?? []).map(async (one) => {
    const [target, release] = one.trim().split('@');
    const item = { ...newItem(kind, target), release };
    return (await releasedOutline(item)) ? [item] : [];
  });
  return (await Promise.all(found)).flat();
}

/** Puts the steps at each index in the place of that item. The first keeps the item's id and the lecturer's text. */
export function withSteps(lecture: Lecture, steps: readonly (readonly LectureItem[])[]): Lecture {
  const taken = new Set(lecture.items.map(({ id }) => id));
  const items = lecture.items.flatMap((item, i) => {
    const [{ target, release } = item, ...more] = steps[i]!;
    const added = more.map((one) => ({ ...one, id: freeId(derivedId(one), taken) }));
    for (const { id } of added) taken.add(id);
    const title = target === item.target ? item.title : '';
    // The lecturer edited a later edition than the one that is put back.
    const edited = target === item.target && release === item.release ? item.edited : undefined;
    return [{ ...item, target, release, title, edited }, ...added];
  });
  return { ...lecture, items };
}

/** Undoes the updates that the lecturer has accepted since. Items that the lecturer added or removed stay so. */
export async function withRecordedSteps(lecture: Lecture, recorded: readonly string[]): Promise<Lecture> {
  const placed = new Set(stepKeys(lecture));
  const steps: (readonly LectureItem[])[] = [];
  const updated = lecture.items.filter((item) => isFromLesson(item.kind) && !recorded.includes(keyOf(item)));
  for (const item of lecture.items) {
    const replaced = (await replacedBy(item)).filter(
      (one) => recorded.includes(keyOf(one)) && !placed.has(keyOf(one)),
    );
    if (replaced.length > 0 || !updated.includes(item)) {
      for (const one of replaced) placed.add(keyOf(one));
      steps.push([...(updated.includes(item) ? [] : [item]), ...replaced]);
      continue;
    }
    // The file was updated by hand, or the student began in another export.
    const earlier = await Promise.all(
      WITH_LECTURES.toReversed().map((release) => predecessorsOf(item, release)),
    );
    const had = [...earlier.flat(), newItem(item.kind, currentPlace(item))]
      .filter((one) => recorded.includes(keyOf(one)))
      .sort((a, b) => recorded.indexOf(keyOf(a)) - recorded.indexOf(keyOf(b)));
    const missing = had.filter((one) => !placed.has(keyOf(one)));
    // Of several items that have become one step, each takes one back, and the last takes the rest.
    const isLast = item === updated.findLast((other) => currentPlace(other) === currentPlace(item));
    const taken = isLast ? missing : missing.slice(0, 1);
    for (const one of taken) placed.add(keyOf(one));
    steps.push(
      taken.length > 0 ? taken : had.filter((one) => !stepKeys(lecture).includes(keyOf(one))).slice(-1),
    );
  }
  return withSteps(lecture, steps);
}
