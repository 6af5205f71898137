/** A lecturer's own slides: importing a PDF or images, suggested demonstrations, and replacing the PDF. */
import { expect, type Locator, type Page } from '@playwright/test';
import { makePdf, type PageSpec, pdfFile } from './decks/make-pdf.ts';
import { mistakesOf, test } from './helpers.ts';
import { button, clickTo, field, itemTitles, saved, screenTitle } from './lecture-helpers.ts';

test.use({ viewport: { width: 1280, height: 720 } });

const WELCOME: PageSpec = { title: 'Week 5', lines: ['Office hours move to Tuesday'], color: [255, 0, 0] };
const REPAIR: PageSpec = {
  title: 'Repairing follower logs',
  lines: [
    'The leader keeps nextIndex for each follower',
    'If the AppendEntries consistency check fails, decrement nextIndex and try again',
    'The follower deletes conflicting entries <b>and all that follow</b>',
  ],
  color: [0, 255, 0],
};
const HOMEWORK: PageSpec = { title: 'Homework', lines: ['Hand in sheet four by Friday'], color: [0, 0, 255] };

async function importFiles(page: Page, ...files: ReturnType<typeof pdfFile>[]): Promise<void> {
  await page.goto('./#/lectures');
  await page.getByLabel('Import').setInputFiles(files);
}

async function importDeck(page: Page): Promise<void> {
  await importFiles(page, pdfFile('week 5.pdf', [WELCOME, REPAIR, HOMEWORK]));
  await expect(itemTitles(page)).toHaveText(['Week 5', 'Repairing follower logs', 'Homework']);
}

/** The color near the lower right corner, and the size in pixels. */
const drawn = (canvas: Locator) =>
  canvas.evaluate((element: HTMLCanvasElement) => {
    const { width, height } = element;
    // Repeated reads from the page's own canvas would cause a warning.
    const copy = new OffscreenCanvas(1, 1).getContext('2d')!;
    copy.drawImage(element, 5 - width, 5 - height);
    const pixel = copy.getImageData(0, 0, 1, 1).data;
    return { color: [...pixel].slice(0, 3), width, height };
  });

const projected = (page: Page): Locator => page.locator('.presentation-screen .deck-page');

test('a PDF becomes slides that are sharp at 4K and readable by a screen reader @ci', async ({ browser }) => {
  const page = await browser.newPage({ viewport: { width: 1920, height: 1080 }, deviceScaleFactor: 2 });
  const mistakes = mistakesOf(page);
  await page.goto('./');
  await page.getByRole('link', { name: 'Teach', exact: true }).first().click();
  await page.getByRole('link', { name: 'Import a PDF' }).click();
  await expect(page.getByRole('heading', { name: 'Drop your slides here' })).toBeVisible();
  await importDeck(page);
  await expect(field(page, 'Lecture title')).toHaveValue('Week 5');
  await saved(page);
  await page.goto(page.url().replace(/edit.*/, 'present'));
  await page.reload();
  for (const { title, color, lines } of [WELCOME, REPAIR, HOMEWORK]) {
    await clickTo(page, title);
    await expect
      .poll(() => drawn(projected(page).locator('canvas')))
      .toEqual({ color, width: 3840, height: 2160 });
    await expect(projected(page).getByRole('paragraph')).toHaveText([title, ...lines!]);
  }
  expect(mistakes).toEqual([]);
  await page.close();
});

test('turning pages reuses canvases, and each still shows its own page', async ({ page }) => {
  const pages = Array.from({ length: 12 }, (_, i) => ({
    title: `Page ${i + 1}`,
    color: [20 * i, 0, 255] as const,
  }));
  await importFiles(page, pdfFile('long.pdf', pages));
  await expect(itemTitles(page)).toHaveCount(pages.length);
  await saved(page);
  await page.goto(page.url().replace(/edit.*/, 'present'));
  const canvas = projected(page).locator('canvas');
  const first = await canvas.elementHandle();
  const numbers = pages.map((_, i) => i);
  for (const [key, order] of [
    ['PageDown', numbers.slice(1)],
    ['PageUp', numbers.slice(0, -1).reverse()],
  ] as const)
    for (const i of order) {
      await page.keyboard.press(key);
      await expect(canvas).toHaveAttribute('data-page', String(i + 1));
      expect((await drawn(canvas)).color).toEqual(pages[i]!.color);
    }
  expect(await first.evaluate((element) => element.isConnected)).toBe(true);
});

test('a presentation that was started in the builder ends there, at its page', async ({ page }) => {
  await importDeck(page);
  await saved(page);
  await page.getByRole('link', { name: 'Present', exact: true }).click();
  await expect(screenTitle(page)).toBeVisible();
  await clickTo(page, REPAIR.title);
  await page.keyboard.press('Escape');
  await expect(page.locator('.builder-item[aria-current]')).toContainText(REPAIR.title);
});

