/** The one rule by which an edition is chosen. Its callers say only which editions there are, and how well each fits their evidence. */

/**
 * How well an edition fits, point by point. `true` beats `false`, a higher number beats a lower one, and an earlier point outweighs
 * all later ones. So a point that no edition meets decides nothing. `false` in place of the list rules the edition out.
 */
export type EditionFit = readonly (boolean | number)[] | false;

/**
 * The edition that fits best, or undefined if all are ruled out. Of equal ones it is the first, so their order is the caller's preference.
 * Judging an edition may download it, and so none is judged after one that meets every point.
 */
export async function chooseEdition<Edition>(
  editions: readonly Edition[],
  fitOf: (edition: Edition) => EditionFit | Promise<EditionFit>,
): Promise<Edition | undefined> {
  let best: { readonly edition: Edition; readonly fit: Exclude<EditionFit, false> } | undefined;
  for (const edition of editions) {
    const fit = await fitOf(edition);
    if (!fit) continue;
    if (fit.every((point) => point === true)) return edition;
    const lead = best ? best.fit.map((point, i) => Number(fit[i]) - Number(point)).find(Boolean) : 1;
    if (lead !== undefined && lead > 0) best = { edition, fit };
  }
  return best?.edition;
}
