/** Tests of the generals' view models. */
import { describe, expect, it } from 'vitest';
import { act, advance, latest, startRun } from '../../simulator/drivers/run.ts';
import { setupOf } from '../../simulator/drivers/setup.ts';
import type { ReceivedCell, ReceivedRow } from '../../engine/view-model.ts';
import type { Protocol } from '../../engine/protocol.ts';
import { fingerprintOf } from '../../engine/fingerprint.ts';
import { perform } from '../../engine/perform.ts';
import { nodeOf, type Options } from '../../engine/world.ts';
import { generals } from './generals.ts';
import { received } from './received-table.ts';
import { signed } from './signed.ts';

/** The global state after running these strategies for some virtual ms. */
function at(
  protocol: Protocol,
  n: number,
  lies: Readonly<Record<string, string>>,
  ms = 1000,
  options: Options = {},
) {
  const run = startRun(protocol, setupOf(protocol, { nodes: { commander: 1, lieutenant: n - 1 }, options }));
  let { world } = latest(run);
  for (const [node, way] of Object.entries(lies))
    world = perform(protocol, world, { kind: 'turn', node, way }).world;
  const changed = { ...run, branch: { ...run.branch, moments: [{ ...latest(run), world }] } };
  advance(changed, ms);
  return latest(changed).world;
}

const cellText = (cell: ReceivedCell | undefined): string =>
  cell === undefined
    ? '·'
    : `${cell.value?.text ?? (cell.missing ? '∅' : '…')}${cell.original ? `(${cell.original.text})` : ''}${cell.majority ? `=${cell.majority.text}` : ''}`;

const rowText = ({ cells, result, why, traitor }: ReceivedRow): string =>
  `${cells.map(cellText).join(' ')} → ${result?.text ?? '?'} ${why}${traitor ? ' (traitor)' : ''}`;

const tableOf = (
  protocol: Protocol,
  world: Parameters<NonNullable<Protocol['viewModel']['received']>>[0],
) => {
  const { rows, says, columns, result } = protocol.viewModel.received!(world)!;
  return { rows: rows.map(rowText), says, columns: columns.map(({ label }) => label), result };
};