test('every page in view has its own thumbnail', async ({ page }) => {
  await importDeck(page);
  for (const [i, { color }] of [WELCOME, REPAIR, HOMEWORK].entries()) {
    await itemTitles(page).nth(i).click();
    const thumbnail = page.locator('.builder-item canvas').nth(i);
    await expect.poll(async () => (await drawn(thumbnail)).color).toEqual(color);
  }
});

test('all suggestions are added at once, each challenge before the slide that answers it, and undone at once', async ({
  page,
}) => {
  const election = { title: 'Leader election', lines: ['A candidate sends RequestVote'] };
  const overlay = { ...election, lines: [...election.lines, 'and waits'] };
  await importFiles(page, pdfFile('raft.pdf', [WELCOME, election, overlay, REPAIR, HOMEWORK]));
  // Suggestions that are ignored do not keep the offer of a backup from work that could be lost.
  await expect(button(page, 'Add all')).toBeVisible();
  await expect(button(page, 'Keep a backup file…')).toHaveCount(0);
  await page.getByRole('textbox', { name: 'Description', exact: true }).fill('Mine');
  await expect(button(page, 'Keep a backup file…')).toBeVisible();
  await button(page, 'Add all').click();
  await expect(itemTitles(page)).toHaveText([
    ...['Week 5', 'Electing a leader', 'Leader election', 'Leader election'],
    ...['Repairing a follower’s log', 'Repairing follower logs', 'Homework'],
  ]);
  await expect(button(page, 'Add all')).toHaveCount(0);
  await button(page, 'Undo').click();
  await expect(itemTitles(page)).toHaveCount(5);
  await button(page, 'Review').click();
  await page.getByRole('dialog').locator('[data-demo=split-vote]').getByRole('button').click();
  await expect(itemTitles(page).nth(1)).toHaveText('Two candidates at once');
});

test('a fitting demonstration is suggested and inserted at its place, and other pages get none', async ({
  page,
}) => {
  await importDeck(page);
  const suggestions = page.getByRole('region', { name: 'Suggested demonstrations' });
  await itemTitles(page).nth(0).click();
  const suggestion = suggestions.locator('[data-demo=log-repair]');
  await expect(suggestion).toContainText(/\d min/);
  await expect(suggestion.locator('.still')).toBeVisible();
  const title = await suggestion.getByRole('heading').innerText();
  await suggestion.getByRole('button', { name: 'Add' }).click();
  await expect(itemTitles(page)).toHaveText(['Week 5', title, 'Repairing follower logs', 'Homework']);
  for (const i of [2, 3]) {
    await itemTitles(page).nth(i).click();
    await expect(suggestions).toHaveCount(0);
  }
  await saved(page);
  await page.goto(page.url().replace(/edit.*/, 'present'));
  await expect(screenTitle(page)).toBeVisible();
  expect(await clickTo(page, 'Homework')).toEqual(['Week 5', title, 'Repairing follower logs', 'Homework']);
});

test('additions stay with their pages when the PDF is replaced, and orphans are reported', async ({
  page,
}) => {
  await importDeck(page);
  await itemTitles(page).nth(2).click();
  await field(page, 'Private notes').fill('Mention the extension.');
  await itemTitles(page).nth(1).click();
  await field(page, 'Private notes').fill('Go slowly.');
  await button(page, 'Add slide').click();
  await page.keyboard.insertText('Discuss');
  const revised = { ...REPAIR, lines: [...REPAIR.lines!, 'The leader never changes its own log'] };
  const reading = { title: 'Reading', lines: ['Chapter nine of the textbook'] };
  await page.getByLabel('Replace PDF').setInputFiles(pdfFile('v2.pdf', [revised, reading, WELCOME]));
  await expect(page.getByText('2 pages matched, 1 added (page 2) and 1 removed (page 3)')).toBeVisible();
  await expect(itemTitles(page)).toHaveText([REPAIR.title, 'Discuss', /Homework/, 'Reading', 'Week 5']);
  await itemTitles(page).first().click();
  await expect(field(page, 'Private notes')).toHaveValue('Go slowly.');
  await page.getByRole('button', { name: /^Page 3, “Homework”/ }).click();
  await expect(field(page, 'Private notes')).toHaveValue('Mention the extension.');

  await button(page, 'Undo').click();
  await expect(itemTitles(page)).toHaveText(['Week 5', REPAIR.title, 'Discuss', 'Homework']);
  await expect(page.getByText('The PDF was replaced')).toHaveCount(0);
  await itemTitles(page).last().click();
  await expect
    .poll(async () => (await drawn(page.locator('.builder-preview canvas'))).color)
    .toEqual(HOMEWORK.color);
});

