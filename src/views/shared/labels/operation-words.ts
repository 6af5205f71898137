/** Says in words what the bars of a history show: which operations overlap, and which follow each other. */
import type { OperationBar } from '../../../engine/view-model.ts';
import { listInWords } from '../../../engine/words.ts';

const nameOf = ({ client, text }: OperationBar): string => `${client}’s ${text}`;

/** `overlaps C1’s write 7, and begins after C2’s read 7 has ended`. Of those that precede it, only the last to end is named. */
export function timingOf(bar: OperationBar, all: readonly OperationBar[]): string {
  const precedes = (a: OperationBar, b: OperationBar): boolean => a.to !== undefined && a.to <= b.from;
  const others = all.filter((other) => other !== bar);
  const [last] = others.filter((other) => precedes(other, bar)).sort((a, b) => b.to! - a.to!);
  const concurrent = others.filter((other) => !precedes(other, bar) && !precedes(bar, other));
  return [
    last && `begins after ${nameOf(last)} has ended`,
    concurrent.length > 0 ? `overlaps ${listInWords(concurrent.map(nameOf))}` : 'overlaps nothing',
    bar.to === undefined && 'has not ended',
    bar.violates && 'is part of the violation',
  ]
    .filter(Boolean)
    .join(', ');
}

/** `bars` are in the order of their beginnings. */
export function historyInWords(bars: readonly OperationBar[]): readonly string[] {
  const linearized = bars.filter(({ at }) => at !== undefined).sort((a, b) => a.at! - b.at!);
  return [
    ...bars.map((bar) => `${nameOf(bar)} ${timingOf(bar, bars)}.`),
    ...(linearized.length > 1
      ? [`They take effect in this order: ${linearized.map(nameOf).join(', ')}.`]
      : []),
  ];
}

/** Only the newest operations are shown. */
const SHOWN = 8;

/** The dots and the verdict would answer an open question, and need the property to have been introduced. */
export const shownBars = (bars: readonly OperationBar[], hidesHints: boolean): readonly OperationBar[] =>
  bars
    .toSorted((a, b) => a.from - b.from)
    .slice(-SHOWN)
    .map(({ at, violates, ...bar }) =>
      hidesHints ? bar : { ...bar, ...(at !== undefined && { at }), ...(violates && { violates }) },
    );
