import { expect, it, vi } from 'vitest';
import { withMarkdownBlocks, withMarkdownMath } from './slide-syntax.ts';
import { readSlideText } from './slide-text.ts';

it('converts displayed formulas, but not brackets in a sentence or in code', () => {
  expect(withMarkdownBlocks(['\\[', 'x', '\\]', '\\[y\\]'])).toEqual(['$$', 'x', '$$', '$$y$$']);
  const kept = ['See \\[1\\].', '\\[1\\] and \\[2\\]', '~~~', '\\[', '~~~'];
  expect(withMarkdownBlocks(kept)).toEqual(kept);
});

it('converts inline formulas outside code spans and displayed formulas', () => {
  const notice = vi.fn();
  expect(withMarkdownMath(['$$', '\\(a\\)', '$$', '\\(b\\) `\\(c\\)`'], notice)).toEqual([
    '$$',
    '\\(a\\)',
    '$$',
    '$$b$$ `\\(c\\)`',
  ]);
  expect(notice).not.toHaveBeenCalled();
});

it.each([
  ['a </div>', 3, 'HTML'],
  ['::: columns', 1, ':::'],
  ['so \\(x', 4, 'formula'],
  ['a {step=b}', 3, 'braces'],
])('points at what it cannot convert in %s', (line, column, subject) => {
  const notice = vi.fn();
  withMarkdownMath(['', line], notice);
  expect(notice.mock.calls).toEqual([[2, column, expect.stringContaining(subject), expect.any(String)]]);
});

it('displays code of any name inside a list', () => {
  expect(readSlideText('- a\n\n  ```figure\n  b\n  ```', { definitions: {}, lang: 'en' })).toMatchObject({
    problems: [],
    prose: [{ nested: [[{ kind: 'code', code: 'b' }]] }],
  });
});
