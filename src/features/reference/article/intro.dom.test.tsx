// @vitest-environment dom
import { expect, it } from 'vitest';
import { attributes, texts, withCleanPage } from '../../../../tools/testing/dom.ts';
import { openPage } from '../../../../tools/testing/pages.tsx';

withCleanPage();

const prerequisites = () => attributes('[aria-label=Prerequisites] a', 'href');

it('introduces the cast, and links to the articles that it builds on', async () => {
  await openPage('#/article/quorums-cap');
  expect(texts('.article-intro li')[0]).toBe(
    'Quorum register (ABD): the servers S1, S2 and S3; the clients C1 and C2',
  );
  expect(prerequisites()).toEqual(
    expect.arrayContaining(['#/article/never-decides', '#/article/quorums-reading']),
  );
});

it('has no prerequisites for a lesson that stands alone', async () => {
  await openPage('#/article/generals-camp');
  expect(prerequisites()).toEqual([]);
});
