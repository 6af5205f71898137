/** Chooses the marks that are named below the logs. */
import { textWidth } from '../drawing/text-width.ts';
import type { EntryMark, LogReading } from '../value/entries.ts';
import type { KeyItem } from './Margins.tsx';
import type { RowShape } from './rows.ts';

/** These marks come and go with single entries, so they are named only at rest. */
const PASSING: readonly EntryMark[] = [
  'violation',
  'conflict',
  'unsynced',
  'forced',
  'pre-prepared',
  'prepared',
  'members',
];

/** What a sample and its gaps add to a name, in px. */
const SAMPLE = 34;

/** The marks whose names fit in `room` px, the committed region first. */
export function keyOf(
  rows: readonly RowShape[],
  { names }: LogReading,
  isResting: boolean,
  room: number,
): readonly KeyItem[] {
  const slots = rows.flatMap((row) => row.slots);
  const has = (mark: EntryMark): boolean => slots.some(({ cells }) => cells[0]?.marks?.includes(mark));
  const pointers = rows.flatMap((row) => row.pointers);
  const by = [...new Set(pointers.map((pointer) => pointer.by))].join(', ');
  const committed = names.committed.replace(/^./, (first) => first.toUpperCase());
  const all: readonly (KeyItem | false)[] = [
    slots.some(({ isCommitted }) => isCommitted) && { mark: 'committed', name: committed },
    (has('known') || slots.some(({ isKnown }) => isKnown)) && { mark: 'known', name: names.known },
    pointers.some(({ kind }) => kind === 'next') && { mark: 'next', name: `nextIndex at ${by}` },
    pointers.some(({ kind }) => kind === 'match') && { mark: 'match', name: 'matchIndex' },
    ...PASSING.map((mark) => isResting && has(mark) && { mark, name: names[mark] }),
  ];
  let left = room + SAMPLE;
  return all
    .filter((item) => item !== false)
    .filter(({ name }) => (left -= textWidth(name, 'sans-measured', 13) + SAMPLE) >= 0);
}
