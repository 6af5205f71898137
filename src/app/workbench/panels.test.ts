import { expect, test } from 'vitest';
import { panels } from '../../views/panels/panels.ts';
import { panels as asked, pictures } from '../../course/lesson/picture.ts';

test('lessons can ask for every panel by its name', () => {
  expect(panels.filter(({ id }) => !(asked as readonly string[]).includes(id))).toEqual([]);
  expect(new Set(panels.map(({ id }) => id)).size).toBe(panels.length);
});

test('the network, the sequence diagram, an argument and every panel can be the main picture, and nothing else', () => {
  expect(pictures.toSorted()).toEqual(
    ['network', 'sequence', 'argument', ...panels.map(({ id }) => id)].sort(),
  );
});
