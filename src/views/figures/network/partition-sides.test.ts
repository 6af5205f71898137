import { expect, it } from 'vitest';
import { createCluster } from '../../../engine/world.ts';
import type { Point } from '../../shared/drawing/geometry.ts';
import { fractionUntil } from '../../shared/drawing/path.ts';
import { partitionLinesBetween } from '../../shared/partition/partition-line.ts';
import { layoutWithLogs } from './holdings/layout.ts';

it.each([3, 4, 5, 7])(
  'a partition line runs between the two groups of %i servers, wherever the clients are',
  (count) => {
    const servers = Array.from({ length: count }, (_, i) => `S${i + 1}`);
    const cluster = createCluster(
      [...servers, 'C1', 'C2'].map((id) => [id, servers.includes(id) ? 'server' : 'client']),
    );
    for (const [width, height] of [
      [976, 420],
      [890, 490],
      [640, 300],
      [390, 420],
    ] as const) {
      const layout = layoutWithLogs(width, height, cluster, false, true)!;
      // Slightly off center, so that no link passes exactly through a corner of the line.
      const at = (id: string): Point => ({
        x: layout.places.get(id)!.at.x + 0.3,
        y: layout.places.get(id)!.at.y + 0.7,
      });
      const isCrossed = (a: string, b: string, lines: readonly (readonly Point[])[]) =>
        fractionUntil([at(a), at(b)], lines) !== undefined;
      for (let first = 0; first < count; first++)
        for (let size = 1; size < count; size++) {
          const near = [...servers, ...servers].slice(first, first + size);
          const far = servers.filter((id) => !near.includes(id));
          const lines = partitionLinesBetween(
            [near, far],
            layout,
            (line) =>
              Number(near.every((id) => isCrossed('C1', id, [line]))) +
              Number(far.every((id) => isCrossed('C2', id, [line]))),
          ).map(({ middle }) => middle);
          const joined = near.flatMap((a) => far.filter((b) => !isCrossed(a, b, lines)));
          const parted = [near, [...servers, ...servers].slice(first + size, first + count)].flatMap(
            (group) => group.slice(1).filter((id, i) => isCrossed(group[i]!, id, lines)),
          );
          expect.soft([...joined, ...parted], `${near.join()} at ${width} px`).toEqual([]);
        }
    }
  },
);
