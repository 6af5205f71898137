/** Goes through a lesson or demonstration in the app, and lays out a picture of each stop. */
import { mkdirSync, rmSync } from 'node:fs';
import type { Browser, Page } from '@playwright/test';
import { join } from '../../src/node/files/paths.ts';
import { stepHref } from '../../src/app/course/step-link.ts';
import { DEMO_PREFIX } from '../../src/course/lesson/ids/id.ts';
import type { Lesson } from '../../src/course/lesson/lesson.ts';
import { newAppPage, settle } from './app-page.ts';
import { captionsOf } from './captions.ts';
import { PICTURES_FOLDER, pngUrl, type SheetCell, writeSheet, writeSheetPages } from './sheet.ts';
import { present } from './subjects.ts';
import { isEnding, stopOutlinesOf } from '../../src/course/lesson/stops.ts';

const SCREENS = {
  laptop: { size: 'small', columns: 3, rows: 3, cellWidth: 620 },
  projector: { size: 'small', columns: 3, rows: 3, cellWidth: 640 },
  phone: { size: 'phone', columns: 5, rows: 2, cellWidth: 340 },
} as const;

export interface StoryboardOptions {
  /** By default, a lesson is shown on a laptop and a demonstration on a projector. */
  readonly screen: keyof typeof SCREENS | undefined;
  readonly isDark: boolean;
}

/** Presses Next, and again to skip each animation and to make each invited move. Runs in the page. */
async function advance(): Promise<void> {
  const before = location.hash;
  // The address may change before the animation, or at an invited move in the middle of it.
  const moving = '.presentation-figure[aria-busy=true], .presentation-move, .your-move';
  for (
    let presses = 0;
    location.hash === before ||
    document.querySelector(moving) ||
    document.querySelector('.lesson-nav .button-primary')?.textContent === 'Skip';
    presses++
  ) {
    if (presses === 12) throw new Error(`Next does not lead on from ${before}`);
    dispatchEvent(new KeyboardEvent('keydown', { key: 'PageDown' }));
    for (let frames = 0; frames < 2; frames++) await new Promise(requestAnimationFrame);
  }
}

/** A demonstration plays as a lecture, in which each step after the first is a part of its item. */
function demoHref({ id, steps }: Lesson, step: number, stopNumber: number): string {
  const part = id.slice(DEMO_PREFIX.length) + (step > 0 ? `.${steps[step]!.id}` : '');
  return `#/lectures/${id}/present/${part}/${stopNumber}`;
}

async function figureScreenshot(page: Page): Promise<Buffer> {
  const [main, text] = await Promise.all(
    ['#main', '#main > .side'].map((part) => page.locator(part).boundingBox()),
  );
  const clip = { ...main!, x: text!.x > main!.x ? main!.x : text!.width, width: main!.width - text!.width };
  return await page.screenshot({ clip });
}

/** `address` is that of the site. Returns the files. */
export async function writeStoryboard(
  browser: Browser,
  address: string,
  lesson: Lesson,
  options: StoryboardOptions,
): Promise<readonly string[]> {
  const isDemo = lesson.id.startsWith(DEMO_PREFIX);
  const { screen = isDemo ? 'projector' : 'laptop', isDark } = options;
  const { size, ...grid } = SCREENS[screen];
  const page = await newAppPage(browser, size, isDark);
  // Full screen would change the size of the window.
  await page.addInitScript('Element.prototype.requestFullscreen = undefined');
  // A link to the first stop skips a lesson's opening animation.
  await page.goto(address + stepHref(lesson, lesson.steps[0]!));
  if (screen === 'projector' && !isDemo) await present(page);
  await page
    .locator(screen === 'projector' ? '.presentation-figure' : '.figure')
    .first()
    .waitFor({ state: 'attached' });

  await page.locator('.presentation-figure[aria-busy=true]').waitFor({ state: 'detached' });

  const stops = lesson.steps.flatMap(stopOutlinesOf);
  const cells: SheetCell[] = [];
  for (const caption of captionsOf(lesson)) {
    // Next neither leads into the optional steps nor skips a challenge's solution.
    const { step, stopNumber } = stops[cells.length]!;
    const before = stops[cells.length - 1];
    if (before && (before.challenge !== undefined || isEnding(lesson, stops, cells.length - 1)))
      await page.goto(
        address +
          (isDemo ? demoHref(lesson, step, stopNumber) : stepHref(lesson, lesson.steps[step]!, stopNumber)),
      );
    else if (before) await page.evaluate(advance);
    await settle(page);
    const png = await (screen === 'laptop' ? figureScreenshot(page) : page.screenshot());
    cells.push({ ...caption, html: `<img alt="" src="${pngUrl(png)}">` });
  }
  await page.close();

  const folder = join(PICTURES_FOLDER, 'storyboards', `${lesson.id}-${screen}${isDark ? '-dark' : ''}`);
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  const title = `${lesson.title} · ${lesson.id} · ${cells.length} stops`;
  const sheet = { ...grid, path: join(folder, 'stops'), title, cells, isDark };
  return [writeSheet(sheet), ...(await writeSheetPages(browser, sheet))];
}
