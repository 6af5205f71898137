import { expect, it } from 'vitest';
import { exactToken, pairsOf, spelledOut, stemsOf, wordsOf } from './tokens.ts';

it('folds case, accents and possessives, and keeps a formula in one word', () => {
  expect(wordsOf('Raft’s naïve nextIndex doesn’t need 3f + 1')).toEqual([
    'raft',
    'naive',
    'nextindex',
    'doesnt',
    'need',
    '3f+1',
  ]);
  expect(wordsOf('?!')).toEqual([]);
});

it('matches inflections and compounds, without stop words', () => {
  expect(stemsOf(['the', 'leaders', 'voted'])).toEqual(stemsOf(['leader', 'voting']));
  expect(pairsOf(wordsOf('a pre-vote is sent'))).toEqual(stemsOf(['prevote']));
  expect(exactToken(['the', 'view', 'changes'])).toBe('=viewchange');
});

it('spells out single digits only', () => {
  expect(['0', '4', '9', '10', '2pc', 'four'].map(spelledOut)).toEqual([
    'zero',
    'four',
    'nine',
    '10',
    '2pc',
    'four',
  ]);
});
