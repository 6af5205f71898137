import { expect, it } from 'vitest';
import { hueOf } from '../drawing/epoch.ts';
import type { Annotations } from './annotations.ts';
import { labelsOf } from './labels.ts';

it('names a kind of message on a trail that is long enough to stay in sight', () => {
  const trails = [30, 200].map((length, id) => ({
    id,
    state: 'delivered',
    path: [50, 50 + length].map((x) => ({ x, y: 100 * (id + 1) })),
    missed: [],
    hue: hueOf(1),
    labels: [{ text: `X = ${id}` }],
    title: 'Value',
  }));
  const room = { frame: { width: 390, height: 300 }, taken: [] };
  const labels = labelsOf({ trails, notes: [] } as unknown as Annotations, [], room, 12);
  expect(labels.map(({ text, title }) => [text, title])).toEqual([
    ['X = 0', undefined],
    ['X = 1', 'Value'],
  ]);
});
