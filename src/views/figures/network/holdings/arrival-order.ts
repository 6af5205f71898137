/** A node's state does not say in which order its votes came. The run does, and so a seal can keep its slot. */
import { displayName, type EntryCertificate } from '../../../../engine/view-model.ts';
import type { NodeId } from '../../../../engine/world.ts';
import type { LogSource } from '../../../shared/value/entries.ts';

/** How many moments are searched. Older votes come first. */
const LOOKBACK = 400;

/** The proposer stays first, and the node's own vote follows. */
export function inArrivalOrder(
  certificate: EntryCertificate,
  node: NodeId,
  index: number,
  { branch, moment, viewModel }: LogSource,
): EntryCertificate {
  const { name, signers, isProposedByFirst } = certificate;
  const ranks = new Map<NodeId, number>();
  for (const past of branch?.moments.slice(Math.max(0, moment.index - LOOKBACK), moment.index + 1) ?? []) {
    const { message } = past;
    if (
      message?.to === node &&
      past.action?.kind === 'deliver' &&
      displayName(viewModel, message.body.type) === name &&
      viewModel.instanceOf?.(message)?.sequenceNumber === index
    )
      ranks.set(message.from, past.index);
  }
  ranks.set(node, -1);
  if (isProposedByFirst) ranks.set(signers[0]!, -2);
  return { ...certificate, signers: signers.toSorted((a, b) => (ranks.get(a) ?? 0) - (ranks.get(b) ?? 0)) };
}
