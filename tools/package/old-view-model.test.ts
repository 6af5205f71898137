import { readFileSync } from 'node:fs';
import { transformSync } from 'esbuild';
import { expect, it } from 'vitest';
import { withCurrentNames } from '../../src/engine/old-names.ts';
import type { Protocol } from '../../src/engine/protocol.ts';
import type { ViewModel } from '../../src/engine/view-model.ts';

// `released-protocol.test.ts` type-checks the same file against the package's declarations.
const source = readFileSync('tools/package/fixtures/old-view-model.ts.txt', 'utf8');
const { code } = transformSync(source, { loader: 'ts' });
const written = (await import(`data:text/javascript,${encodeURIComponent(code)}`)) as Pick<
  Protocol,
  'viewModel' | 'adversary'
>;
const { viewModel, adversary } = withCurrentNames({ ...written });

const value = { text: 'A', tone: 'ok' };
const signatures = [{ signer: 'N1', isValid: true }];
/** A copy, which has none of the old keys that the result keeps for reading. */
const resultOf = (query: keyof ViewModel, of = viewModel): unknown =>
  JSON.parse(JSON.stringify((of[query] as (argument: object) => unknown)({ from: 'N1' }) ?? null));

it('renames the constants of a view model', () => {
  expect(viewModel).toMatchObject({
    scenery: 'ticket-office',
    positionName: 'slot',
    phases: [{ perSequenceNumber: true }],
  });
});

it.each<[keyof ViewModel, object]>([
  ['nodeDisplay', { received: [value], timer: 'tick' }],
  ['messageDisplay', { shape: 'heartbeat', value, original: value, signatures }],
  ['log', { snapshot: { index: 1 } }],
  ['operations', { bars: [{ violates: true }] }],
  ['instanceOf', { label: 'N1', sequenceNumber: 1, value: 'A' }],
  ['faultBound', { holds: true }],
  ['electable', [{ ineligible: 'down', votes: [], counts: [{ granted: 1 }] }]],
  [
    'received',
    {
      rows: [
        {
          cells: [
            {
              value,
              moreValues: [value],
              majority: value,
              original: value,
              signatures,
              relayed: [{ relayed: [] }],
            },
          ],
        },
      ],
    },
  ],
  [
    'valency',
    {
      initialStates: [{ inputs: ['0'], reachable: ['0'], bivalentChance: 0 }],
      values: ['0'],
      choices: [{ reachable: [] }],
    },
  ],
])('gives the result of %s the current keys', (query, expected) => {
  expect(resultOf(query)).toMatchObject(expected);
});

it('renames the queries whose results have no old keys', () => {
  expect([resultOf('absentNode'), resultOf('signal')]).toEqual(['N2', null]);
});

it('renames inside the functions of a result, and lets the user still read the old key', () => {
  const cell = viewModel.decided!({} as never, undefined).at(1);
  expect(cell).toEqual({ text: 'A', repliedTo: 'C1' });
  expect(cell).toHaveProperty('told', 'C1');
});

it('renames the queries that are loaded on demand', async () => {
  expect(viewModel.lazy!.queries).toEqual(['quorumProgress']);
  const loaded = { ...viewModel, ...(await viewModel.lazy!.load()) };
  expect(resultOf('quorumProgress', loaded)).toMatchObject([{ tallies: [{ responses: [] }] }]);
});

it('renames how an adversary tampers with messages', () => {
  const [message, world] = [{ body: { type: 'A' } } as never, {} as never];
  expect(adversary!.tampering!.replacements(message, world)).toEqual(['B']);
  expect(adversary!.tampering!.rewrite(message, 'B', world)).toEqual({ type: 'B' });
});
