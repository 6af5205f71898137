/** The quorum of a Byzantine protocol whose replicas broadcast their votes. */
import type { QuorumNeed, SizeContext } from '../../engine/quorum.ts';
import { plural } from '../../engine/words.ts';
import { toleratedFaults } from './lies.ts';

/** `needed` is n − f unless a rule is off. */
export function byzantineQuorum(
  { size: n, idsOf }: SizeContext,
  needed: number,
  f = toleratedFaults(n),
): QuorumNeed {
  const caveat =
    n > 3 * f + 1
      ? ` It replaces the paper’s 2f + 1 = ${2 * f + 1}, because two sets of that size need not share a correct replica here.`
      : '';
  const says = `With ${plural(n, 'replica')}, f = ${f} and a quorum is n − f = ${n - f}.${caveat}`;
  return {
    voters: idsOf('server'),
    needed,
    noun: 'replica',
    isBroadcast: true,
    ...(needed === n - f && { says }),
  };
}
