// @vitest-environment dom
import { afterEach, expect, it } from 'vitest';
import { isWanted } from './keys.ts';

afterEach(() => document.body.replaceChildren());

function focused(html: string): Element {
  document.body.innerHTML = html;
  return document.body.firstElementChild!;
}
const keeps = (target: Element, key: string) => isWanted({ key, target } as unknown as KeyboardEvent);

it.each([
  ['<input>', 'n', true],
  ['<div role="slider"></div>', 'ArrowLeft', true],
  ['<div role="slider"></div>', 'PageDown', false],
  ['<button></button>', ' ', true],
  ['<button></button>', 'Enter', true],
  ['<button></button>', 'ArrowRight', false],
  ['<div></div>', 'Enter', false],
  ['<div></div><dialog open></dialog>', 'n', true],
])('with the focus on the start of %s, the frame keeps the key “%s”: %s', (html, key, expected) => {
  expect(keeps(focused(html), key)).toBe(expected);
});

it('leaves the arrows to the host after a click on an answer, and keeps them after Tab', () => {
  const answer = focused('<button role="radio"></button>');
  answer.dispatchEvent(new Event('pointerdown'));
  expect(keeps(answer, 'ArrowRight')).toBe(false);
  answer.dispatchEvent(new KeyboardEvent('keydown', { key: 'Tab' }));
  expect(keeps(answer, 'ArrowRight')).toBe(true);
});
