import { expect, it } from 'vitest';
import { endsSlide, isAttributeLine, isRule, isTargetSubheading, isUnderlined } from './boundaries.ts';

it('recognizes rules, attribute lines and subheadings with a target', () => {
  expect(
    ['---', '* * *', '   ___', '—', '--', '    ---', '-*-', '--- a'].filter((line) => isRule(line)),
  ).toEqual(['---', '* * *', '   ___', '—']);
  expect(['{#a}', '{#a step=b/c}', '{time=2m}', '{a, b}', 'x {#a}'].map(isAttributeLine)).toEqual([
    true,
    true,
    true,
    false,
    false,
  ]);
  expect(isTargetSubheading('### A {step=b/c}')).toBe(true);
  expect(isTargetSubheading('### A', '{lab=b}')).toBe(true);
  expect(isTargetSubheading('### A', '{time=2m}')).toBe(false);
  expect(isTargetSubheading('### A', 'B {lab=b}')).toBe(false);
  expect(isTargetSubheading('A {step=b/c}')).toBe(false);
});

it.each([
  ['|Title|===', true],
  ['|Title|---', true],
  ['***|Title|----', true],
  ['|Done.|===', true],
  ['***|Title|---', false],
  ['Text|Title|===', false],
  ['|Done.|---', false],
  ['|- item|===', false],
  ['|***|===', false],
  ['|{#a}|===', false],
  ['|[a]: b|===', false],
  ['|Title|==', false],
])('the middle of %s is an underlined title: %s', (lines, expected) => {
  expect(isUnderlined(lines.split('|'), 1)).toBe(expected);
});

it.each([
  ['## Next', true],
  ['---', true],
  ['### A {step=b/c}', true],
  ['Title|===', true],
  ['~~~lesson a', true],
  ['Title|---', false],
  ['### Detail', false],
  ['~~~js', false],
])('%s ends a note: %s', (lines, expected) => {
  expect(endsSlide(lines.split('|'), 0)).toBe(expected);
});