describe('The values that each node received, by sender', () => {
  it('matches the example of the traitorous commander', () => {
    const world = at(generals, 4, { C: 'tells L1 ATTACK, L2 EAT, L3 NAP' });
    expect(tableOf(generals, world)).toEqual({
      columns: ['from the commander', 'from L1', 'from L2', 'from L3'],
      rows: [
        'ATTACK=RETREAT · EAT=EAT NAP=NAP → RETREAT no majority',
        'EAT(ATTACK)=RETREAT ATTACK=ATTACK · NAP=NAP → RETREAT no majority',
        'NAP(ATTACK)=RETREAT ATTACK=ATTACK EAT=EAT · → RETREAT no majority',
      ],
      result: 'majority',
      says: 'Three different orders and no majority: all fall back on RETREAT.',
    });
  });

  it('matches the example of the traitorous lieutenant', () => {
    const world = at(generals, 4, { L3: 'tells L1 EAT, L2 nothing' });
    expect(tableOf(generals, world)).toMatchObject({
      rows: [
        'ATTACK=ATTACK · ATTACK=ATTACK EAT(ATTACK)=EAT → ATTACK 2 of 3',
        'ATTACK=ATTACK ATTACK=ATTACK · ∅(ATTACK)=RETREAT → ATTACK 2 of 3',
        'ATTACK=ATTACK ATTACK=ATTACK ATTACK=ATTACK · → ATTACK 3 of 3 (traitor)',
      ],
      says: 'Both loyal lieutenants decide ATTACK.',
    });
  });

  it('grows as the rounds go by', () => {
    const saying = (ms: number) => tableOf(generals, at(generals, 4, {}, ms)).says;
    expect(saying(0)).toBe('No order has been sent yet.');
    expect(saying(60)).toBe('Round 1 of 2: the commander sends its order.');
    expect(saying(150)).toBe('Round 2 of 2: each lieutenant relays the order it received.');
    expect(saying(1000)).toBe('All three loyal lieutenants decide ATTACK.');
    expect(tableOf(generals, at(generals, 4, {}, 150)).rows[0]).toBe('ATTACK · … … → ? ');
  });

  it('nests and explains each sub-vote for m = 2', () => {
    const world = at(generals, 7, { L5: 'says RETREAT', L6: 'silent' }, 1000, { m: 2 });
    const { rows } = generals.viewModel.received!(world)!;
    const [, , fromL2, , , , fromL6] = rows[0]!.cells;
    expect(fromL2!.relayed.map(({ path }) => path.join('.'))).toEqual(
      ['L3', 'L4', 'L5', 'L6'].map((id) => `C.L2.${id}`),
    );
    expect([cellText(fromL2), fromL2!.why]).toEqual(['ATTACK=ATTACK', '3 of 5']);
    expect([cellText(fromL6), fromL6!.why]).toEqual(['∅(ATTACK)=RETREAT', '5 of 5']);
    expect(fromL2!.relayed.every(({ relayed }) => relayed.length === 0)).toBe(true);
  });

  it('is the same for L1 in two indistinguishable runs', () => {
    const [one, two] = [
      at(generals, 3, { L2: 'says RETREAT' }),
      at(generals, 3, { C: 'tells L1 ATTACK, L2 RETREAT' }),
    ];
    expect(fingerprintOf(nodeOf(one, 'L1').state)).toBe(fingerprintOf(nodeOf(two, 'L1').state));
    const seen = (world: typeof one) =>
      generals.viewModel.received!(world)!.rows[0]!.cells.map((cell) => cell?.value?.text);
    expect(seen(one)).toEqual(seen(two));
  });

  it('shows signatures in SM', () => {
    const world = at(signed, 3, { C: 'tells L1 ATTACK, L2 RETREAT' });
    const { rows, says, result } = signed.viewModel.received!(world)!;
    expect(rows.map(rowText)).toEqual([
      'ATTACK · RETREAT → RETREAT two orders',
      'RETREAT(ATTACK) ATTACK · → RETREAT two orders',
    ]);
    expect(rows[0]!.cells[2]!.signatures).toEqual([
      { signer: 'C', isValid: true },
      { signer: 'L2', isValid: true },
    ]);
    expect([result, says]).toEqual([
      'choice(V)',
      'Both loyal lieutenants decide RETREAT; two signed orders prove that the commander is a traitor.',
    ]);
  });
});

describe('nodes and messages', () => {
  it('keeps thoughts within sixty characters', () => {
    for (const protocol of [generals, signed])
      for (const n of [3, 4, 7])
        for (const [liar, way] of [
          ['C', 'random 3'],
          ['L1', 'says ATTACK'],
          ['L2', 'silent'],
          ['C', 'tells L1 COUNTERMAN, L2 SURRENDERS'],
        ] as const)
          for (let ms = 0; ms <= 500; ms += 50) {
            const world = at(protocol, n, { [liar]: way }, ms, { m: 2 });
            for (const node of world.nodes) {
              const { thought = '', mark, role } = protocol.viewModel.nodeDisplay(node, world);
              expect(thought.length, thought).toBeLessThanOrEqual(60);
              expect(mark).toBe(node.id === liar ? 'mask' : 'none');
              expect(role).toBe(node.kind);
            }
          }
  });

  it('describes each message’s contents', () => {
    const says = (n: number, m: number, ms: number) => {
      const world = at(generals, n, { L3: 'says EAT' }, ms, { m });
      return world.inFlight
        .filter(({ from, to }) => (from === 'C' || from === 'L3') && to === 'L1')
        .map((message) => generals.viewModel.messageDisplay(message, world).says);
    };
    expect(says(4, 1, 40)).toEqual(['C to L1: the order is ATTACK.']);
    expect(says(4, 1, 140)).toEqual(['L3 to L1: the commander told me EAT.']);
    expect(says(7, 2, 240)[0]).toMatch(/^L3 to L1: L\d told me that the commander told it EAT\.$/);
    expect(says(10, 3, 340)[0]).toMatch(
      /^L3 to L1: L\d told me that L\d told it that the commander told it EAT\.$/,
    );
  });

  it('shows a lie’s honest value and path', () => {
    const world = at(generals, 4, { L3: 'says EAT' }, 140);
    const lie = world.inFlight.find(({ from, to }) => from === 'L3' && to === 'L1')!;
    expect(generals.viewModel.messageDisplay(lie, world)).toMatchObject({
      label: 'EAT',
      glyph: 'EAT',
      tone: 'violet',
      route: ['C', 'L3'],
      original: { text: 'ATTACK', tone: 'accent' },
    });
  });
});

