/** The operations panel: intervals and linearization points. */
import type { OperationBar, Operations, ViewModel } from '../../engine/view-model.ts';
import { type NodeId, nodeOf, type World } from '../../engine/world.ts';
import { claim, unless } from '../kit/phrases.ts';
import { contradiction, linearization } from '../kit/linearizable.ts';
import { outcomeInWords, type QueueingClient } from './client-queue.ts';
import { type RegisterHistory } from './history.ts';
import { sequentialOrder } from './sequential.ts';
import { FIRST } from './state.ts';

export function operations(_: World, history: unknown): Operations | undefined {
  const { asked, time } = history as RegisterHistory;
  const order = linearization(asked, FIRST.value);
  const few = order ? [] : contradiction(asked, FIRST.value);
  // Each linearization point is as early as the order allows.
  const at = new Map<unknown, number>();
  // An unfinished write that no read has returned need not have taken effect.
  const visible = order?.filter(
    ({ to, value }) => to < Infinity || asked.some((one) => one.kind === 'read' && one.value === value),
  );
  visible?.reduce((last, one) => {
    const moment = Math.max(last + 0.1, one.from + 0.2);
    at.set(one, moment);
    return moment;
  }, 0);
  return {
    until: time + 1,
    bars: asked.map((one): OperationBar => ({
      client: one.client,
      text: one.kind === 'write' ? `write ${one.value}` : one.to === Infinity ? 'read' : `read ${one.value}`,
      from: one.from,
      ...(one.to < Infinity && { to: one.to }),
      ...(at.has(one) && { at: at.get(one)! }),
      ...(few.includes(one) && { violates: true }),
    })),
    says: asked.every(({ to }) => to === Infinity)
      ? 'No operation has completed.'
      : order
        ? 'Linearizable: each operation could have taken effect at its dot.'
        : 'Not linearizable: the operations marked × have no valid order.',
  };
}

/** A claim about a client's last result. */
const doneClaim = claim<{ node: NodeId; choice: 'read' | 'written'; text: string }>(
  '{node} has read|written {text}',
  'C2 has read 7',
  ({ world }, { node, choice, text }) => {
    const { now, last } = nodeOf(world, node).state as QueueingClient;
    const word = choice === 'read' ? 'read' : 'write';
    return unless(
      now === null && last === `${word} ${text}`,
      now ? 'its operation is still in progress' : last || 'it has completed no operation',
    );
  },
);

export const clientClaims = [
  doneClaim,
  claim<{ number: number; node: NodeId; word: string }>(
    'operation {number} of {node} completed with {word}',
    'operation 1 of C2 completed with 7',
    ({ history }, { number, node, word }) => {
      const operation = (history as RegisterHistory).asked.filter(({ client }) => client === node)[
        number - 1
      ];
      if (!operation || operation.to === Infinity) return 'it has not completed';
      return unless(operation.value === word, `its value is ${operation.value}`);
    },
  ),
  claim('the history is sequentially consistent', 'the history is sequentially consistent', ({ history }) =>
    unless(
      sequentialOrder((history as RegisterHistory).asked) !== undefined,
      'no order of its operations is legal',
    ),
  ),
  claim<{ node: NodeId }>('{node} is waiting', 'C1 is waiting', ({ world }, { node }) =>
    unless(
      Boolean((nodeOf(world, node).state as QueueingClient).now),
      `${node} has no operation in progress`,
    ),
  ),
];

export const keyEventText: NonNullable<ViewModel['keyEventText']> = ({ kind, subject, value }) =>
  kind === 'completed' ? `${subject} is done (${outcomeInWords(value as string)}).` : undefined;
