/** Finds the moment that a link made with another version of a lesson showed. See docs/reference/compatibility.md. */
import { fingerprintOf } from '../../engine/fingerprint.ts';
import type { Protocol } from '../../engine/protocol.ts';
import type { World } from '../../engine/world.ts';
import type { LessonStop } from '../../course/lesson/stops.ts';
import { editionIn, plainId } from '../../course/lesson/ids/id.ts';
import { type Lesson, stepCalled } from '../../course/lesson/lesson.ts';
import type { Playback } from '../../course/lesson/playback/playback.ts';
import { playbackOf } from '../../course/lesson/playback/recent-playbacks.ts';
import { correctionNotice } from './corrections.ts';
import { currentLessonId } from '../ids/moved-lessons.ts';
import { currentStop } from '../ids/redirects.ts';
import { momentCheck } from './revision.ts';
import { withoutAddedOptions } from '../editions/run-options.ts';
import type { LessonSource } from '../editions/lesson-called.ts';

/** The parts of a link that depend on the version of the lesson. */
export interface LessonLink {
  readonly lesson: string;
  readonly step: string;
  readonly stopNumber?: number | undefined;
  readonly stop?: string | undefined;
  readonly rev?: string | undefined;
  /** Set if it leads into a figure's own run. */
  readonly run?: string | undefined;
  /** The moment of the script that its question is about. */
  readonly cited?: number | undefined;
  /** The moments at which its what-if branches leave the script. */
  readonly forks: readonly number[];
}

export interface ResolvedLink {
  /** The current lesson, or an earlier edition if only that contains the moment. */
  readonly lesson: Lesson;
  readonly step: string;
  readonly stopNumber: number;
  /** Whether the link's what-if branches can be replayed on `lesson`. */
  readonly keepsBranches: boolean;
  /** Set if the moment is not, or may not be, the one that was linked. */
  readonly notice: string | undefined;
}

const CHANGED =
  'This link was made with a different version of the lesson. This is the nearest moment in this version.';

interface Played extends Playback {
  readonly lesson: Lesson;
  readonly protocols: readonly Protocol[];
}

async function play(lesson: Lesson | undefined, source: LessonSource): Promise<Played | undefined> {
  const protocol = lesson && (await source.protocol(lesson.protocol));
  if (!lesson || !protocol) return undefined;
  const second = lesson.beside && (await source.protocol(lesson.beside.protocol));
  return {
    lesson,
    protocols: second ? [protocol, second] : [protocol],
    ...playbackOf(lesson, protocol, second),
  };
}

const worldsAt = ({ branch, beside }: Played, stop: LessonStop): readonly World[] =>
  [branch.moments[stop.to], stop.beside && beside?.branch.moments[stop.beside.to]].flatMap(
    (moment) => moment?.world ?? [],
  );

/** Covers everything, including timers and the seed, so equal states also have equal futures. */
const hashOf = (worlds: readonly (World | undefined)[]): number =>
  fingerprintOf(
    worlds.map((world) => world && { ...world, setup: { ...world.setup, cluster: world.setup.cluster.ids } }),
  );

/** A what-if may write tokens, so only the script's own stops are compared without regard to fencing. */
const stopHash = (played: Played, stop: LessonStop): number =>
  hashOf(
    worldsAt(played, stop).map((world) => ({
      ...world,
      setup: { ...world.setup, options: withoutAddedOptions(world.setup.options) },
    })),
  );

const noticeFor = (
  { protocols, branch }: Played,
  rev: string | undefined,
  stop: LessonStop | undefined,
): string | undefined =>
  protocols
    .map((protocol) => correctionNotice(protocol, rev, stop && branch.moments[stop.to]?.world))
    .find(Boolean);

const resolved = (
  { lesson }: Played,
  { step, stopNumber }: LessonStop,
  keepsBranches: boolean,
  notice?: string,
): ResolvedLink => ({
  lesson,
  step: lesson.steps[step]!.id,
  stopNumber,
  keepsBranches,
  notice,
});

/** The step that corresponds to a link. */
interface LinkedStep {
  readonly current: Played;
  readonly stops: readonly LessonStop[];
  readonly named: LessonStop | undefined;
}

/** Follows the redirects to the current lesson, unless the link names an earlier edition. */
async function follow(link: LessonLink, source: LessonSource): Promise<LinkedStep | undefined> {
  const asNamed = await source.lesson(link.lesson);
  const isEarlier = editionIn(asNamed?.id ?? '') !== undefined;
  const [lesson, stepId, stop] = isEarlier
    ? [link.lesson, link.step, link.stop]
    : currentStop(plainId(link.lesson), link.step, link.stop);
  const current = await play(isEarlier ? asNamed : await source.lesson(currentLessonId(lesson)), source);
  if (!current) return undefined;
  const step = stepCalled(current.lesson, stepId);
  const stops = current.stops.filter((stop) => stop.step === step);
  return {
    current,
    stops,
    named: stops.find(({ stopNumber }) => current.lesson.steps[step]!.stops?.[stopNumber] === stop),
  };
}

