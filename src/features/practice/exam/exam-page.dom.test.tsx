// @vitest-environment dom
import { expect, it } from 'vitest';
import { all, attributes, text, withCleanPage } from '../../../../tools/testing/dom.ts';
import { openPage } from '../../../../tools/testing/pages.tsx';

withCleanPage();

it('says above a question that it needs optional material, and links to that', async () => {
  await openPage('#/exam/quorums');
  const [main, optional] = all('.exam-questions > li');
  expect(all('.exam-optional', main)).toEqual([]);
  expect(text(':scope > :first-child', optional)).toContain('This question needs optional material');
  expect(attributes('.exam-optional a', 'href', optional)).toEqual([
    '#/lesson/linearizability/sequential?stop=weaker',
  ]);
});

it('says so of every question on a topic outside the core', async () => {
  await openPage('#/exam/nakamoto');
  expect(all('.exam-optional').length).toBeGreaterThan(0);
  expect(all('.exam-optional')).toHaveLength(all('.exam-questions > li').length);
});
