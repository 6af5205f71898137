/** Keeps the things in one column apart. */

interface Stacked {
  /** Where its middle would like to be, in px. */
  readonly y: number;
  readonly height: number;
}

/** Places the items in their order, so that each clears those above it and leaves room for those below. */
export function stacked<T extends Stacked>(items: readonly T[], top: number, bottom: number): readonly T[] {
  let free = top;
  let limit = items.reduce((rest, { height }) => rest - height, bottom);
  return items
    .toSorted((a, b) => a.y - b.y)
    .map((item) => {
      const start = Math.max(free, Math.min(item.y - item.height / 2, limit));
      free = start + item.height;
      limit += item.height;
      return { ...item, y: start + item.height / 2 };
    });
}
