/**
 * Decides where a compacted list starts. The program shows that twice: when it cuts the list, and when it sends entries
 * from it. Either can be the bug, so a reading is certain only if the evidence supports no other.
 */
import { listInWords } from '../../../../engine/words.ts';
import { RecordingError } from '../format.ts';
import type { LogCut, Offsets } from './cuts.ts';
import { type FieldChoices, FIRST_ELEMENT, type MappedField } from './names.ts';
import type { ConventionSurvey } from './survey.ts';

/** After compaction, the first element of the list has the index `plus` more than the field `name`. */
export interface LogOffset {
  readonly name: string;
  readonly plus: number;
  readonly initial: number | undefined;
  /** The user or the program's own requests vouch for it, so a snapshot that contradicts it is wrong. */
  readonly isConfirmed: boolean;
}

/** The offset, or the readings that remain in doubt. Undefined if no log is compacted. */
export type OffsetFit =
  | { readonly offset: LogOffset }
  | { readonly doubts: readonly LogOffset[] }
  | undefined;

const OFFSET_NAME = /includ|snap|base|offset|start|first|compact|trim|index0|\[0\]/i;

/** The share of requests that must agree with an offset. One can leave while its sender is halfway through a change. */
const AGREEMENT = 0.9;

const START = /^(.+?)([+-]\d)?$/s;

/** As `log.start` takes it, such as `offset+1`. */
export const startInWords = ({ name, plus }: LogOffset): string =>
  plus === 0 ? name : `${name}${plus > 0 ? '+' : ''}${plus}`;

/** The names that may hold the offset, the likeliest first. */
export function offsetNames(
  { name: guessed, candidates }: MappedField,
  choices: FieldChoices,
): readonly string[] {
  const start = choices['log.start'];
  if (start) {
    const name = START.exec(start)![1]!;
    if (candidates.includes(name)) return [name];
    throw new RecordingError(
      `log.start must be a field with or without a number, such as lastIncludedIndex+1, but is "${start}". The recording offers ${listInWords(candidates) || 'no such field'}.`,
    );
  }
  if (start === null) return [];
  const others =
    'lastIncludedIndex' in choices
      ? []
      : candidates.filter((name) => OFFSET_NAME.test(name) && !/term/i.test(name));
  return [...new Set([...(guessed === undefined ? [] : [guessed]), ...others])];
}

/** `first` is the index of an uncompacted list's first element. */
export const startOf = ({ plus, initial }: LogOffset, value: number | undefined, first: number): number =>
  value === undefined || value === initial ? first : Math.max(first, value + plus);

export function fitOffset(
  { offsetNames: names, initial, compaction, samples }: ConventionSurvey,
  guessed: string | undefined,
  first: number,
  shift: number,
  start: string | null | undefined,
): OffsetFit {
  const readings = names.flatMap((name) => {
    const from = initial.offset(name);
    const usual = name.startsWith(FIRST_ELEMENT) ? shift : first + shift;
    // The field names the snapshot's last entry or the one after it, or has named the first element from the start.
    const pluses = start
      ? [Number(START.exec(start)![2] ?? 0)]
      : [usual, shift, shift + 1, ...(from === 1 ? [first - 1] : [])];
    return [...new Set(pluses)].map((plus): LogOffset => ({
      name,
      plus,
      initial: from,
      isConfirmed: Boolean(start),
    }));
  });
  const named = readings.filter(({ name }) => name === guessed);
  if (start !== undefined) return start === null ? { doubts: [] } : { offset: readings[0]! };
  if (!compaction.isCompacted) return named[0] && { offset: named[0] };

  const startBy = (reading: LogOffset, offsets: Offsets): number =>
    startOf(reading, offsets[names.indexOf(reading.name)], first);
  const advance = (reading: LogOffset, { before, after }: LogCut): number =>
    startBy(reading, after) - startBy(reading, before);
  const { cuts } = compaction;
  const misfits = (reading: LogOffset): number =>
    cuts.filter((cut) => advance(reading, cut) !== cut.removed).length;
  const fitsRequests = (reading: LogOffset): boolean => {
    const misses = samples.filter((sample) => sample.first + shift !== startBy(reading, sample.offsets));
    const compacted = samples.filter((sample) => sample.first + shift !== first);
    return compacted.length > 0 && misses.length <= (1 - AGREEMENT) * compacted.length;
  };
  const byCuts = cuts.length > 0 ? readings.filter((reading) => misfits(reading) === 0) : [];
  const byRequests = readings.filter(fitsRequests);
  const [agreed] = byCuts.filter((reading) => byRequests.includes(reading));
  if (agreed) return { offset: agreed };
  if (byCuts[0]) return byRequests[0] ? { doubts: [byCuts[0], byRequests[0]] } : { offset: byCuts[0] };
  if (byRequests[0]) {
    // A second lock may guard a program that cuts its list in one step and moves the offset in another.
    const isSplit = cuts.some(
      (cut) =>
        (cut.removed === 0) !== (advance(byRequests[0]!, cut) === 0) &&
        cut.removed + advance(byRequests[0]!, cut) > 1,
    );
    return isSplit
      ? { doubts: [byRequests[0]] }
      : { offset: { ...byRequests[0], isConfirmed: cuts.length > 0 } };
  }
  const [likeliest] = readings
    .filter((reading) => misfits(reading) < cuts.length)
    .sort((a, b) => misfits(a) - misfits(b));
  return { doubts: likeliest ? [likeliest] : named.slice(0, 1) };
}