/** Without an edition to compare with, the checksum in the link's revision identifies its moment. */
function resolveByChecksum(
  link: LessonLink,
  { current, stops, named }: LinkedStep,
  isReleased: boolean,
): ResolvedLink {
  const { rev, forks, stopNumber = 0 } = link;
  const stop = named ?? stops[stopNumber] ?? stops[0];
  // The page reports a step that does not exist.
  if (!stop)
    return { lesson: current.lesson, step: link.step, stopNumber, keepsBranches: false, notice: undefined };
  const corrected = forks.length > 0 ? noticeFor(current, rev, stop) : undefined;
  const [, script, check] = rev?.split('.') ?? [];
  const isSameScript = script === current.lesson.script;
  if (rev === undefined || (isSameScript && editionIn(current.lesson.id)))
    return resolved(current, stop, true, corrected);
  // The same moves mean something else in a challenge with other rules, even if it starts from the same state.
  if (stop.challenge !== undefined && link.run !== undefined && !isSameScript && isReleased)
    return resolved(current, stop, false, CHANGED);
  const isLinked = (index: number): boolean => {
    const moment = current.branch.moments[index];
    return moment !== undefined && momentCheck(moment.world) === check;
  };
  const same = [stop, ...stops].find(({ to }) => isLinked(to));
  if (forks.length > 0 && (isSameScript || forks.every(isLinked)))
    return resolved(current, stop, true, corrected);
  return resolved(
    current,
    same ?? stop,
    false,
    same && forks.length === 0 ? undefined : (noticeFor(current, rev, stop) ?? CHANGED),
  );
}

/** Plays the link's edition, and looks for its moment in the current lesson. */
async function resolveByEdition(
  link: LessonLink,
  old: Played,
  source: LessonSource,
  mayBeEarlier: boolean,
): Promise<ResolvedLink | undefined> {
  const index = stepCalled(old.lesson, link.step);
  const step = old.lesson.steps[index]!;
  const inStep = old.stops.filter((stop) => stop.step === index);
  const linked = inStep[link.stopNumber ?? 0] ?? inStep[0]!;
  const found = await follow({ ...link, step: step.id, stop: step.stops![linked.stopNumber] }, source);
  if (!found) return undefined;
  const { current, stops, named } = found;
  const nearest = named ?? stops.at(-1) ?? current.stops[0]!;
  // Tests confirm the stops of an edition, but not a run that the user took part in.
  const isConfirmed = link.forks.length === 0 && !old.lesson.priorRun && !step.edition!.isRunChanged;
  const notice = isConfirmed ? undefined : noticeFor(old, link.rev, linked);
  const wanted = stopHash(old, linked);
  // A challenge shows a run of its own, and so may a figure, which can change while the lesson's run stays the same.
  if (linked.challenge !== undefined)
    return mayBeEarlier
      ? resolved(old, linked, true, notice)
      : resolved(current, nearest, false, notice ?? CHANGED);
  const same = [nearest, ...stops].find(
    (stop) => stop.challenge === undefined && stopHash(current, stop) === wanted,
  );
  const forksOf = ({ branch }: Played): number =>
    hashOf(link.forks.concat(link.cited ?? []).map((at) => branch.moments[at]?.world));
  if (same && (link.run === undefined || !mayBeEarlier) && forksOf(old) === forksOf(current))
    return resolved(current, same, true, notice);
  return mayBeEarlier
    ? resolved(old, linked, true, notice)
    : resolved(current, same ?? nearest, false, notice ?? CHANGED);
}

/**
 * Resolves a link; undefined if there is no such lesson. `loadEdition` gives the edition in which it was made, if there is one.
 * Unless `mayBeEarlier`, the result is in the lesson that `source` gives.
 */
export async function resolveLink(
  link: LessonLink,
  source: LessonSource,
  loadEdition: (() => Promise<Lesson>) | undefined,
  mayBeEarlier: boolean,
): Promise<ResolvedLink | undefined> {
  const found = await follow(link, source);
  if (!found) return undefined;
  const simple = resolveByChecksum(link, found, loadEdition !== undefined);
  const isSameScript = link.rev?.split('.')[1] === simple.lesson.script;
  const isExact = isSameScript && !simple.notice && !link.lesson.includes('~');
  // Neither a lesson that was only reworded nor a student who resumes needs the download.
  if (
    !loadEdition ||
    (isSameScript && editionIn(simple.lesson.id)) ||
    (link.stop !== undefined && (isExact || !mayBeEarlier))
  )
    return simple;
  const old = await play(await loadEdition().catch(() => undefined), source);
  if (old?.problems.length === 0) return resolveByEdition(link, old, source, mayBeEarlier);
  if (link.rev !== undefined && found.stops.length > 0) return simple;
  return resolved(found.current, found.stops[0] ?? found.current.stops[0]!, false, CHANGED);
}
