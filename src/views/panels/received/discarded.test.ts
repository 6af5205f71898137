import { describe, expect, it } from 'vitest';
import { playLines } from '../../../../tools/testing/scenes.ts';
import { latest, startRun } from '../../../simulator/drivers/run.ts';
import { setupOf } from '../../../simulator/drivers/setup.ts';
import type { Protocol } from '../../../engine/protocol.ts';
import { generals } from '../../../protocols/generals/generals.ts';
import { signed } from '../../../protocols/generals/signed.ts';
import { type ReceivedDisplay, receivedDisplay } from './display.ts';
import { receivedOf } from '../../shared/value/received-cache.ts';

function tableAfter(protocol: Protocol, lines: readonly string[], viewpoint?: string): ReceivedDisplay {
  const run = startRun(
    protocol,
    setupOf(protocol, { nodes: { commander: 1, lieutenant: 3 }, options: { m: 1 } }),
  );
  playLines(run, lines);
  const { world, history } = latest(run);
  // The page first asks without the history whether there is a table.
  receivedOf(protocol.viewModel, world);
  return receivedDisplay(world, undefined, protocol.viewModel, viewpoint, '', history)!;
}

const FORGED = ['L3 turns traitor and says RETREAT', 'finish'];

describe('a discarded message', () => {
  it('differs from no message', () => {
    const forged = tableAfter(signed, FORGED);
    expect(forged.rows[0]!.cells[3]).toMatchObject({
      value: undefined,
      discarded: [{ text: 'RETREAT' }],
      says: 'discarded RETREAT, signed by C (invalid), L3: invalid signature',
    });
    expect(forged.key).toBe('✕ discarded: invalid signature');
    const silent = tableAfter(signed, ['L3 turns traitor and silent', 'finish']);
    expect(silent.rows[0]!.cells[3]).toMatchObject({ discarded: [], says: 'no value' });
    expect(silent.key).toBe('');
  });

  it('is known only to its receiver', () => {
    expect(tableAfter(signed, FORGED, 'L1').key).not.toBe('');
    expect(tableAfter(signed, FORGED, 'L3').key).toBe('');
  });

  it('is forgotten on reset', () => {
    expect(tableAfter(signed, [...FORGED, 'reset']).key).toBe('');
  });

  it.each([
    [signed, 'Signed'],
    [generals, 'Order'],
  ] as const)('is shown if it is late (%#)', (protocol, type) => {
    const { rows } = tableAfter(protocol, ['begin', `delay ${type} C->L1 by 150ms`, 'finish', 'settle']);
    expect(rows[0]!.cells[0]!.says).toMatch(/^discarded ATTACK.*: too late/);
  });
});
