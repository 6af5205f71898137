import { expect, it } from 'vitest';
import type { Membership, VotingSet } from '../../../engine/view-model.ts';
import { othersInWords, setsInWords } from './membership.ts';

const set = (kind: VotingSet['kind'], members: string, by = '') =>
  ({ kind, needed: 2, members: [...members], by: [...by] }) as VotingSet;

it('names both halves of a joint configuration, and who is in both or neither', () => {
  const joint = {
    sets: [set('old', 'ABC', 'A'), set('new', 'BCD', 'A')],
    learners: ['E'],
    outside: ['F'],
  } as unknown as Membership;
  expect(setsInWords(joint).map(({ name, needed }) => `${name}: ${needed}`)).toEqual([
    'old: quorum 2 of A B C',
    'new: quorum 2 of B C D',
  ]);
  expect(othersInWords(joint)).toEqual(['in both: B C', 'catching up: E', 'not members: F']);
  expect(othersInWords({ ...joint, sets: [set('now', 'ABC')], learners: [], outside: [] })).toEqual([]);
});

it('says who uses another configuration, and which of them need a second quorum', () => {
  const sets = [
    set('other', 'ABC', 'AB'),
    set('other', 'BCD', 'B'),
    set('other', 'DEF', 'DEF'),
    set('other', 'GH'),
  ];
  expect(setsInWords({ sets }).map(({ name, needed }) => `${name}: ${needed}`)).toEqual([
    'at A and B: quorum 2 of A B C (at B also 2 of B C D)',
    'at B: quorum 2 of B C D and 2 of A B C',
    'at 3 servers: quorum 2 of D E F',
    'elsewhere: quorum 2 of G H',
  ]);
});