describe('the fault bound', () => {
  const bound = (protocol: Protocol, n: number, m: number, liars: readonly string[]) =>
    protocol.viewModel.faultBound!(
      at(protocol, n, Object.fromEntries(liars.map((id) => [id, 'silent'])), 0, { m }),
    )!;

  it.each([
    [4, 1, [], true, '4 generals tolerate 1 traitor; there is none.'],
    [4, 1, ['L1'], true, '4 generals tolerate 1 traitor; there is 1.'],
    [4, 1, ['L1', 'L2'], false, '4 generals tolerate 1 traitor; there are 2.'],
    [3, 1, ['L1'], false, 'OM(1) needs 4 generals for 1 traitor; there are only 3.'],
    [4, 2, ['L3'], false, 'OM(2) needs 7 generals for 2 traitors; there are only 4.'],
    [7, 1, ['C', 'L6'], false, 'OM(1) tolerates 1 traitor; there are 2.'],
    [7, 2, ['C', 'L6'], true, '7 generals tolerate 2 traitors; there are 2.'],
  ] as const)('%i generals, m = %i, %j', (n, m, liars, holds, says) => {
    expect(bound(generals, n, m, liars)).toEqual({ holds, says });
  });

  it('has no such bound with signatures', () => {
    expect(bound(signed, 3, 1, ['C'])).toEqual({
      holds: true,
      says: 'SM(1) tolerates 1 traitor; there is 1.',
    });
    expect(bound(signed, 4, 1, ['C', 'L1']).holds).toBe(false);
  });
});

it('the cached table of received values equals a fresh one', () => {
  const run = startRun(
    generals,
    setupOf(generals, { nodes: { commander: 1, lieutenant: 6 }, options: { m: 2 }, seed: 3 }),
  );
  for (const [node, way] of [
    ['C', 'flips'],
    ['L6', 'is random'],
  ] as const)
    act(run, { kind: 'turn', node, way }, 'user', 0);
  advance(run, 250);
  act(run, { kind: 'crash', node: 'L6' });
  advance(run, Infinity, 2000);
  const { moments } = run.branch;
  expect(moments.length).toBeGreaterThan(100);
  for (const { world } of moments) {
    const watched = received(world);
    // A clone misses the cache.
    expect(received({ ...world, nodes: structuredClone(world.nodes) })).toEqual(watched);
  }
});

describe.each([generals, signed])('a traitor’s thought in $id, before the rounds run', (protocol) => {
  it.each([
    ['C', 'tells L3 RETREAT', 'I’ll tell L3 RETREAT.'],
    ['C', 'split EAT to L1 L2 else RETREAT', 'I’ll tell L1 and L2 EAT, L3 RETREAT.'],
    ['C', 'flip', 'I’ll tell everyone RETREAT.'],
    ['C', 'says ATTACK', 'Who gets which order?'],
    ['L1', 'silent', 'I’ll tell everyone nothing.'],
    ['L1', 'flip', 'I’ll tell everyone the opposite.'],
    ['L1', 'tells L2 EAT', 'I’ll tell L2 EAT.'],
  ])('of %s, which %s', (node, way, thought) => {
    const start = latest(startRun(protocol, setupOf(protocol, { nodes: { commander: 1, lieutenant: 3 } })));
    const { world } = perform(protocol, start.world, { kind: 'turn', node, way });
    expect(protocol.viewModel.nodeDisplay(nodeOf(world, node), world).thought).toBe(thought);
  });
});
