import { describe, expect, it } from 'vitest';
import { playLines } from '../../../tools/testing/scenes.ts';
import type { Protocol } from '../../engine/protocol.ts';
import { latest, startRun } from '../../simulator/drivers/run.ts';
import { setupOf } from '../../simulator/drivers/setup.ts';
import { faultyIn } from './faulty.ts';
import { generals } from './generals.ts';
import { signed } from './signed.ts';

function faultyAfter(protocol: Protocol, script: string): string {
  const run = startRun(protocol, setupOf(protocol, { nodes: { commander: 1, lieutenant: 3 }, held: true }));
  playLines(run, script.split('; '));
  const { world, history, broken } = latest(run);
  expect(broken).toEqual([]);
  return faultyIn(world, history).join(' ');
}

describe.each([generals, signed])('in $id', (protocol) => {
  it.each([
    ['L3 turns traitor', 'L3'],
    ['C turns traitor and says RETREAT; C is loyal again; L1 turns traitor; begin; finish', 'L1'],
    ['L3 turns traitor and says RETREAT; begin; L3 is loyal again; finish', ''],
    ['L3 turns traitor and says ATTACK; begin; next round; L3 is loyal again; finish', ''],
    ['L3 turns traitor and says RETREAT; begin; next round; L3 is loyal again; finish', 'L3'],
    [
      'C turns traitor and stays silent; begin; C is loyal again; C turns traitor; C is loyal again; finish',
      'C',
    ],
    ['L3 turns traitor; begin; next round; drop all; L3 is loyal again', 'L3'],
    ['L3 turns traitor; crash L3; restart L3; L3 is loyal again', 'L3'],
    ['L3 turns traitor; begin; finish; L3 is loyal again', 'L3'],
  ])('after “%s”, the faulty generals are “%s”', (script, faulty) => {
    expect(faultyAfter(protocol, script)).toBe(faulty);
  });
});

it('a traitor whose key has signed another’s lie stays faulty', () => {
  const script =
    'C turns traitor; L3 turns traitor and says RETREAT; begin; next round; C is loyal again; finish';
  expect([generals, signed].map((protocol) => faultyAfter(protocol, script))).toEqual(['L3', 'C L3']);
});
