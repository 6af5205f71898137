/** How today's steps and demonstrations differ from the editions that a lecture plays. */
import { currentQuestion } from '../ids/redirects.ts';
import { currentPlace, releasedOutline, releasedOutlines } from '../editions/released-steps.ts';
import type { LessonOutline, StepOutline } from '../editions/step-outline.ts';
import { compareReleases, CURRENT_RELEASE } from '../../course/lesson/course/version.ts';
import { listInWords } from '../../engine/words.ts';
import { DEMO_PREFIX } from '../../course/lesson/ids/id.ts';
import { withItemChanged, withoutItem } from '../../course/lecture/edits.ts';
import { isFromLesson, type ItemKind, type Lecture, type LectureItem } from '../../course/lecture/lecture.ts';
import { lacksRelease } from '../../course/lecture/releases.ts';
import { findStep, type LessonLibrary } from '../../course/lecture/targets.ts';
import { UNRECORDED } from '../editions/releases.ts';

export interface StepChange {
  /** The index of the item. */
  readonly index: number;
  /** A sentence without its full stop. */
  readonly says: string;
  /** The item as this release would write it. Absent if the author must first say which release it is from. */
  readonly accepted?: Pick<LectureItem, 'id' | 'target' | 'title' | 'release' | 'to'>;
  /** It now repeats an earlier item, and holds nothing of the author's own. */
  readonly isRedundant?: boolean;
  /** Its title, run and questions are the same. */
  readonly isMinor?: boolean;
  readonly hasOtherQuestions?: boolean;
}

/** Each is a predicate, such as "asks a new question". */
function differences(then: StepOutline, now: StepOutline): readonly string[] {
  const kept = then.asks.map(currentQuestion);
  const gone = kept.filter((name) => !now.asks.includes(name)).length;
  const added = now.asks.filter((name) => !kept.includes(name)).length;
  return [
    then.title !== now.title && `has become “${now.title}”`,
    then.run !== now.run && 'shows a different run',
    ...(gone === 1 && added === 1
      ? ['asks a different question']
      : [
          gone > 0 &&
            `no longer asks ${kept.length === 1 ? 'its question' : `${gone} of its ${kept.length} questions`}`,
          added > 0 && `asks ${added === 1 ? 'a new question' : `${added} new questions`}`,
        ]),
  ].flatMap((one) => one || []);
}

async function bothReadings(item: LectureItem): Promise<string | undefined> {
  const [newer, older] = await Promise.all(
    UNRECORDED.map((release) => releasedOutline({ ...item, release })),
  );
  if (!newer || !older) return undefined;
  return older.title === newer.title
    ? `In ${UNRECORDED[0]}, “${newer.title}” ${listInWords(differences(older, newer)) || 'differs'}, compared with ${UNRECORDED[1]}`
    : `This step is “${older.title}” in ${UNRECORDED[1]}, and “${newer.title}” in ${UNRECORDED[0]}`;
}

/** The steps from `first` to the one called `last` as one, under the title of the first. */
function spanned(steps: readonly StepOutline[], first: number, last: string | undefined): StepOutline {
  const end = steps.findIndex(({ id }) => id === last);
  const all = steps.slice(first, Math.max(first, end) + 1);
  return { ...all[0]!, run: all.map(({ run }) => run).join(), asks: all.flatMap(({ asks }) => asks) };
}

/** The last step of a passage from a lesson, as a target. */
const lastTarget = ({ target, to }: LectureItem): string =>
  to === undefined ? target : `${target.split('/')[0]!}/${to.split('/')[0]!}`;

async function earlierOutline(item: LectureItem): Promise<StepOutline | undefined> {
  const first = await releasedOutline(item);
  if (!first || item.kind === 'demo') return first;
  const all = await releasedOutlines(item.kind, item.release!);
  return spanned(all, all.indexOf(first), lastTarget(item));
}

/** Where a passage's last step is today, if it is still in the lesson of its first. */
function currentEnd(item: LectureItem): string | undefined {
  if (item.kind === 'demo' || item.to === undefined) return item.to;
  const [lesson, step] = currentPlace({ ...item, target: lastTarget(item) }).split('/');
  return currentPlace(item).startsWith(`${lesson!}/`) ? item.to.replace(/^[^/]+/, step!) : undefined;
}

