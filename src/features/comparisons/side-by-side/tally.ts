/** Statistics for comparing the cost and progress of two runs. */
import type { Protocol } from '../../../engine/protocol.ts';
import type { Moment } from '../../../simulator/timeline/timeline.ts';

/** One number and what it counts. */
export interface Count {
  readonly name: string;
  readonly value: string;
}

/** Messages sent, decisions, replies and violations up to a moment. */
export function tallyOf({ facts, commitment, viewModel, epoch }: Protocol, moment: Moment): readonly Count[] {
  const { world, history, broken } = moment;
  const sent = world.nodes.reduce((sum, node) => sum + node.sent.reduce((a, b) => a + b, 0), 0);
  const ledger = commitment ? undefined : viewModel.ledger?.(world, history);
  const epochs = world.nodes.flatMap((node) => facts.node(node, world).epoch ?? []);
  const counts: Count[] = [{ name: 'messages sent', value: String(sent) }];
  if (epochs.length > 0) counts.push({ name: `highest ${epoch}`, value: String(Math.max(...epochs)) });
  if (commitment) counts.push({ name: 'decided', value: String(commitment.log(world, history).through) });
  if (ledger) {
    const chosen = ledger.rows.find((row) => row.chosen);
    counts.push({
      name: 'decided',
      value: chosen?.cells.find(({ state }) => state === 'accepted')?.value ?? 'nothing',
    });
  }
  counts.push({ name: 'properties violated', value: String(broken.length) });
  return counts;
}
