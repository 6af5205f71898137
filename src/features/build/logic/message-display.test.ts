import { expect, it } from 'vitest';
import type { Program } from '../../../api/handlers/program.ts';
import type { Message, World } from '../../../engine/world.ts';
import { messageDisplay } from './message-display.ts';

const display = messageDisplay(
  { handlers: ['onStart', 'onVote', 'onVoteReply'], timers: {} } as unknown as Program,
  'term',
);

it.each([
  [
    { type: 'Vote', term: 2, pre: true },
    { shape: 'request', tone: 'epoch', epoch: 2, says: 'A to B: Vote, term 2, pre true.' },
  ],
  [{ type: 'Vote' }, { label: 'Vote', tone: 'accent', says: 'A to B: Vote.' }],
  [{ type: 'VoteReply', granted: true }, { shape: 'success' }],
  [{ type: 'VoteReply', granted: false }, { shape: 'refusal' }],
  [{ type: 'VoteReply', granted: true, pre: false }, { shape: 'request' }],
  [{ type: 'Append', entries: [] }, { shape: 'heartbeat' }],
  [
    { type: 'Append', entries: [1] },
    { shape: 'request', glyph: 'Append' },
  ],
])('draws %j', (body, expected) => {
  expect(display({ from: 'A', to: 'B', body } as unknown as Message, {} as World)).toMatchObject(expected);
});
