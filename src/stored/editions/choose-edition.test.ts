import { expect, it } from 'vitest';
import { chooseEdition, type EditionFit } from './choose-edition.ts';

it.each<readonly [string, readonly EditionFit[], number | undefined]>([
  [
    'lets an earlier point outweigh all later ones',
    [
      [false, 9],
      [true, -9],
    ],
    1,
  ],
  [
    'passes over a point that none meets',
    [
      [false, 1],
      [false, 2],
    ],
    1,
  ],
  ['takes the first of equal ones', [[0], [1], [1]], 1],
  ['takes a poor fit before one that is ruled out', [false, [false]], 1],
  ['finds none if all are ruled out', [false, false], undefined],
])('%s', async (_, fits, chosen) => {
  expect(await chooseEdition([...fits.keys()], (i) => fits[i]!)).toBe(chosen);
});

it('judges no edition after one that meets every point', async () => {
  const judged: string[] = [];
  await chooseEdition(['a', 'b', 'c'], (edition) => {
    judged.push(edition);
    return [edition === 'b'];
  });
  expect(judged).toEqual(['a', 'b']);
});
