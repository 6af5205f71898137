import { expect, it } from 'vitest';
import { type Inline, plainProse, type Prose } from '../../../course/lesson/rich-text.ts';
import { screenProse } from './screen-text.ts';

const line = (text: string): readonly Inline[] => [{ kind: 'text', text }];

it('keeps tables, numbered lists and code', () => {
  const prose: Prose = [
    {
      kind: 'table',
      align: [null, 'right'],
      rows: Array.from({ length: 15 }, () => [line('S1'), line('2')]),
    },
    { kind: 'list', ordered: true, start: 3, items: [line('Prepare'), line('Accept')] },
    { kind: 'code', code: 'if n > np:\n  promise(n)' },
  ];
  expect(screenProse(prose)).toEqual(prose);
});

it('keeps the words of a nested link, but not its address', () => {
  const link: Prose = [{ kind: 'paragraph', text: [{ kind: 'link', href: '#/lab', text: line('this') }] }];
  const sent = screenProse([{ kind: 'list', ordered: false, items: [line('Try')], nested: [link] }]);
  expect(plainProse(sent)).toBe('Try this');
  expect(JSON.stringify(sent)).not.toContain('#/lab');
});

it.each([
  [101, 'a'],
  [5, '票'.repeat(1000)],
])('points to the projector if %i paragraphs do not fit', (length, text) => {
  const prose: Prose = Array.from({ length }, () => ({ kind: 'paragraph', text: line(text) }));
  expect(plainProse(screenProse(prose))).toContain('Read it on the projector');
});
