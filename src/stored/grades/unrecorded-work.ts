/**
 * Work from releases up to 1.0.0 does not record its steps, and those releases replaced a revised step by its successor.
 * This finds the export in which such work was done. Later releases add nothing here.
 */
import recorded from './successors.json' with { type: 'json' };
import { derivedId, isFromLesson, type Lecture, type LectureItem } from '../../course/lecture/lecture.ts';
import { type Exercise, exerciseKey, itemKey, scored, type StudentWork, totalsOf } from './scoring.ts';
import { assignedLesson, type EarlierExport, lessonAssignmentId } from './bundled.ts';
import { predecessorsOf, replacedBy, withSteps } from './recorded-steps.ts';
import { compareReleases } from '../../course/lesson/course/version.ts';
import type { EditionFit } from '../editions/choose-edition.ts';
import { WITH_LECTURES } from '../editions/releases.ts';

type Names = Readonly<Record<string, string>>;

/** By release, what it showed for each earlier lesson, question and step. The steps are grouped by their own release. */
const SUCCESSORS: Readonly<
  Record<
    string,
    { readonly lessons: Names; readonly questions: Names; readonly steps: Readonly<Record<string, Names>> }
  >
> = recorded;

/** The name that 1.0.0 had for a question. */
export const successorQuestion = (name: string): string =>
  Object.values(SUCCESSORS).reduce((latest, { questions }) => questions[latest] ?? latest, name);

/** The ids under which those releases exported the assignment of a merged lesson, up to the given one. */
export const successorAssignments = (id: string, upTo = '1.0.0'): readonly string[] =>
  Object.entries(SUCCESSORS)
    .filter(([release]) => compareReleases(release, upTo) <= 0)
    .flatMap(([, { lessons }]) => lessons[assignedLesson(id) ?? ''] ?? [])
    .map(lessonAssignmentId);

/** Whether work that was saved under another id may have been done for this assignment. */
export const isSuccessorWork = (
  id: string,
  savedAs: string,
  { steps, release = '0.10.0' }: StudentWork,
): boolean => !steps && successorAssignments(id, release).includes(savedAs);

/** What is known besides the work itself. */
export interface WorkEvidence {
  /** The exercises in its results file. */
  readonly listed?: readonly string[] | undefined;
  /** Its score in the LMS. */
  readonly percent?: number | undefined;
}

/** Accepting an update removes the items that were merged into one step. `withMerged` supposes that the lecture had them all. */
async function stepsIn(
  release: string,
  item: LectureItem,
  isKnown: (name: string) => boolean,
  withMerged: boolean,
): Promise<readonly LectureItem[]> {
  const { kind, target, release: chosenIn = '0.9.0' } = item;
  if (!isFromLesson(kind) || chosenIn === release) return [item];
  if (compareReleases(chosenIn, release) < 0) {
    const moved = SUCCESSORS[release]?.steps[chosenIn];
    return moved ? [{ ...item, release, target: moved[target] ?? target }] : [item];
  }
  const replaced = (await replacedBy(item)).filter(
    (one) => compareReleases(one.release ?? release, release) <= 0,
  );
  if (replaced.length > 0)
    return (await Promise.all(replaced.map((one) => stepsIn(release, one, isKnown, withMerged)))).flat();
  // An update was accepted without a record. The item keeps the id that it got from its first target.
  const all = await predecessorsOf(item, release);
  const known = all.filter((one) => derivedId(one) === item.id || one.asks.some(isKnown));
  if (withMerged)
    return all.filter((one) =>
      known.some((other) => other.target.split('/')[0] === one.target.split('/')[0]),
    );
  return known.length > 0 ? known : all.filter((one) => one.target === target);
}

/** A lecturer's own selection, as each release would have exported it. Newest first. */
export function selectionExports(
  lecture: Lecture,
  work: StudentWork,
  { listed = [] }: WorkEvidence,
): Promise<readonly EarlierExport[]> {
  const isKnown = (name: string): boolean => work.entries.has(exerciseKey(name)) || listed.includes(name);
  const found = [false, true].flatMap((withMerged) =>
    WITH_LECTURES.map(async (release) => ({
      release,
      lecture: withSteps(
        lecture,
        await Promise.all(lecture.items.map((item) => stepsIn(release, item, isKnown, withMerged))),
      ),
      isSubstitute: lecture.items.some((item) => compareReleases(item.release ?? release, release) < 0),
    })),
  );
  return Promise.all(found);
}

export interface LoadedExport extends EarlierExport {
  readonly itemIds: readonly string[];
  readonly exercises: readonly Exercise[];
}

/** How well an export fits the work. */
export function fitOfWork(
  { release, isSubstitute = false, itemIds, exercises }: LoadedExport,
  work: StudentWork,
  { listed, percent }: WorkEvidence,
): EditionFit {
  const totals = totalsOf(scored(exercises, work));
  const position = [...itemIds, 'end'].findIndex((id) => itemKey(id) === work.item);
  const skipped = exercises.filter(
    ({ key, index }) => !work.entries.has(key) && (position < 0 || index < position),
  );
  const names = exercises.map(({ name }) => name);
  return [
    totals.answered,
    !isSubstitute || totals.answered > 0,
    work.release === undefined ? compareReleases(release, '1.0.0') < 0 : release === work.release,
    listed === undefined || listed.toSorted().join() === names.sort().join(),
    percent === undefined || percent === totals.percent,
    position >= 0,
    -skipped.length,
    !isSubstitute,
  ];
}
