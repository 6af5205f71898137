/** Still figures are laid out from estimates, so those of the core course get the layout checks of a lesson's stops. */
import { readFileSync } from 'node:fs';
import { expect } from '@playwright/test';
import { parse } from 'yaml';
import { test } from './helpers.ts';
import { walk } from './walk-stops.ts';

const [core] = parse(readFileSync('lessons/learning-paths.yaml', 'utf8')) as readonly [
  { readonly meetings: readonly { readonly lessons: readonly string[] }[] },
];

/** Gives an article two stops for `walk` to visit: all its figures in a narrow column, and in the usual one. */
function addStops(): void {
  for (const { style } of document.querySelectorAll<HTMLElement>('section, figure'))
    style.contentVisibility = 'visible';
  addEventListener('keydown', ({ key }) => {
    history.replaceState(null, '', key === 'ArrowDown' ? '#narrow' : '#wide');
    for (const { style } of document.querySelectorAll('figure'))
      style.width = key === 'ArrowDown' ? '358px' : '';
  });
}

/** What only makes sense in a figure that can be operated. */
const playerParts = (): readonly string[] =>
  [...document.querySelectorAll('.static-picture :is(select, input, .button, .heal-button, .player-only)')]
    .filter((part) => part.checkVisibility({ visibilityProperty: true }))
    .map(({ outerHTML }) => ` shows ${outerHTML.slice(0, 80)}`);

test('no figure of a core article has a covered or clipped label, or a control that does nothing', async ({
  page,
}) => {
  const found: string[] = [];
  for (const id of core.meetings.flatMap(({ lessons }) => lessons)) {
    await page.goto(`learn/${id}/#wide`);
    await page.evaluate(addStops);
    await expect(page.locator('.static-wide .figure-main').last()).toBeVisible();
    const faults = [
      ...(await page.evaluate(walk, [1280, 720] as const)),
      ...(await page.evaluate(playerParts)),
    ];
    found.push(...faults.map((fault) => id + fault));
  }
  expect(found).toEqual([]);
});
