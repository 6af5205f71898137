/** Checks a lecture file: its syntax, its slides and everything that it refers to. */
import { openLabMoment } from '../stored/links/lab-moment.ts';
import { currentPlace, releasedOutline } from '../stored/editions/released-steps.ts';
import { type LessonOutline, outlineOf } from '../stored/editions/step-outline.ts';
import { CURRENT_RELEASE } from '../course/lesson/course/version.ts';
import { changesIn } from '../stored/lectures/changes.ts';
import { messageOf, plural } from '../engine/words.ts';
import {
  canAsk,
  DEFAULT_SECONDS,
  isFromLesson,
  type Lecture,
  type LectureItem,
  SECONDS_PER_QUESTION,
} from '../course/lecture/lecture.ts';
import { rangeOf } from '../course/lecture/passage.ts';
import { sentencesIn } from '../course/lecture/rewording.ts';
import { didYouMean } from '../engine/spelling.ts';
import { parseLecture } from '../course/lecture/parse.ts';
import type { ItemSection } from '../course/lecture/sections.ts';
import { readSlideText } from '../course/lecture/slide-text.ts';
import { findEditedStep, findProblem, findStep, type LessonLibrary } from '../course/lecture/targets.ts';
import { assertDemoId } from '../course/lesson/course/demo.ts';
import { DEMO_PREFIX } from '../course/lesson/ids/id.ts';
import { inOrder, type Problem, problemAt } from '../course/lesson/problem.ts';
import { checkLesson } from '../course/lesson/read.ts';
import { protocolCalled } from '../protocols/index.ts';
import { checkDecks } from './check-decks.ts';
import { EXIT } from '../node/command.ts';
import { type DeckFile, type DeckOpener, decksAmong } from './deck-file.ts';
import { UNRECORDED } from '../stored/editions/releases.ts';
import { restoreLecture } from '../stored/lectures/restore-lecture.ts';
import { restoreLessonFile } from '../stored/lessons/restore-lesson.ts';

/** The lessons that a lecture may use, by id. Each is read only if it is needed. */
export type KnownLessons = ReadonlyMap<string, () => LessonOutline>;

export interface CheckedLecture {
  readonly lecture?: Lecture;
  /** By the names that the lecture has for them. */
  readonly decks: ReadonlyMap<string, DeckFile>;
  /** The stops that each passage shows, by its item's id. Those of an earlier edition are not known. */
  readonly places: ReadonlyMap<string, readonly string[]>;
  readonly problems: readonly Problem[];
  readonly warnings: readonly Problem[];
  readonly summary: string;
  readonly exitCode: number;
}

async function embeddedLesson(name: string, markdown: string): Promise<LessonOutline> {
  const failure = ({ line, message }: Problem): Error => new Error(`in line ${line} of ${name}: ${message}`);
  const parsed = await restoreLessonFile(markdown);
  if (!parsed.ok) throw failure(parsed.problems[0]!);
  const { lesson } = parsed;
  const beside = lesson.beside && (await protocolCalled(lesson.beside.protocol));
  const [problem] = checkLesson(lesson, (await protocolCalled(lesson.protocol))!, beside).problems;
  if (problem) throw failure(problem);
  return outlineOf(lesson);
}

function libraryOf({ lessons }: Lecture, known: KnownLessons): LessonLibrary<LessonOutline> {
  const loaded = new Map<string, LessonOutline>();
  return {
    ids: [...known.keys(), ...Object.keys(lessons)],
    async load(id) {
      if (!loaded.has(id))
        loaded.set(id, known.get(id)?.() ?? (await embeddedLesson(`the lesson "${id}"`, lessons[id]!)));
      return loaded.get(id)!;
    },
  };
}

interface CheckedTarget {
  /** Its default time. */
  readonly seconds: number;
  /** That time is of the whole target, which `from=` or `to=` may shorten or extend. */
  readonly ignoresRange?: boolean;
  readonly places?: readonly string[];
}

function checkPassage(item: LectureItem, { stops }: LessonOutline, step?: string): CheckedTarget {
  const { range, problems } = rangeOf(stops, item, step);
  if (problems[0]) throw new Error(problems[0]);
  const places = stops.map(({ place }) => place);
  const unknown = [...sentencesIn(item.reworded).keys()].find((place) => !places.includes(place));
  if (unknown !== undefined)
    throw new Error(
      `there is no stop "${unknown.slice(0, 80)}" to reword; ${didYouMean(unknown.slice(0, 80), places) ?? `use one of: ${places.join(' ')}`}`,
    );
  const shown = stops.slice(range[0], range[1] + 1);
  return {
    seconds: Math.round(shown.reduce((sum, { seconds }) => sum + seconds, 0)),
    places: shown.map(({ place }) => place),
  };
}