async function currentOutline(
  item: LectureItem,
  library: LessonLibrary<LessonOutline>,
): Promise<StepOutline> {
  if (item.kind === 'demo') return (await library.load(DEMO_PREFIX + item.target)).steps[0]!;
  const { lesson, index } = await findStep(currentPlace(item), library);
  return spanned(lesson.steps, index, currentEnd(item)?.split('/')[0]);
}

const playsPlace = (item: LectureItem, kind: ItemKind, place: string): boolean =>
  item.kind === kind && item.edited === undefined && currentPlace(item) === place;

async function changeOf(
  { items }: Lecture,
  index: number,
  library: LessonLibrary<LessonOutline>,
): Promise<StepChange | undefined> {
  const item = items[index]!;
  if (lacksRelease(item)) {
    const says = await bothReadings(item);
    return says === undefined ? undefined : { index, says };
  }
  // An update would discard the lecturer's own version.
  if (item.edited !== undefined) return undefined;
  const { id, kind, target, release = CURRENT_RELEASE } = item;
  if (compareReleases(release, CURRENT_RELEASE) > 0)
    return {
      index,
      says: `This ${kind === 'demo' ? 'demonstration' : 'step'} was chosen in Parley ${release}, and may be different in this older release`,
      accepted: { id, target, title: item.title, release: CURRENT_RELEASE },
    };
  const then = await earlierOutline(item);
  // What today's course lacks has no update.
  const now = then && (await currentOutline(item, library).catch(() => undefined));
  if (!now) return undefined;
  const twin = items.findIndex((other) => playsPlace(other, kind, currentPlace(item)));
  const isMerged = twin < index && items[twin]!.target !== target;
  const changes = [
    ...differences(then, now),
    ...(isMerged ? [`is now the same step as item ${twin + 1}`] : []),
  ];
  const title = item.title === then.title ? now.title : item.title;
  return {
    index,
    says: `Since ${release}, “${then.title}” ${listInWords(changes) || 'has changed at most in its text and figures'}`,
    hasOtherQuestions: then.asks.map(currentQuestion).sort().join() !== now.asks.toSorted().join(),
    isMinor: changes.length === 0,
    accepted: {
      id,
      target: currentPlace(item),
      title,
      release: CURRENT_RELEASE,
      ...(item.to !== undefined && { to: currentEnd(item) }),
    },
    isRedundant:
      isMerged &&
      (item.from ?? item.to ?? item.reworded) === undefined &&
      item.text === '' &&
      item.notes === '' &&
      ['', then.title].includes(item.title),
  };
}

/** The lecture must have passed through `restoreLecture`. The library also loads each `demoOutline`. */
export async function updatesIn(
  lecture: Lecture,
  library: LessonLibrary<LessonOutline>,
): Promise<readonly StepChange[]> {
  const changes = lecture.items.flatMap(({ kind }, index) =>
    isFromLesson(kind) ? [changeOf(lecture, index, library)] : [],
  );
  return (await Promise.all(changes)).flatMap((change) => change ?? []);
}

/** The updates that change more than the wording. */
export const changesIn: typeof updatesIn = async (lecture, library) =>
  (await updatesIn(lecture, library)).filter(({ isMinor }) => !isMinor);

/** Each item records what it replaces, for the students who have already begun. */
export function withAccepted(lecture: Lecture, changes: readonly StepChange[]): Lecture {
  let changed = lecture;
  for (const { accepted, isRedundant } of changes) {
    const old = changed.items.find(({ id }) => id === accepted?.id);
    if (!accepted || !old) continue;
    const heir = isRedundant ? changed.items.find((one) => playsPlace(one, old.kind, accepted.target))! : old;
    const was = [...new Set([heir.was, old.was, `${old.target}@${old.release}`])].filter(Boolean).join();
    changed =
      heir === old
        ? withItemChanged(changed, old.id, { ...accepted, was })
        : withItemChanged(withoutItem(changed, old.id), heir.id, { was });
  }
  return changed;
}
