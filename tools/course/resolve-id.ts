/** Reads the id of a lesson or demonstration from a command line. */
import { nearestWord } from '../../src/engine/spelling.ts';
import { DEMO_PREFIX } from '../../src/course/lesson/ids/id.ts';

/** A demonstration needs its prefix only if a lesson has the same id. Throws with suggestions if nothing matches. */
export function resolveId(given: string, known: readonly string[]): string {
  const spellings = [given, DEMO_PREFIX + given];
  const found = spellings.find((id) => known.includes(id));
  if (found !== undefined) return found;
  const similar = new Set([
    ...spellings.flatMap((id) => nearestWord(id, known) ?? []),
    ...known.filter((id) => id.includes(given)),
  ]);
  const hint =
    similar.size > 0 ? `Did you mean: ${[...similar].join(', ')}?` : `Use one of: ${known.join(', ')}.`;
  throw new Error(`There is no lesson or demonstration "${given}". ${hint}`);
}