/** Rejects if the item's target cannot be shown as written. */
async function checkTarget(
  item: LectureItem,
  library: LessonLibrary<LessonOutline>,
  warn: (message: string) => void,
): Promise<CheckedTarget> {
  const { kind, target } = item;
  const lessons = { ...library, ids: library.ids.filter((id) => !id.startsWith(DEMO_PREFIX)) };
  const released = isFromLesson(kind) && (await releasedOutline(item));
  const demos = library.ids.flatMap((id) => (id.startsWith(DEMO_PREFIX) ? id.slice(DEMO_PREFIX.length) : []));
  if (kind === 'demo' && !released) assertDemoId(target, demos);
  if (item.edited !== undefined) {
    const lesson = await embeddedLesson('its edited passage', item.edited);
    if (kind === 'demo') return checkPassage(item, lesson);
    return checkPassage(item, lesson, lesson.steps[findEditedStep(item, lesson.steps)]!.id);
  }
  if (released) {
    if ((item.from ?? item.to ?? item.reworded) !== undefined)
      warn(
        `the stops of release ${item.release ?? UNRECORDED[0]} are not checked here; the builder checks them`,
      );
    return { seconds: released.seconds, ignoresRange: (item.from ?? item.to) !== undefined };
  }
  if (kind === 'step') {
    const { lesson, index } = await findStep(currentPlace(item), lessons);
    return checkPassage(item, lesson, lesson.steps[index]!.id);
  }
  if (kind === 'demo') return checkPassage(item, await library.load(DEMO_PREFIX + target));
  if (kind === 'practice') findProblem(target);
  if (kind === 'lab') {
    const { warnings, isFaulty } = await openLabMoment(target, protocolCalled);
    if (isFaulty) throw new Error(warnings.join(' '));
    if (warnings.length > 0) warn(warnings.join(' '));
  }
  return { seconds: DEFAULT_SECONDS[kind] };
}

/** A warning for each item that an update would change. */
async function changeWarnings(
  lecture: Lecture,
  sections: readonly ItemSection[],
  library: LessonLibrary<LessonOutline>,
): Promise<readonly Problem[]> {
  const [newer, older] = UNRECORDED;
  return (await changesIn(lecture, library)).map(({ index, says, accepted }) =>
    problemAt(
      sections[index]!.line,
      1,
      says.replace(/^./, (first) => first.toLowerCase()),
      accepted
        ? `to play the edition of this release, write ${lecture.items[index]!.kind}=${accepted.target} release=${CURRENT_RELEASE}`
        : `it is read as ${newer}; add "release: ${older}" or "release: ${newer}" to the front matter`,
    ),
  );
}

export async function checkLecture(
  text: string,
  known: KnownLessons,
  openDeck: DeckOpener = decksAmong('', []),
): Promise<CheckedLecture> {
  const { lecture: written, sections, problems: syntax, notices } = parseLecture(text);
  if (!written)
    return {
      decks: new Map(),
      places: new Map(),
      problems: syntax,
      warnings: [],
      summary: '',
      exitCode: EXIT.invalid,
    };
  const lecture = await restoreLecture(written);
  const library = libraryOf(lecture, known);
  const { decks, problems: ofDecks } = await checkDecks(sections, openDeck);
  const problems = [...syntax, ...ofDecks];
  const warnings = [...(await changeWarnings(lecture, sections, library)), ...notices];
  const places = new Map<string, readonly string[]>();
  let seconds = 0;
  let caveat = '';
  for (const [i, item] of lecture.items.entries()) {
    const { line, body } = sections[i]!;
    try {
      const usual = await checkTarget(item, library, (message) => warnings.push(problemAt(line, 1, message)));
      seconds += item.seconds ?? (item.kind === 'page' ? lecture.pageSeconds : undefined) ?? usual.seconds;
      if (usual.ignoresRange && item.seconds === undefined) caveat = ' without from= and to=';
      if (usual.places) places.set(item.id, usual.places);
    } catch (error) {
      problems.push(problemAt(line, 1, messageOf(error)));
    }
    for (const [markdown, part] of [
      [item.text, 'text'],
      [item.notes, 'note'],
    ] as const) {
      const read = readSlideText(markdown, lecture, part === 'text' && canAsk(item.kind));
      if (item.seconds === undefined) seconds += SECONDS_PER_QUESTION * read.questions.length;
      const inFile = (problem: Problem): Problem => {
        const above = markdown.split('\n', problem.line).map((one) => one.trim());
        const written = above.pop();
        // The same line may occur several times, as the opening of a question does.
        const found = body.filter((one) => one[part]?.trim() === written);
        return { ...problem, line: found[above.filter((one) => one === written).length]?.line ?? line };
      };
      problems.push(...read.problems.map(inFile));
      warnings.push(...read.notices.map(inFile));
    }
  }
  if (sections.length === 0)
    problems.push(problemAt(1, 1, 'the lecture has no items', 'start one with ## and a title'));
  return {
    lecture,
    decks,
    places,
    problems: inOrder(problems),
    warnings: inOrder(warnings),
    summary: `${plural(sections.length, 'item')}, ${plural(Math.round(seconds / 60), 'minute')}${caveat}`,
    exitCode: syntax.length > 0 ? EXIT.invalid : problems.length > 0 ? EXIT.failed : EXIT.ok,
  };
}
