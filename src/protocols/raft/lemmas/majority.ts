/** Majorities, counted without the rules' own arithmetic, which the lemmas check. */
import type { NodeId } from '../../../engine/world.ts';
import { setsOf } from '../configuration.ts';
import type { Members } from '../state.ts';

export const hasMajorities = (members: Members, counts: (id: NodeId) => boolean): boolean =>
  setsOf(members).every((voters) => 2 * voters.filter(counts).length > voters.length);

/** ` of S3 S4 S5`, to follow “a majority”. It is empty if there is one set, and `node` belongs to it. */
export function ofShortSets(members: Members, node: NodeId, counts: (id: NodeId) => boolean): string {
  if (!members.next && members.voters.includes(node)) return '';
  return setsOf(members)
    .filter((voters) => !hasMajorities({ voters }, counts))
    .map((voters) => ` of ${voters.join(' ')}`)
    .join(' or');
}
