import { expect, it } from 'vitest';
import { createCluster } from '../../../../engine/world.ts';
import { overlaps } from '../../../shared/arrows/placement.ts';
import { layoutWithLogs } from './layout.ts';
import { layoutWithSeals } from './seals-layout.ts';

const named = (prefix: string, kind: string, length: number) =>
  Array.from({ length }, (_, i) => [`${prefix}${i + 1}`, kind] as const);
const clusterOf = (servers: number, clients: number) =>
  createCluster([...named('S', 'server', servers), ...named('C', 'client', clients)]);

it.each([
  ['laptop', 876, 480, 9],
  ['projector', 620, 250, 5],
  ['phone', 390, 354, 5],
])(
  'gives every server a log on a %s, inside the frame and clear of the rest',
  (screen, width, height, most) => {
    for (let servers = 2; servers <= most; servers++)
      for (const clients of [0, 1, 2]) {
        const { places, ring } = layoutWithLogs(
          width,
          height,
          clusterOf(servers, clients),
          screen === 'projector',
        )!;
        const boxes = [
          ...ring.map((id) => places.get(id)!.holdings!),
          ...[...places.values()].map(({ at, radius }) => ({ ...at, width: 2 * radius, height: 2 * radius })),
        ];
        for (const box of boxes.slice(0, servers)) {
          expect(boxes.filter((other) => overlaps(box, other))).toEqual([box]);
          expect(Math.min(box.x, width - box.x)).toBeGreaterThanOrEqual(box.width / 2);
          expect(Math.min(box.y, height - box.y)).toBeGreaterThanOrEqual(box.height / 2);
        }
      }
  },
);

it('has less room for seals on a smaller screen, and gives them up before the logs', () => {
  const rowsFor = (width: number, height: number, servers: number) =>
    layoutWithSeals(width, height, clusterOf(servers, 1))!.sealRows;
  expect([rowsFor(876, 480, 4), rowsFor(876, 480, 7), rowsFor(390, 354, 4)]).toEqual([2, 1, 1]);
  expect(rowsFor(390, 290, 7)).toBeUndefined();
});

it('gives up where no log fits', () => {
  expect(layoutWithLogs(190, 200, clusterOf(9, 2), true)).toBeUndefined();
});
