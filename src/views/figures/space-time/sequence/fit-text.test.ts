import { expect, it } from 'vitest';
import { abbreviated, abbreviatedTitle, clipped, piecesOf, labelWidth, twoLines } from './fit-text.ts';

it('scales with the font, and assumes that an unknown character is wide', () => {
  expect([labelWidth('猫猫', 10), labelWidth('猫猫', 20), labelWidth('i', 10)]).toEqual([20, 40, 3]);
});

it('clips only what does not fit, and leaves room for the ellipsis', () => {
  expect([40, 39, 30, 5].map((width) => clipped('一二三四', width, 10))).toEqual([
    '一二三四',
    '一二…',
    '一二…',
    '…',
  ]);
});

it('breaks at the last space, hyphen or capital that fits', () => {
  expect(piecesOf('pre-vote AppendEntries OK')).toEqual(['pre-', 'vote ', 'Append', 'Entries ', 'OK']);
  expect(twoLines('一 二 三四', 25, 10)).toEqual(['一 二', '三四']);
  expect(twoLines('一二三四', 25, 10)).toEqual(['一…']);
});

it.each([
  ['0 of 3 promises', '0 of 3 promises'],
  ['0 of 3 promises', '0/3 promises'],
  ['0 of 3 promises', '0 of 3'],
  ['PrepareOK', 'PrepOK'],
  ['DoViewChange', 'DoViewCh.'],
  ['DoViewChange', 'DVC'],
])('writes “%s” as “%s” where no more fits', (text, short) => {
  expect(abbreviated(text, labelWidth(short, 13), 13)).toBe(short);
});

it('leaves out the end of a title before it would cut the beginning', () => {
  expect(abbreviatedTitle('round 2: reports', labelWidth('round 2: ', 12), 12)).toBe('round 2');
});

it('shortens a title that does not fit to an abbreviation', () => {
  const titles = ['Promise', 'pre-prepare'];
  expect(titles.map((title) => abbreviatedTitle(title, labelWidth(title, 12), 12))).toEqual(titles);
  expect(titles.map((title) => abbreviatedTitle(title, labelWidth(title, 12) - 1, 12))).toEqual([
    'Prom.',
    'pre-prep.',
  ]);
});
