import { expect, it } from 'vitest';
import { createCluster } from '../../../engine/world.ts';
import { networkLayout } from './layout.ts';
import { rowsLayout } from './rows.ts';

it.each([360, 390, 430])('leaves room for the highlight of each card on a ring of %i px', (width) => {
  const ids = ['P1', 'P2', 'P3', 'P4', 'P5'];
  const { places } = networkLayout(width, 350, createCluster(ids.map((id) => [id, 'process'])), ids);
  for (const { at, card } of places.values())
    expect(Math.min(at.x, width - at.x) - card!.width / 2).toBeGreaterThan(8);
});

it.each([700, 820, 880])('gives all three clients of a row of %i px a caption', (width) => {
  const clients = ['C1', 'C2', 'C3'];
  const rows = [
    { ids: ['S1', 'S2', 'S3'], cards: true },
    { ids: clients, cards: false },
  ];
  const { places } = rowsLayout(width, 480, rows, false);
  expect(clients.map((id) => places.get(id)!.caption)).toEqual(['right', 'right', 'right']);
});
