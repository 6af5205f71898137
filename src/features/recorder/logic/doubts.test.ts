import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import {
  a,
  after,
  appends,
  b,
  call,
  copied,
  elected,
  type Lines,
  saved,
  stands,
  started,
  unsaved,
  votes,
} from '../../../../tools/recordings/lines.ts';
import { verdictOnPrefix } from '../../../../tools/recordings/prefixes.ts';
import { readRecording, recordingText, verdictOnText } from '../../../../tools/recordings/text.ts';

const sample = (name: string) => readFileSync(`tools/recordings/samples/${name}.jsonl`, 'utf8');

it.each([
  ['leader-skips-entry', 'request-shows-log', 'S0'],
  ['vote-never-cleared', 'vote-is-granted', 'S2'],
  ['later-term-ignored', 'term-is-adopted', 'S0'],
  ['applied-twice', 'applied-in-order', 'S0'],
])('finds in %s that %s is broken by %s', (name, rule, server) => {
  expect(verdictOnText(sample(name)).tests).toMatchObject([{ violation: { rule, server }, doubts: [] }]);
});

it.each(['first-snapshot', 'pre-vote'])('finds nothing in any prefix of %s', (name) => {
  const test = readRecording(sample(name)).tests[0]!;
  const found = test.events.flatMap((_, at) => {
    const { violation, doubts } = verdictOnPrefix(test, at + 1);
    return [violation ?? [], doubts].flat();
  });
  expect(found).toEqual([]);
  expect(
    verdictOnText(sample(name)).tests[0]!.notChecked.filter(({ why }) => !/no (server|command)/.test(why)),
  ).toEqual([]);
});

it('takes a field of any kind as the mark of a pre-vote', () => {
  const text = sample('pre-vote').replaceAll('"pre"', '"first"');
  expect(verdictOnText(text).tests[0]!.doubts).toHaveLength(1);
  expect(verdictOnText(text, { 'RequestVote.preVote': 'phase' }).tests[0]).toMatchObject({
    violation: undefined,
    doubts: [],
    notes: [],
  });
});

it('asks whether a vote is not recorded, or its field means something else', () => {
  const forgets = votes(1, 0, 1, saved(1, { currentTerm: 1 }));
  const { violation, doubts } = verdictOnText(recordingText([...started, ...stands(0, 1), ...forgets]))
    .tests[0]!;
  expect(violation).toBeUndefined();
  expect(doubts[0]!.readings).toMatchObject([
    { choices: { votedFor: 'votedFor' }, violation: { rule: 'vote-is-recorded' } },
    { choices: { votedFor: null }, violation: undefined },
  ]);
});

it('asks how a program counts that begins at -1 and goes on from 1', () => {
  const first = appends(1, { prevLogIndex: -1, entries: [a] }, saved(1, { log: [a] }));
  const second = appends(1, { prevLogIndex: 1, prevLogTerm: 1, entries: [b] }, saved(1, { log: [a, b] }));
  const text = recordingText([...elected, ...first, ...second]);
  expect(verdictOnText(text).mapping.find(({ field }) => field === 'log')?.remark).toBe(
    'log may count from 0 or from 1',
  );
  expect(verdictOnText(text, { firstIndex: '1' }).tests[0]).toMatchObject({
    violation: undefined,
    notes: [],
  });
  expect(() => verdictOnText(text, { firstIndex: '2' })).toThrow('0 or 1');
});

describe('a snapshot through index 2 that keeps too much', () => {
  const c = { term: 1, command: 'c' };
  const compacted: Lines = [
    copied,
    unsaved(0, { commitIndex: 2 }),
    saved(0, { log: [a, b, c] }),
    saved(0, { lastIncludedIndex: 2, log: [a, b, c].slice(1) }),
  ].flat();
  const sendsBy = (prevLogIndex: number) =>
    call(0, 2, 'AppendEntries', { term: 1, prevLogIndex, prevLogTerm: 1, entries: [c] }, [], {}).slice(0, 1);

  it('is no violation while it may be a placeholder', () => {
    expect(after(compacted, sendsBy(2))).toMatchObject({ violation: undefined, doubts: [] });
  });

  it('has two readings once the requests count otherwise', () => {
    const { violation, doubts } = after(compacted, sendsBy(3));
    expect(violation).toBeUndefined();
    expect(doubts[0]!.readings).toMatchObject([
      { choices: { 'log.start': 'lastIncludedIndex' }, violation: undefined },
      {
        choices: { 'log.start': 'lastIncludedIndex+1' },
        violation: {
          says: 'S0 takes a snapshot through index 2, and index 3 then holds the entry that had index 2.',
        },
      },
    ]);
  });

  it('is a violation if no convention explains it, and the requests confirm the offset', () => {
    const d = { term: 1, command: 'd' };
    const steps = [
      appends(1, { entries: [a, b, c] }, saved(1, { log: [a, b, c] })),
      unsaved(0, { commitIndex: 3 }),
      saved(0, { lastIncludedIndex: 3, log: [b, c, d] }),
    ];
    expect(after(saved(0, { log: [a, b, c, d] }), ...steps).violation).toBeUndefined();
    expect(after(saved(0, { log: [a, b, c, d] }), ...steps, sendsBy(4)).violation?.rule).toBe(
      'snapshot-keeps-entries',
    );
  });
});
