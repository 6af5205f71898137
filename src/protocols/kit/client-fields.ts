/** A client's inspector fields. */
import type { Field } from '../../engine/view-model.ts';
import type { ClientState } from './client.ts';
import { field } from './field.ts';

export function clientFields(state: ClientState): readonly Field[] {
  const { pending, queue, nextSeq, leaderHint } = state;
  return [
    field(
      'pending',
      pending ? `#${pending.seq} ${pending.command} at ${pending.to}` : null,
      true,
      'The outstanding request.',
    ),
    field('queue', queue.map(({ command }) => command).join(' '), true, 'Requests not yet sent.'),
    field('nextSeq', nextSeq, true, 'The next request number. A retry reuses its number.'),
    field('leaderHint', leaderHint, true, 'The last known leader.'),
  ];
}
