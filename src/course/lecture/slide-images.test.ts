import { expect, it } from 'vitest';
import { plainProse } from '../lesson/rich-text.ts';
import { emptyLecture } from './lecture.ts';
import { parseLecture } from './parse.ts';
import { separateImages } from './slide-images.ts';
import { readSlideText } from './slide-text.ts';
import { writeLecture } from './write.ts';

const IMAGE = `![Logs](data:image/svg+xml;base64,${btoa('<svg xmlns="http://www.w3.org/2000/svg" width="8" height="6"/>')})`;

it.each([
  [`Text\n\n${IMAGE}`, false],
  [`Text\n${IMAGE}`, false],
  [`- Text\n${IMAGE}`, false],
  [`${IMAGE}\n\nText`, true],
])('takes the image out of slide %#', (markdown, isFirst) => {
  const { images, text, startsWithImage } = separateImages(readSlideText(markdown, emptyLecture('a')).prose);
  expect([images.map((image) => image.text), plainProse(text).trim(), text.length, startsWithImage]).toEqual([
    ['Logs'],
    'Text',
    1,
    isFirst,
  ]);
});

it('reads and writes layout=image, as version 2', () => {
  const { lecture, problems } = parseLecture('---\nlecture: 1\n---\n## Logs {layout=Image}');
  expect(problems).toEqual([]);
  expect(writeLecture(lecture!)).toMatch(/lecture: 2[^]*## Logs \{layout=image\}/);
});
