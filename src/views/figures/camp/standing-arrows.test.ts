import { describe, expect, it } from 'vitest';
import { playLines } from '../../../../tools/testing/scenes.ts';
import type { Protocol } from '../../../engine/protocol.ts';
import { generals } from '../../../protocols/generals/generals.ts';
import { signed } from '../../../protocols/generals/signed.ts';
import { latest, startRun } from '../../../simulator/drivers/run.ts';
import { setupOf } from '../../../simulator/drivers/setup.ts';
import { overlaps } from '../../shared/arrows/placement.ts';
import { campDisplay } from './display.ts';
import { campLayout } from './layout.ts';
import { lanesOf } from './standing-arrows.ts';
import { standingLabels } from './standing-labels.ts';

const LAPTOP: [number, number] = [985, 420];
const PHONE: [number, number] = [390, 290];

function campAfter(
  protocol: Protocol,
  lines: readonly string[],
  { lieutenant = 3, m = 1, size = LAPTOP, followed = '', viewpoint = '' } = {},
) {
  const run = startRun(protocol, setupOf(protocol, { nodes: { commander: 1, lieutenant }, options: { m } }));
  playLines(run, lines);
  const { world, history } = latest(run);
  const layout = campLayout(...size, world.setup.cluster.ids, false);
  const received = protocol.viewModel.received!(world, history)!;
  const lanes = lanesOf(received, layout, followed || undefined, viewpoint || undefined);
  return {
    says: lanes.flatMap(({ arrow }) => arrow?.says ?? []),
    labels: standingLabels(lanes, [], layout, followed || undefined, 12),
    generals: campDisplay(world, protocol.viewModel, layout, []).generals,
  };
}

const THREE_ORDERS = 'C turns traitor and tells L1 ATTACK, L2 EAT, L3 NAP';

describe('the arrows that stay', () => {
  it('are every order and every relay that has arrived', () => {
    expect(campAfter(generals, [THREE_ORDERS]).says).toEqual([]);
    expect(campAfter(generals, [THREE_ORDERS, 'finish']).says).toEqual([
      ...['C to L1: ATTACK', 'C to L2: EAT, a lie', 'C to L3: NAP, a lie'],
      ...['L1 to L2: ATTACK', 'L1 to L3: ATTACK', 'L2 to L1: EAT'],
      ...['L2 to L3: EAT', 'L3 to L1: NAP', 'L3 to L2: NAP'],
    ]);
  });

  it('give no lie away from a viewpoint', () => {
    const { says } = campAfter(generals, [THREE_ORDERS, 'finish'], { viewpoint: 'L2' });
    expect(says).toEqual(['C to L2: EAT', 'L1 to L2: ATTACK', 'L3 to L2: NAP']);
  });

  it('tell silence from a discarded forgery', () => {
    expect(campAfter(generals, ['C turns traitor and tells L3 nothing', 'finish']).says).toContain(
      'C to L3: nothing, which counts as RETREAT',
    );
    expect(campAfter(signed, ['L3 turns traitor and says RETREAT', 'finish']).says).toContain(
      'L3 to L1: RETREAT, discarded (invalid signature)',
    );
  });

  it('lead to one of six lieutenants, and say what the later rounds make of a report', () => {
    const lines = [
      'C turns traitor and splits ATTACK to L1 L2 L3 else RETREAT',
      'L6 turns traitor and splits ATTACK to L1 L2 else RETREAT',
      'finish',
    ];
    const { says, labels } = campAfter(generals, lines, { lieutenant: 6, m: 2, followed: 'L1' });
    expect(says).toHaveLength(6);
    expect(says).toContain('L6 to L1: ATTACK, a lie, which counts as RETREAT');
    expect(labels.at(-1)!.text).toBe('messages to L1 only');
  });

  it('keep the places of their labels as more arrive', () => {
    const early = campAfter(generals, [THREE_ORDERS, 'begin', 'next round']).labels;
    expect(early).toHaveLength(3);
    expect(campAfter(generals, [THREE_ORDERS, 'finish']).labels).toEqual(expect.arrayContaining([...early]));
  });
});

describe.each([LAPTOP, PHONE])('four generals in %i × %i', (...size) => {
  const camp = campAfter(generals, [THREE_ORDERS, 'finish'], { size });

  it('have a label on each arrow, and none on another', () => {
    expect(camp.labels).toHaveLength(9);
    expect(camp.labels.filter((a) => camp.labels.some((b) => a !== b && overlaps(a, b)))).toEqual([]);
  });

  it('keep the tallies beside the decisions', () => {
    for (const { decision, chips } of camp.generals.slice(1)) {
      expect(decision?.text).toBe('RETREAT');
      expect(chips.map(({ text }) => text[0]).sort()).toEqual(['A', 'E', 'N']);
    }
  });
});
