import { expect, it } from 'vitest';
import { firstViolations } from '../../../../../tools/testing/judge-states.ts';
import { historyAt, propertiesAt } from './properties.ts';
import { readCommand, STAGE } from './state.ts';

const INITIAL = {
  role: 'follower',
  currentTerm: 1,
  log: [],
  commitIndex: 0,
  $commands: [],
  $applied: [],
  $replies: [],
};
type Changes = Parameters<typeof firstViolations>[3];
const violated = (changes: Changes, stage: number = STAGE.clients) =>
  firstViolations(historyAt(stage), propertiesAt(stage), INITIAL, changes);
/** `1:A1` is an entry of term 1 with the command A1. */
const logOf = (text: string) =>
  text.split(' ').map((entry) => ({ term: Number(entry[0]), command: readCommand(entry.slice(2)) }));
const [A1, B1] = ['A1', 'B1'].map(readCommand);
const COMMITS: Changes[number] = ['S1', { role: 'leader', log: logOf('1:A1 1:B1'), commitIndex: 2 }];

it('accepts a correct run, in which an uncommitted entry is replaced', () => {
  expect(
    violated([
      ['S3', { log: logOf('1:A1 1:B1 1:C1') }],
      COMMITS,
      ['S1', { $applied: [A1, B1], $replies: [{ command: B1, result: 2 }] }],
      ['S2', { role: 'leader', currentTerm: 2, log: logOf('1:A1 1:B1 2:D1') }],
      ['S3', { currentTerm: 2, log: logOf('1:A1 1:B1 2:D1'), commitIndex: 2 }],
    ]),
  ).toEqual([]);
});

it.each<[string, Changes]>([
  ['LEADER: S1 and S2 both became leader of term 1', [COMMITS, ['S2', { role: 'leader' }]]],
  ['TERM: S1 went back from term 1 to term 0', [['S1', { currentTerm: 0 }]]],
  ['MATCH: At index 1, S2 has B1 and S1 has A1', [COMMITS, ['S2', { log: logOf('1:B1') }]]],
  [
    'MATCH: S2 and S1 agree at index 2, but not before it',
    [
      ['S1', { log: logOf('1:A1 3:B1') }],
      ['S2', { log: logOf('2:A1 3:B1') }],
    ],
  ],
  [
    'KEPT: S1 deleted A1 at index 1 while it was the leader',
    [
      ['S1', { role: 'leader', log: logOf('1:A1') }],
      ['S1', { log: [] }],
    ],
  ],
  [
    'KEPT: S2 deleted A1 at index 1, although its leader, S1',
    [COMMITS, ['S2', { log: logOf('1:A1') }], ['S2', { log: [] }]],
  ],
  [
    'COMPLETE: S1 committed A1 at index 1. Later S2 became leader of term 2',
    [COMMITS, ['S2', { role: 'leader', currentTerm: 2 }]],
  ],
  [
    'COMPLETE: S1 committed A1 at index 1, but S2 already leads',
    [['S2', { role: 'leader', currentTerm: 2 }], COMMITS],
  ],
  ['AGREE: S2 has commitIndex 1, but its log has 0 entries', [['S2', { commitIndex: 1 }]]],
  [
    'AGREE: S1 committed A1 of term 1 at index 1, but S2 counts B1',
    [COMMITS, ['S2', { log: logOf('2:B1'), commitIndex: 1 }]],
  ],
  ['APPLY: S1 applied A1 twice', [COMMITS, ['S1', { $applied: [A1, A1] }]]],
  ['APPLY: S1 applied B1 without applying A1', [COMMITS, ['S1', { $applied: [B1] }]]],
  ['APPLY: S1 applied A1 before it was committed', [['S1', { $applied: [A1] }]]],
  ['REPLY: S1 replied to A1 before', [['S1', { $replies: [{ command: A1, result: 1 }] }]]],
  [
    'REPLY: S1 told client B that B1 got ticket 1, but it got ticket 2',
    [COMMITS, ['S1', { $replies: [{ command: B1, result: 1 }] }]],
  ],
])('reports %s', (expected, changes) => {
  expect(violated(changes)).toEqual([expect.stringContaining(expected)]);
});

it('checks a property from its own stage on, and ignores a reply that comes too late', () => {
  expect(
    [STAGE.commitment - 1, STAGE.commitment].map(
      (stage) => violated([['S2', { commitIndex: 1 }]], stage).length,
    ),
  ).toEqual([0, 1]);
  expect(violated([['S1', { $commands: ['A2'], $replies: [{ command: A1, result: 9 }] }]])).toEqual([]);
});
