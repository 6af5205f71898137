import { expect, it } from 'vitest';
import { readItemHeading, targetOf, writeItemHeading } from './heading.ts';

function read(line: string) {
  const problems: string[] = [];
  return { item: readItemHeading(line, 1, (_line, _column, message) => problems.push(message)), problems };
}
it.each([
  [
    '## Votes {#a step=raft/b release=0.9.0 time=2m}',
    { id: 'a', kind: 'step', target: 'raft/b', release: '0.9.0', seconds: 120, title: 'Votes' },
  ],
  ['## {#a page="week 3.pdf/2" time=90s}', { kind: 'page', target: 'week 3.pdf/2', seconds: 90, title: '' }],
  ['## Sets \\{#x} {#a layout=title}', { kind: 'slide', title: 'Sets {#x}', layout: 'title' }],
])('reads %s and writes it back', (line, expected) => {
  const { item, problems } = read(line);
  expect([item, problems]).toMatchObject([expected, []]);
  expect(writeItemHeading(item)).toBe(line);
});

it('leaves out the id and release that can be inferred', () => {
  expect(writeItemHeading(read('## Votes {#votes}').item)).toBe('## Votes');
  expect(writeItemHeading(read('## {#a step=b/c release=0.9.0}').item, '0.9.0')).toBe('## {#a step=b/c}');
});

it.each([
  ['{#a', 'not closed'],
  ['{step=a lab=b}', 'both step= and lab='],
  ['{#A_b}', 'not a valid id'],
  ['{time=soon}', 'not a duration'],
  ['{step=a layout=title}', 'only a slide'],
  ['{layout=wide}', 'no layout'],
  ['{release=0.9}', 'only a step'],
])('reports %s', (braces, message) => {
  expect(read(`## Title ${braces}`).problems).toEqual([expect.stringContaining(message)]);
});

it('takes a target from a copied address', () => {
  expect(targetOf('step', 'https://example.org/#/lesson/Raft/Votes?at=3')).toBe('raft/votes');
  expect(targetOf('lab', 'https://example.org/#/lab/raft?a="b c"')).toBe('#/lab/raft?a=%22b%20c%22');
  expect(targetOf('page', 'Week?.pdf/2')).toBe('Week?.pdf/2');
});
