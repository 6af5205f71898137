import { readFileSync } from 'node:fs';
import { savedIndex } from 'virtual:search-index';
import { expect, it } from 'vitest';
import { groupsOf } from './groups.ts';
import { search } from './query.ts';
import { restoreIndex } from './search-index.ts';

interface Sample {
  readonly set: string;
  readonly query: string;
  readonly lessons: readonly string[];
  readonly isMissed: boolean;
}

const samples = readFileSync('src/features/search/sample-queries.txt', 'utf8')
  .trim()
  .split('\n')
  .filter((line) => !line.startsWith('#'))
  .map((line): Sample => {
    const [set = '', query = '', lessons = '', mark] = line.split(' | ');
    return { set, query, lessons: lessons.split(' '), isMissed: mark === 'missed' };
  });

const index = restoreIndex(savedIndex);
const firstLessons = (query: string): readonly string[] =>
  (groupsOf(search(index, query)).find(({ title }) => title === 'Lessons')?.hits ?? [])
    .slice(0, 3)
    .map(({ lesson }) => lesson!);
const isFound = ({ query, lessons }: Sample): boolean =>
  firstLessons(query).some((id) => lessons.includes(id));

it('labels the samples with lessons that exist', () => {
  const ids = new Set(index.items.map(({ lesson }) => lesson));
  expect(samples.flatMap(({ lessons }) => lessons).filter((id) => !ids.has(id))).toEqual([]);
});

it.each(['question', 'title'])('lists the lesson of each %s among the first three', (name) => {
  const expected = samples.filter(({ set, isMissed }) => set === name && !isMissed);
  expect(expected.length).toBeGreaterThan(70);
  expect(
    expected
      .filter((sample) => !isFound(sample))
      .map(({ query }) => `${query}: ${firstLessons(query).join(', ')}`),
  ).toEqual([]);
});

// Only the count is reported, so that a failure does not invite tuning on these questions.
it('answers most of the held-out questions', () => {
  expect(
    samples.filter((sample) => sample.set === 'held-out' && isFound(sample)).length,
  ).toBeGreaterThanOrEqual(17);
});
