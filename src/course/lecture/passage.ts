/** A passage is a range of stops from a lesson or a demonstration. A place in it is written `STEP` or `STEP/STOP`. */
import type { Lesson, Step } from '../lesson/lesson.ts';
import { challengeAt, type StopOutline, stopOutlinesOf } from '../lesson/stops.ts';
import type { PassageStop, PlacedStop } from '../lesson/passage-stops.ts';
import { didYouMean } from '../../engine/spelling.ts';
import type { LectureItem } from './lecture.ts';

/** Indexes into all the stops of a lesson. */
export type StopRange = readonly [first: number, last: number];

const stepOf = (place: string): string => place.split('/')[0]!;

/** Takes in the stops that its questions need. */
export function widened(stops: readonly PlacedStop[], [first, last]: StopRange): StopRange {
  while (stops[first - 1]?.isOpen) first--;
  while (stops[last]!.isOpen) last++;
  return [first, last];
}

export interface FoundRange {
  readonly range: StopRange;
  /** Each problem names a place that the lesson does not have, and a remedy. */
  readonly problems: readonly string[];
}

/** `step` is the step that the item's target names, if it names one. An unknown place gives way to the nearest that is known. */
export function rangeOf(
  stops: readonly PlacedStop[],
  { from, to }: Pick<LectureItem, 'from' | 'to'>,
  step?: string,
): FoundRange {
  const problems: string[] = [];
  const find = (name: 'from' | 'to', place: string | undefined): number | undefined => {
    if (place === undefined) return undefined;
    const at = (wanted: string): number =>
      stops[name === 'from' ? 'findIndex' : 'findLastIndex']((one) =>
        [one.place, stepOf(one.place)].includes(wanted),
      );
    if (at(place) < 0) {
      const all = stops.map((one) => one.place);
      const short = place.slice(0, 80);
      problems.push(
        `${name}=${short} names no step or stop; ${didYouMean(short, [...all, ...new Set(all.map(stepOf))]) ?? `use one of: ${all.join(' ')}`}`,
      );
    }
    return [at(place), at(stepOf(place))].find((index) => index >= 0);
  };
  const first = find('from', from) ?? find('from', step) ?? 0;
  const usual = step === undefined ? stops.length - 1 : find('to', stepOf(stops[first]!.place))!;
  const last = find('to', to) ?? usual;
  if (last < first) problems.push(`to=${to!} comes before the passage's start; name a later stop`);
  return { range: widened(stops, [first, last < first ? usual : last]), problems };
}

/** The fields that give an item this range, in their shortest form. */
export function fieldsFor(
  { kind, target }: Pick<LectureItem, 'kind' | 'target'>,
  stops: readonly PlacedStop[],
  [first, last]: StopRange,
): Pick<LectureItem, 'target' | 'from' | 'to'> {
  const shortest = (at: number, outside: number): string =>
    stepOf(stops[outside]?.place ?? '') === stepOf(stops[at]!.place)
      ? stops[at]!.place
      : stepOf(stops[at]!.place);
  const [from, to] = [shortest(first, first - 1), shortest(last, last + 1)];
  const step = stepOf(from);
  return kind === 'demo'
    ? { target, from: first === 0 ? undefined : from, to: last === stops.length - 1 ? undefined : to }
    : {
        target: `${stepOf(target)}/${step}`,
        from: from === step ? undefined : from,
        to: to === step ? undefined : to,
      };
}

/** The ranges that a lecturer is likely to want, by their names. */
export function namedRanges(
  { steps }: Pick<Lesson, 'steps'>,
  stops: readonly PassageStop[],
): readonly (readonly [name: string, range: StopRange])[] {
  const end = stops.findLastIndex(({ step }) => !steps[step]!.isOptional);
  const challenges = stops.slice(0, end + 1).map((stop) => challengeAt(steps[stop.step]!, stop));
  const first = challenges.findIndex(Boolean);
  if (first < 0) return [['Everything', [0, end]]];
  let last = first;
  while (challenges[last + 1]) last++;
  // A challenge on the lesson's own run needs the stops that lead to it.
  const [from, to] = widened(stops, [challenges[first]!.nodes ? first : 0, last]);
  const rest: StopRange = from > end - to ? [0, from - 1] : [to + 1, end];
  return [
    ['Everything', [0, end]],
    ['Challenge', [from, to]],
    ...(rest[0] <= rest[1] ? [['Walkthrough', rest] as const] : []),
  ];
}

/** A step with only some of its stops, which must be consecutive. */
export function cutStep(step: Step, kept: readonly StopOutline[]): Step {
  const [first, last] = [kept[0]!, kept.at(-1)!];
  if (kept.length === stopOutlinesOf(step, 0).length) return step;
  const ofKept = <T>(all: readonly T[]): readonly T[] => all.slice(first.stopNumber, last.stopNumber + 1);
  return {
    ...step,
    blocks: step.blocks.slice(first.blocks[0], last.blocks[1]),
    ...(step.stops && { stops: ofKept(step.stops) }),
    ...(step.headlines && { headlines: ofKept(step.headlines) }),
  };
}
