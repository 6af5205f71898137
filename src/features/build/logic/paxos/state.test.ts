import { expect, it } from 'vitest';
import { acceptedBy, isSameProposal, stateProblem } from './state.ts';

const fresh = { acceptedBallot: null, acceptedValue: null, learned: null };

it('compares proposals by ballot and value', () => {
  const proposal = (acceptedBallot: unknown, acceptedValue: string) =>
    acceptedBy({ ...fresh, acceptedBallot, acceptedValue });
  expect(acceptedBy(fresh)).toBeUndefined();
  expect(
    [proposal([1], 'cat'), proposal([2], 'cat'), proposal([1], 'dog')].map((other) =>
      isSameProposal(proposal([1], 'cat'), other),
    ),
  ).toEqual([true, false, false]);
});

it('requires a ballot once a value is accepted, and values that are text', () => {
  expect(stateProblem(fresh)).toBeUndefined();
  expect(stateProblem({ ...fresh, acceptedBallot: 0, acceptedValue: 'cat' })).toBeUndefined();
  expect(stateProblem({ ...fresh, acceptedValue: 'cat' })).toContain('acceptedBallot');
  expect(stateProblem({ ...fresh, acceptedBallot: undefined })).toContain('acceptedBallot');
  expect(stateProblem({ ...fresh, learned: 1 })).toContain('learned');
});
