/** Numbers the items of a lecture as the builder does: a passage is one item, however many parts it plays in. */
import type { LoadedItem } from './load-items.ts';
import { wholeItemId } from '../../../../course/lesson/ids/id.ts';

export interface NumberedItem {
  /** From 1. */
  readonly number: number;
  /** The indexes of its first part and of the next item's. */
  readonly index: number;
  readonly end: number;
}

export function numberedItems(items: readonly LoadedItem[]): readonly NumberedItem[] {
  const starts = items.flatMap(({ item, target }, i) =>
    target.passage && wholeItemId(item.id) !== item.id ? [] : i,
  );
  return starts.map((index, i) => ({ number: i + 1, index, end: starts[i + 1] ?? items.length }));
}

/** Undefined for the closing slide and for a detour. */
export const numberedItemAt = (items: readonly LoadedItem[], part: number): NumberedItem | undefined =>
  numberedItems(items).find(({ index, end }) => part >= index && part < end);
