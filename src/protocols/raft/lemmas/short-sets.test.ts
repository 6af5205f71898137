import { expect, it } from 'vitest';
import { ofShortSets } from './majority.ts';

const voters = ['S1', 'S2', 'S3'];

it.each([
  [{ voters }, 'S1', ''],
  [{ voters: ['S2', 'S3'] }, 'S1 S3', ' of S2 S3'],
  [{ voters, next: ['S1', 'S2'] }, 'S1 S3', ' of S1 S2'],
  [{ voters, next: ['S1', 'S2'] }, 'S1', ' of S1 S2 S3 or of S1 S2'],
])('in %j, the votes of %s are no majority%s', (members, votes, words) => {
  expect(ofShortSets(members, 'S1', (id) => votes.includes(id))).toBe(words);
});
