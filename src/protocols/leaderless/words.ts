/** Narration that the virtual and the real leader share. */
import type { Fired } from '../../engine/view-model.ts';
import type { NodeId, World } from '../../engine/world.ts';
import { andSends, noted } from '../kit/byzantine-narration.ts';

/** Narrates what `acceptProposal` did with the value from `leader`. */
export function describeAccepted(
  t: { readonly id: NodeId; readonly fired: Fired; readonly world: World },
  leader: string,
): string {
  const value = (noted(t, 'backed') ?? noted(t, 'repeated'))?.because;
  if (value === undefined) return `${t.id} has no valid proposal from ${leader}.`;
  if (noted(t, 'repeated'))
    return `${t.id} gets ${value} from ${leader}, but has already accepted a value in this ballot.`;
  const next = t.world.off.includes('LSW-BACK') ? 'votes for it at once' : 'echoes it in a 2av';
  return `${t.id} accepts ${value} from ${leader}${andSends(t, next)}.`;
}
