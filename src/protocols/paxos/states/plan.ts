/** Finds a Paxos run that ends in given acceptor states, one ballot at a time. */
import type { Options } from '../../../engine/world.ts';
import { boundsInWords, cheapestPath } from '../../kit/states/cheapest-path.ts';
import { type NotFound, type Planned, rowsWhere } from '../../kit/states/model.ts';
import { quorumsOf } from '../roles.ts';
import { type AcceptorRow, type LastVote, quorumFor, rowsOf, unusedValue, valuesOf } from './acceptors.ts';
import { type PlannedBallot, playBallot } from './moves.ts';

interface State {
  /** How many of the ballot numbers have been decided. */
  readonly done: number;
  readonly votes: readonly LastVote[];
  readonly ballot?: PlannedBallot;
}

export const belowOffset = (ballots: readonly number[], { first }: Options): NotFound | undefined =>
  ballots.some((n) => n <= Number(first))
    ? { kind: 'not found', says: `Ballots start above ${first} here. Lower the option “Ballot offset”.` }
    : undefined;

export function plan(rows: readonly AcceptorRow[], options: Options): Planned | NotFound {
  const { phase1 } = quorumsOf(options, rows.length);
  const shown = rows.flatMap(({ np, na }) => [np, na]).filter((n) => n > 0);
  const tooLow = belowOffset(shown, options);
  if (tooLow) return tooLow;
  // A vote that has since been overwritten can explain a later proposal, so ballots that left no trace are tried too.
  const numbers = [...new Set(shown.flatMap((n) => [n, n + 1]))].sort((a, b) => a - b);

  function next({ done, votes }: State): [State, number][] {
    const n = numbers[done]!;
    const promising = rowsWhere(rows, ({ np }) => np === n);
    const voters = rowsWhere(rows, ({ na }) => na === n);
    const extras = [[], ...rowsWhere(rows, ({ na }) => na > n).map((row) => [row])];
    const values = valuesOf(voters.length > 0 ? [rows[voters[0]!]!] : rows);
    const proposals = values.flatMap((value) => {
      const quorum = quorumFor(votes, value, phase1, (row) => rows[row]!.np >= n);
      return extras.flatMap((extra): [State, number][] => {
        const accepting = [...voters, ...extra].sort((a, b) => a - b);
        if (!quorum || accepting.length === 0) return [];
        const after = votes.map((vote, row) => (accepting.includes(row) ? { na: n, va: value } : vote));
        const ballot = { n, value, quorum, accepting, prepared: [...quorum, ...promising] };
        return [[{ done: done + 1, votes: after, ballot }, extra.length]];
      });
    });
    if (voters.length > 0) return proposals;
    const ballot = { n, value: unusedValue(rows), prepared: promising, quorum: [], accepting: [] };
    return [[{ done: done + 1, votes, ...(promising.length > 0 && { ballot }) }, 0], ...proposals];
  }

  const path = cheapestPath<State>({
    start: { done: 0, votes: rows.map(() => ({ na: 0, va: null })) },
    key: ({ done, votes }) => `${done} ${votes.map(({ na, va }) => `${na}:${va}`).join()}`,
    isGoal: ({ done }) => done === numbers.length,
    next,
  });
  if (typeof path === 'string')
    return {
      kind: 'not found',
      says: boundsInWords(
        path,
        'with the ballots shown and the one after each, and at most one overwritten vote per ballot',
      ),
    };
  return {
    kind: 'planned',
    script(recorder) {
      for (const { ballot } of path) if (ballot) playBallot(recorder, ballot);
      return rowsOf(recorder.world).every(
        ({ np, na, va }, row) => np === rows[row]!.np && na === rows[row]!.na && va === rows[row]!.va,
      );
    },
  };
}
