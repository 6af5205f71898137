/** Each ready-made lecture plays to its end with a clicker, and fits a projector. */
import { readdirSync, readFileSync } from 'node:fs';
import { expect } from '@playwright/test';
import { parseLecture } from '../src/course/lecture/parse.ts';
import { mistakesOf, test } from './helpers.ts';
import { walk } from './walk-stops.ts';

// The page then preloads its lazy parts after a few seconds. One that loads on demand can arrive too late to be measured.
test.use({ refusesServiceWorker: true });

test.use({ viewport: { width: 1280, height: 720 } });

/** Runs in the page. Returns the ids of the items on the way, each with the fault of its slide if it has one. */
async function clickThrough(): Promise<readonly string[]> {
  const seen = new Set<string>();
  for (let presses = 0; presses < 2000; presses++) {
    const slide = document.querySelector('.lecture-slide');
    if (slide?.textContent.endsWith('End of the lecture.')) break;
    for (let frames = 0; slide && frames < 3; frames++) await new Promise(requestAnimationFrame);
    const id = location.hash.split('/')[4]!.split('.')[0]!;
    seen.add(id);
    if (slide?.querySelector('.lecture-error')) seen.add(`${id} is missing`);
    if (slide?.querySelector('[data-crowded]')) seen.add(`${id} has too much text`);
    window.dispatchEvent(new KeyboardEvent('keydown', { key: 'PageDown' }));
    await new Promise((resolve) => setTimeout(resolve));
  }
  return [...seen];
}

for (const file of readdirSync('lectures').filter((name) => name.endsWith('.md')))
  test(`${file} plays to its end and fits a projector`, async ({ page }) => {
    test.slow();
    const { id, items } = parseLecture(readFileSync(`lectures/${file}`, 'utf8')).lecture!;
    const mistakes = mistakesOf(page);
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await page.goto(`./#/lectures/${id}/present`);
    await page.waitForURL(/present\/.+\/0$/);
    expect.soft(await page.evaluate(walk, [1280, 720] as const)).toEqual([]);
    await page.keyboard.press('Home');
    expect(await page.evaluate(clickThrough)).toEqual(items.map((item) => item.id));
    expect(mistakes).toEqual([]);
  });
