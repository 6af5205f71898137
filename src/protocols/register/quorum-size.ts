/** The sizes of the register's quorums. */
import type { Options } from '../../engine/world.ts';

/** The read or write quorum size among `all` replicas. R + W = N + 1, so the two always intersect. */
export function quorumSize(options: Options, all: number, phase: 'reads' | 'writes'): number {
  const chosen = Number(options.reads);
  if (chosen === 0) return Math.floor(all / 2) + 1;
  const reads = Math.min(all, chosen);
  return phase === 'reads' ? reads : all + 1 - reads;
}
