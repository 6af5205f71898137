import { expect, it } from 'vitest';
import { firstViolations } from '../../../../../tools/testing/judge-states.ts';
import { history, propertiesAt } from './properties.ts';
import { STAGE } from './state.ts';

const INITIAL = { acceptedBallot: null, acceptedValue: null, learned: null, $commands: ['cat', 'dog'] };
type Changes = Parameters<typeof firstViolations>[3];
const violated = (changes: Changes, stage: number = STAGE.rivals) =>
  firstViolations(history, propertiesAt(stage), INITIAL, changes);
const accept = (acceptedBallot: number, acceptedValue: string | null, ...ids: readonly string[]): Changes =>
  ids.map((id) => [id, { acceptedBallot, acceptedValue }]);
const CHOSEN = accept(1, 'cat', 'S1', 'S2');
const LEARNS: Changes[number] = ['S1', { learned: 'cat' }];

it('accepts a value that is chosen twice, learned, and then no longer kept', () => {
  expect(
    violated([
      ...accept(0, 'dog', 'S3'),
      ...CHOSEN,
      ...accept(2, 'cat', 'S2', 'S3'),
      LEARNS,
      ...accept(2, null, 'S1'),
    ]),
  ).toEqual([]);
});

it.each<[string, Changes]>([
  ["VALID: S1 accepted 'owl'", accept(1, 'owl', 'S1')],
  [
    'AGREE: Two values are chosen: S1 and S2 accepted cat in ballot 1, and S2 and S3 accepted dog in ballot 2',
    [...CHOSEN, ...accept(2, 'dog', 'S3', 'S2')],
  ],
  ['KEPT: S1 had accepted cat', [...CHOSEN, ...accept(1, null, 'S1')]],
  ['BALLOT: Ballot 1 has two values', [...CHOSEN, ...accept(1, 'dog', 'S3')]],
  ['LEARN: S1 had learned cat', [...CHOSEN, LEARNS, ['S1', { learned: null }]]],
  ['LEARN: S3 learned dog, but cat is chosen', [...CHOSEN, ['S3', { learned: 'dog' }]]],
  ['no server has accepted it', [LEARNS]],
  ['only S1 accepted it', [...accept(1, 'cat', 'S1'), LEARNS]],
  [
    'no majority has accepted it in the same ballot',
    [...accept(1, 'cat', 'S1'), ...accept(2, 'cat', 'S2'), LEARNS],
  ],
])('reports %s', (expected, changes) => {
  expect(violated(changes)).toEqual([expect.stringContaining(expected)]);
});

it('allows two values in a ballot before there are rival proposers', () => {
  expect(violated([...CHOSEN, ...accept(1, 'dog', 'S3')], STAGE.rivals - 1)).toEqual([]);
});
