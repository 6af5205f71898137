/** The ring with room for certificates below each log. Lengths are in px. */
import type { Cluster } from '../../../../engine/world.ts';
import { type NetworkLayout, ringKind } from '../layout.ts';
import { layoutWithLogs, SEAL_ROW, TIGHT } from './layout.ts';

/** The width that a seal takes with its signer's name, and with its number alone. */
export const SEAL = { named: 22, brief: 15 };
/** A larger cluster shows only the current phase. */
const MOST_WITH_TWO_ROWS = 4;

/** Where seals do not fit, it has no `sealRows`, and votes are dots. */
export function layoutWithSeals(
  width: number,
  height: number,
  cluster: Cluster,
  isCompact = false,
  areClientsApart = false,
): NetworkLayout | undefined {
  const ring = cluster.byKind.get(ringKind(cluster)) ?? [];
  const sealRows = isCompact || width < TIGHT || ring.length > MOST_WITH_TWO_ROWS ? 1 : 2;
  const layout = layoutWithLogs(width, height, cluster, isCompact, areClientsApart, 4 + sealRows * SEAL_ROW);
  // A certificate has the signatures of more than two thirds.
  const needed = SEAL.brief * Math.floor((2 * ring.length) / 3 + 1);
  return layout && layout.places.get(ring[0]!)!.holdings!.width >= needed
    ? { ...layout, sealRows }
    : layoutWithLogs(width, height, cluster, isCompact, areClientsApart);
}
