import { summaries } from 'virtual:summaries';
import { expect, it } from 'vitest';
import { broadcast } from '../../../protocols/broadcast/broadcast.ts';
import { summarize } from './summary.ts';

it.each(Object.entries(summaries))(
  'describes the model, state and exactly the messages of %s',
  (_, { notes, messages, state }) => {
    expect(Object.keys(notes!.messages).sort()).toEqual(messages.map(({ name }) => name).sort());
    expect(state.length).toBeGreaterThan(0);
    for (const text of [notes!.purpose, notes!.faults, notes!.network, notes!.liveness])
      expect(text).toMatch(/\.$/);
  },
);

it('divides Raft’s state as Figure 2 of the paper does', () => {
  const fields = new Map(summaries.raft!.state).get('server')!;
  expect(Object.fromEntries(fields.map(({ name, durable }) => [name, durable]))).toMatchObject({
    currentTerm: true,
    votedFor: true,
    log: true,
    commitIndex: false,
    lastApplied: false,
    nextIndex: false,
    matchIndex: false,
  });
});

it('summarizes a protocol from its definition alone', () => {
  const { messages, state } = summarize(broadcast);
  expect(messages).toMatchObject([
    { name: 'Data', fields: ['news'] },
    { name: 'Ack', fields: [] },
  ]);
  expect(state).toMatchObject([
    [
      'node',
      [
        { name: 'value', durable: true },
        { name: 'acked', durable: false },
      ],
    ],
  ]);
});
