import { expect, it } from 'vitest';
import { latest, startRun } from '../../../../simulator/drivers/run.ts';
import { setupOf } from '../../../../simulator/drivers/setup.ts';
import type { NodeDisplay } from '../../../../engine/view-model.ts';
import { pbft } from '../../../../protocols/pbft/pbft.ts';
import { playLines } from '../../../../../tools/testing/scenes.ts';
import type { SequenceFrame } from './frame.ts';
import { INDENT, stateHeld, votesHeld } from './holdings.ts';

const frameWith = (room: number, gap = 60) =>
  ({ width: room + INDENT, right: 0, fontSize: 10, lineHeight: 13, gap }) as SequenceFrame;
function shown(display: object, room: number, gap?: number) {
  const { chips, lines } = stateHeld(display as NodeDisplay, 'server', frameWith(room, gap));
  return [...chips, ...lines].map(({ text }) => text);
}
it('shortens received values to initials, and then to the decision or their number', () => {
  const [attack, retreat] = ['ATTACK', 'RETREAT'].map((text) => ({ text, tone: 'plain' }));
  expect(
    [300, 120, 60].map((room) => shown({ received: [attack, retreat], decision: retreat }, room)),
  ).toEqual([['ATTACK', 'RETREAT', '→', 'RETREAT'], ['A', 'R', '→', 'RETREAT'], ['RETREAT']]);
  expect(shown({ received: [attack, retreat] }, 20)).toEqual(['2 values']);
});

it('drops a role that says nothing or does not fit, and joins lines between close lifelines', () => {
  const display = { role: 'leader', epoch: { word: 'term', number: 2 }, badge: 'X=1' };
  expect([
    shown(display, 300),
    shown(display, 40),
    shown({ ...display, role: 'server' }, 300),
    shown(display, 300, 27),
  ]).toEqual([['leader, term 2', 'X=1'], ['term 2', 'X=1'], ['term 2', 'X=1'], ['leader, term 2, X=1']]);
});

it('shows the votes that are missing, and later the certificate, unless hints are hidden', () => {
  const run = startRun(pbft, setupOf(pbft, { nodes: { server: 4, client: 1 }, held: true }));
  const held = (hidesHints: boolean) =>
    votesHeld(pbft, latest(run).world, { frame: frameWith(300), hidesHints, viewpoint: undefined });
  const chips = (hidesHints: boolean) => held(hidesHints)!.byNode.get('S2')!.chips;
  expect(held(false)).toBeUndefined();
  playLines(run, ['submit X=1 to C1', 'deliver Request C1->S1', 'deliver PrePrepare S1->S2']);
  expect([
    held(false)!.title,
    chips(false).map(({ text }) => text),
    chips(true).map(({ text }) => text),
  ]).toEqual(['PREPAREs held', ['S2', ''], ['S2']]);
  playLines(run, ['settle']);
  expect([held(false)!.title, chips(false)[0]!.isSolid, chips(true)[0]!.isSolid]).toEqual([
    'COMMITs held',
    true,
    false,
  ]);
});
