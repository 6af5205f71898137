import { expect, it } from 'vitest';
import { hueOf } from '../drawing/epoch.ts';
import type { Point } from '../drawing/geometry.ts';
import { type Footprint, overlaps } from './placement.ts';
import { queueShifts } from './queue.ts';
import { faceOnLink } from './token-face.ts';
import type { TokenShape } from './token-shape.ts';

const EM = 12;
const RECEIVER: Point = { x: 200, y: 200 };

const send = (id: number, x: number, endsAt: number): TokenShape => ({
  ...{ id, from: `P${x}`, to: 'A1', label: 'Prepare', name: 'Prepare', says: '', sentAt: 0, endsAt },
  ...{ wording: { text: 'Prepare 2' }, lost: false, isDelayed: false, isForged: false },
  shape: 'request',
  hue: hueOf(1),
  path: [{ x, y: 0 }, RECEIVER],
  aim: RECEIVER,
});

it('lines up held messages on their own links, behind one that is on its way', () => {
  const tokens = [send(1, 100, 10), send(2, 300, 10), send(3, 300, 20), send(4, 100, 40)];
  const shifts = queueShifts(tokens, 30, EM);
  expect([...shifts.keys()].toSorted()).toEqual([1, 2, 3]);
  const boxes = tokens.map((token): Footprint => {
    const { x, y } = shifts.get(token.id) ?? { x: 0, y: 0 };
    expect(x * RECEIVER.y).toBeCloseTo(y * (RECEIVER.x - token.path[0]!.x));
    return { ...faceOnLink(token, EM), x, y };
  });
  expect(boxes.filter((one) => boxes.some((other) => other !== one && overlaps(one, other)))).toEqual([]);
});

it.each([
  ['arrive on time', [send(1, 100, 30), send(2, 300, 30)]],
  ['have room', [send(1, 100, 10)]],
  ['are lost', [{ ...send(1, 100, 10), lost: true }, send(2, 300, 20)]],
])('leaves alone messages that %s', (_, tokens) => {
  expect(queueShifts(tokens, 30, EM).size).toBe(0);
});
