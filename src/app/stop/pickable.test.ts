import { expect, it } from 'vitest';
import { pickableOf } from './pickable.ts';

it('offers and accepts only the nodes that are options', () => {
  const picked: number[] = [];
  const options = ['S10', 'S4'].map((text) => ({ text: [{ kind: 'text', text } as const] }));
  const { nodes, onPick } = pickableOf(options, (option) => picked.push(option));
  expect(nodes).toEqual(['S10', 'S4']);
  onPick('S1');
  onPick('S4');
  expect(picked).toEqual([1]);
});