const whole = makePdf([WELCOME]).toString('latin1');
const key = `<${'5a'.repeat(32)}>`;
const encrypted = whole.replace(
  '/Root 1 0 R',
  `/Root 1 0 R /ID [${key} ${key}] /Encrypt << /Filter /Standard /V 1 /R 2 /P -4 /O ${key} /U ${key} >>`,
);
const fileOf = (name: string, text: string) => ({ name, mimeType: '', buffer: Buffer.from(text, 'latin1') });

test('a file that cannot be used says why and what to do, and changes nothing', async ({ page }) => {
  await importDeck(page);
  for (const [file, message] of [
    [fileOf('locked.pdf', encrypted), 'locked.pdf is protected by a password. Export the slides again'],
    [fileOf('cut.pdf', whole.slice(0, 40)), 'cut.pdf is damaged, or is not a PDF. Export the slides again'],
    [fileOf('empty.pdf', ''), 'empty.pdf is damaged'],
    [fileOf('talk.pptx', 'PK'), 'export talk.pptx first: in PowerPoint, choose File → Export'],
    [fileOf('talk.key', 'PK'), 'export talk.key first: in Keynote'],
    [fileOf('talk.odp', 'PK'), 'export talk.odp first: in LibreOffice'],
    [pdfFile('long.pdf', Array<PageSpec>(401).fill(WELCOME)), 'long.pdf has 401 pages, and the limit is 400'],
  ] as const)
    for (const control of ['Add PDF or images', 'Replace PDF']) {
      await page.getByLabel(control).setInputFiles(file);
      const notice = page.locator('.notice', { hasText: message });
      await notice.getByRole('button').click();
      await expect(notice).toHaveCount(0);
    }
  await expect(itemTitles(page)).toHaveText(['Week 5', 'Repairing follower logs', 'Homework']);
});

test('an import shows its progress and can be cancelled', async ({ page }) => {
  // The reader arrives only after Cancel, however fast the machine is.
  let release = (): void => undefined;
  const cancelled = new Promise<void>((resolve) => (release = resolve));
  await page.context().route(/pdf/, async (route) => {
    await cancelled;
    await route.continue();
  });
  await importFiles(page, pdfFile('week 5.pdf', [WELCOME]));
  const dialog = page.getByRole('dialog', { name: 'Importing slides' });
  await expect(dialog.getByRole('progressbar')).toBeVisible();
  await dialog.getByRole('button', { name: 'Cancel' }).click();
  await expect(dialog).toHaveCount(0);
  release();
  await page.getByLabel('Import').setInputFiles(pdfFile('other.pdf', [HOMEWORK]));
  await expect(itemTitles(page)).toHaveText(['Homework']);
  await page.goto('./#/lectures');
  await expect(page.getByRole('link', { name: 'Edit', exact: true })).toHaveCount(1);
});

test('the scripts of a PDF do not run @ci', async ({ page }) => {
  const alerts: string[] = [];
  page.on('dialog', (dialog) => void (alerts.push(dialog.message()), dialog.dismiss()));
  const buffer = makePdf([WELCOME], '/OpenAction << /S /JavaScript /JS (app.alert(1)) >>');
  await importFiles(page, { name: 'script.pdf', mimeType: 'application/pdf', buffer });
  await expect(page.locator('.builder-preview canvas[data-page]')).toBeVisible();
  expect(alerts).toEqual([]);
});

test('images become one slide each in the order of their names, and a large photo is scaled down', async ({
  page,
}) => {
  await page.goto('./#/lectures');
  const image = async (name: string, width: number, height: number) => {
    const url = await page.evaluate(
      (size) => {
        const canvas = Object.assign(document.createElement('canvas'), size);
        canvas.getContext('2d')!.fillRect(0, 0, size.width, size.height);
        return canvas.toDataURL();
      },
      { width, height },
    );
    return { name, mimeType: 'image/png', buffer: Buffer.from(url.split(',')[1]!, 'base64') };
  };
  await importFiles(page, await image('Slide10.png', 6000, 3000), await image('Slide2.png', 800, 600));
  await expect(itemTitles(page)).toHaveText(['Slide2', 'Slide10']);
  const widths = await page.evaluate(async () => {
    const result = <T>(request: IDBRequest<T>) =>
      new Promise<T>((resolve) => request.addEventListener('success', () => resolve(request.result)));
    const database = await result(indexedDB.open('parley-decks'));
    const stores = [...database.objectStoreNames].map((name) =>
      result(database.transaction(name).objectStore(name).getAll() as IDBRequest<unknown[]>),
    );
    const files = (await Promise.all(stores)).flat().filter((record) => record instanceof Uint8Array);
    return Promise.all(files.map(async (file) => (await createImageBitmap(new Blob([file.slice()]))).width));
  });
  expect(widths.toSorted((a, b) => a - b)).toEqual([800, 3840]);
});
