/** Pairs the entries of two lists by their similarity, and keeps their order where that costs nothing. */

/** `scores[i][j]` is the similarity of entry `i` of the first list and entry `j` of the second. */
type Scores = readonly (readonly number[])[];

/** For each entry of the first list, its partner. */
type Partners = readonly (number | undefined)[];

/** Similarities that differ by less than this are equally good. */
const TOLERANCE = 0.02;

/** Adds the most similar pairs first. The sort is stable, so entries that are all alike pair up in their order. */
function completed(start: Partners, scores: Scores, threshold: number): Partners {
  const partners = [...start];
  const taken = new Set(partners);
  const pairs = scores
    .flatMap((row, i) => row.map((score, j) => ({ i, j, score })))
    .filter(({ score }) => score >= threshold)
    .sort((a, b) => b.score - a.score);
  for (const { i, j } of pairs) {
    if (partners[i] !== undefined || taken.has(j)) continue;
    partners[i] = j;
    taken.add(j);
  }
  return partners;
}

/** The pairs that do not cross and have the highest total, as in a diff. A score of 0 is no pair. */
function inOrder(scores: Scores): Partners {
  const [rows, columns] = [scores.length, scores[0]?.length ?? 0];
  const best = Array.from({ length: rows + 1 }, () => new Float64Array(columns + 1));
  const paired = (i: number, j: number): number => scores[i]![j]! + best[i + 1]![j + 1]!;
  for (let i = rows - 1; i >= 0; i--)
    for (let j = columns - 1; j >= 0; j--)
      best[i]![j] = Math.max(paired(i, j), best[i + 1]![j]!, best[i]![j + 1]!);
  const partners = scores.map((): number | undefined => undefined);
  for (let [i, j] = [0, 0]; i < rows && j < columns;)
    if (scores[i]![j]! > 0 && best[i]![j] === paired(i, j)) partners[i++] = j++;
    else if (best[i]![j] === best[i + 1]![j]) i++;
    else j++;
  return partners;
}

/** No entry is used twice, and none is paired below the threshold. */
export function pairUp(scores: Scores, threshold: number): Partners {
  const none = scores.map(() => undefined);
  const bySimilarity = completed(none, scores, threshold);
  const scoreOf = (i: number): number => scores[i]?.[bySimilarity[i] ?? -1] ?? Infinity;
  // Order may choose only among pairs that are as good as what one of the two has now. An entry that moved thus keeps its partner.
  const asGood = scores.map((row, i) =>
    row.map((score, j) =>
      score >= threshold && score >= Math.min(scoreOf(i), scoreOf(bySimilarity.indexOf(j))) - TOLERANCE
        ? score
        : 0,
    ),
  );
  return completed(inOrder(asGood), scores, threshold);
}
