/** Ways of writing a protocol that must either work or give a clear error. */
import { describe, expect, it } from 'vitest';
import { openRun } from '../../../playback/lab/open-run.ts';
import { send, set } from '../../../engine/effect.ts';
import { fingerprintOf } from '../../../engine/fingerprint.ts';
import type { Protocol } from '../../../engine/protocol.ts';
import { type Kind, rulesFor } from '../../../engine/rule.ts';
import type { Body } from '../../../engine/world.ts';
import { propertyOf } from '../../../protocols/kit/judging.ts';
import { buildProtocol } from '../../../protocols/kit/protocol.ts';
import { advance, latest, startRun } from '../../../simulator/drivers/run.ts';
import { setupOf } from '../../../simulator/drivers/setup.ts';
import type { SearchOutcome } from './search.ts';
import { outcomeOf } from '../../../../tools/testing/models/harness.ts';

/** N2 and N3 vote, and N1 collects the votes with a rule for any message. */
function voting<V>(
  empty: () => V,
  add: (votes: V, from: string) => V,
  isBad: (votes: V) => boolean,
): Protocol {
  const { onBoot, onAnyMessage } = rulesFor<{ votes: V }, Body>();
  const text = { cite: '', says: '' };
  const node: Kind<{ votes: V }> = {
    letter: 'N',
    initial: () => ({ votes: empty() }),
    durable: () => [],
    timers: () => ({}),
    rules: {
      'V.1': onBoot({ ...text, when: ({ id }) => id !== 'N1', then: () => [send('N1', { type: 'Vote' })] }),
      'V.2': onAnyMessage({ ...text, then: ({ self, from }) => [set({ votes: add(self.votes, from) })] }),
    },
  };
  return buildProtocol({
    id: 'voting',
    title: 'Voting',
    cite: '',
    kinds: { node },
    switches: { ANY: { says: '', rules: [], breaks: ['BAD'] } },
    properties: {
      BAD: propertyOf('BAD', { ...text, name: 'Bad' }, ({ after }) =>
        isBad((after.nodes[0]!.state as { votes: V }).votes) ? { says: 'bad', nodes: [] } : undefined,
      ),
    },
    scenarios: [{ id: 'three', title: 'Three', says: '', nodes: { node: 3 } }],
  });
}

const check = (protocol: Protocol, search: 'random' | 'exhaustive' = 'exhaustive'): SearchOutcome =>
  outcomeOf(protocol, (start) => openRun(protocol, { protocol: protocol.id, ...start }).run, {
    search,
    off: ['ANY'],
  });

function simulate(protocol: Protocol): unknown {
  const run = startRun(protocol, setupOf(protocol, { nodes: { node: 3 } }));
  advance(run, 1_000);
  return latest(run).world.nodes[0]!.state;
}

it('fires onAnyMessage for a type that no other rule names', () => {
  expect(
    simulate(
      voting(
        () => 0,
        (votes) => votes + 1,
        () => false,
      ),
    ),
  ).toEqual({ votes: 2 });
});

describe('exhaustive search tells states apart by', () => {
  const inOrder = (order: string): Protocol =>
    voting(
      () => new Set<string>(),
      (votes, from) => new Set(votes).add(from),
      (votes) => [...votes].join() === order,
    );
  it.each([
    ['a Set', inOrder('N2,N3')],
    ['the order of a Set', inOrder('N3,N2')],
    [
      'a Map',
      voting(
        () => new Map([['n', 0]]),
        (votes) => new Map([['n', votes.get('n')! + 1]]),
        (votes) => votes.get('n') === 2,
      ),
    ],
    [
      'a bigint',
      voting(
        () => 0n,
        (votes) => votes + 1n,
        (votes) => votes === 2n,
      ),
    ],
    [
      'the fields beside one named fingerprint',
      voting(
        () => ({ fingerprint: 1, n: 0 }),
        (votes) => ({ ...votes, n: votes.n + 1 }),
        ({ n }) => n === 2,
      ),
    ],
  ])('%s', (_, protocol) => {
    expect(check(protocol).found).toMatchObject({ property: 'BAD', length: 2 });
  });
});

it('gives equal fingerprints to equal sets and maps only', () => {
  expect(fingerprintOf(new Set([1, 2]))).toBe(fingerprintOf(new Set([2, 1])));
  const different = [
    new Set(),
    new Map(),
    {},
    new Set([1]),
    new Map([[1, 2]]),
    new Map([[2, 1]]),
    Infinity,
    -Infinity,
  ];
  expect(new Set(different.map(fingerprintOf)).size).toBe(different.length);
});

describe.each([
  [
    'push',
    () =>
      voting<string[]>(
        () => [],
        (votes, from) => (votes.push(from), votes),
        () => false,
      ),
    /Rule V.2 of N1 changed a state or message in place/,
  ],
  [
    'Set.add',
    () =>
      voting(
        () => new Set<string>(),
        (votes, from) => votes.add(from),
        () => false,
      ),
    /Rule V.2 of N1 changed/,
  ],
  [
    'a function in the state',
    () =>
      voting(
        () => () => 0,
        (votes) => votes,
        () => false,
      ),
    /contains a Function/,
  ],
  [
    'a WeakSet in the state',
    () =>
      voting(
        () => new WeakSet(),
        (votes) => votes,
        () => false,
      ),
    /contains a WeakSet/,
  ],
])('%s', (_, make, error) => {
  it('is an error in the simulator', () => expect(() => simulate(make())).toThrow(error));
  it.each(['random', 'exhaustive'] as const)('is an error in a %s search, even with a switch off', (search) =>
    expect(() => check(make(), search)).toThrow(error),
  );
});

it('warns when a rule throws while a switch is off', () => {
  const throwing = voting<number>(
    () => 0,
    () => {
      throw new Error('no such entry');
    },
    () => false,
  );
  expect(check(throwing).warnings.join()).toContain('a rule threw an error: no such entry');
});
