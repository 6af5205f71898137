/** The door for lectures. It gives each step and demonstration the release in which it was chosen, if the file does not say. */
import { itemVersionOf } from '../../course/lecture/fields.ts';
import { type Lecture, type LectureItem, lessonsUsedBy } from '../../course/lecture/lecture.ts';
import { lacksRelease } from '../../course/lecture/releases.ts';
import { compareReleases, CURRENT_RELEASE } from '../../course/lesson/course/version.ts';
import { chooseEdition, type EditionFit } from '../editions/choose-edition.ts';
import { currentPlace, currentStepIds, releasedOutline } from '../editions/released-steps.ts';
import { FIRST_WITH_DEMOS, UNRECORDED, WITH_LECTURES } from '../editions/releases.ts';

interface Evidence {
  /** The only release that the item can be from. */
  readonly proves: string | undefined;
  /** Whether the two releases mean different things by it. */
  readonly isAmbiguous: boolean;
  /** Whether either release had the step, and had it under the item's title. */
  readonly isKnown: boolean;
  readonly hasTitle: boolean;
  /** Its id was retired or given another meaning before lectures recorded their release. */
  readonly isDated: boolean;
}

/** An id that only one release had proves that release, and so does its title, which the builder copies into the item. */
async function evidenceIn(item: LectureItem): Promise<Evidence> {
  const { target, title } = item;
  const steps = await Promise.all(UNRECORDED.map((release) => releasedOutline({ ...item, release })));
  const known = UNRECORDED.filter((_, i) => steps[i]);
  const titled = UNRECORDED.filter((_, i) => steps[i]?.title === title);
  const readings = UNRECORDED.map((release, i) =>
    JSON.stringify([steps[i], currentStepIds(target, release)]),
  );
  return {
    proves: [known, titled].find(({ length }) => length === 1)?.[0],
    isAmbiguous: new Set(readings).size > 1 && known.length > 0,
    isKnown: known.length > 0,
    hasTitle: titled.length > 0,
    isDated:
      !(await releasedOutline({ ...item, release: FIRST_WITH_DEMOS })) ||
      currentPlace({ ...item, release: UNRECORDED[1] }) !==
        currentPlace({ ...item, release: FIRST_WITH_DEMOS }),
  };
}

/** A file that somebody wrote plays the newest edition that has its step. Only the builder copies titles. */
async function releaseOfWritten(item: LectureItem): Promise<string> {
  if (item.kind === 'demo')
    return (await releasedOutline({ ...item, release: FIRST_WITH_DEMOS }))?.title === item.title
      ? FIRST_WITH_DEMOS
      : CURRENT_RELEASE;
  if (currentPlace({ ...item, release: CURRENT_RELEASE }) === item.target) return CURRENT_RELEASE;
  const hasStep = async (release: string): Promise<EditionFit> =>
    (await releasedOutline({ ...item, release })) !== undefined && [];
  return (await chooseEdition(WITH_LECTURES, hasStep)) ?? CURRENT_RELEASE;
}

/**
 * Infers the missing releases. A step keeps none if the lecture could be from 0.8.0 or 0.9.0, and the two differ in it.
 * If the lecture `isStored` in a browser, an earlier release put it there.
 */
export async function restoreLecture(lecture: Lecture, isStored = false): Promise<Lecture> {
  const lacking = lecture.items.filter(lacksRelease);
  const steps = lacking.filter(
    ({ kind, target }) => kind === 'step' && !Object.hasOwn(lecture.lessons, target.split('/')[0]!),
  );
  const found = await Promise.all(steps.map(evidenceIn));
  const isUnrecorded =
    found.every(({ isKnown }) => isKnown) &&
    (isStored ||
      found.some(({ isDated }) => isDated) ||
      2 * found.filter(({ hasTitle }) => hasTitle).length >= found.length);
  const open = isUnrecorded ? steps : [];
  const evidence = isUnrecorded ? found : [];
  const proven = new Set(evidence.flatMap(({ proves }) => proves ?? []));
  if (lecture.items.some((item) => itemVersionOf(item) === 2)) proven.add(UNRECORDED[0]);
  // Steps that were added after an upgrade give evidence of both.
  const [whole] = proven.size === 1 ? proven : [];
  const inferred = new Map<LectureItem, LectureItem>();
  for (const item of lacking)
    if (!open.includes(item))
      inferred.set(item, {
        ...item,
        release: isStored && item.kind === 'demo' ? FIRST_WITH_DEMOS : await releaseOfWritten(item),
      });
  for (const [i, { proves, isAmbiguous }] of evidence.entries()) {
    const release = proves ?? whole ?? (isAmbiguous ? undefined : UNRECORDED[0]);
    if (release !== undefined) inferred.set(open[i]!, { ...open[i]!, release });
  }
  // A demonstration that 0.10.0 added to an older lecture stands under the release of that lecture's steps.
  for (const item of lecture.items)
    if (item.kind === 'demo' && item.release && compareReleases(item.release, FIRST_WITH_DEMOS) < 0)
      inferred.set(item, { ...item, release: FIRST_WITH_DEMOS });
  return inferred.size === 0
    ? lecture
    : { ...lecture, items: lecture.items.map((item) => inferred.get(item) ?? item) };
}

/**
 * Up to 1.3.0, a saved lecture played the browser's own lessons instead of its copies of them. This gives its record the text
 * that it played.
 */
export function withPlayedLessons<
  Saved extends { readonly lecture: Lecture; readonly playsItsCopies?: boolean | undefined },
>(saved: Saved, own: readonly { readonly id: string; readonly markdown: string }[]): Saved {
  if (saved.playsItsCopies) return saved;
  const { lecture } = saved;
  const played = own.filter(({ id }) => lessonsUsedBy(lecture).includes(id));
  const lessons = {
    ...lecture.lessons,
    ...Object.fromEntries(played.map(({ id, markdown }) => [id, markdown])),
  };
  return { ...saved, lecture: { ...lecture, lessons }, playsItsCopies: true };
}
