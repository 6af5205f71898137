/** The `parley` command checks, packs and serves a lecture with the PDF beside it. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { expect } from '@playwright/test';
import { filesBelow, join, resolve } from '../src/node/files/paths.ts';
import { startServer } from '../src/cli/site/server.ts';
import { script } from '../tools/programs.mjs';
import { BLUE, expectDrawn, LECTURE_TEXT, NOTE, SLIDES } from './decks/travel-helpers.ts';
import { test } from './helpers.ts';
import { button } from './lecture-helpers.ts';

const path = (name: string): string => test.info().outputPath(name);

function parley(args: string, exitCode = 0): string {
  const { stdout, stderr, status } = spawnSync(...script(resolve('lib/parley.js'), ...args.split(' ')), {
    cwd: path(''),
    encoding: 'utf8',
    env: { ...process.env, FORCE_COLOR: undefined },
  });
  expect(status, stdout + stderr).toBe(exitCode);
  return stdout + stderr;
}

test.beforeEach(() => {
  mkdirSync(path('course'), { recursive: true });
  writeFileSync(path('course/week-3.md'), LECTURE_TEXT);
});

test('check finds a missing PDF, and packs one file that passes', () => {
  expect(parley('check course', 1)).toMatch(/week-3\.md:7:1 +the slides "slides\.pdf" were not found/);
  writeFileSync(path('course/slides.pdf'), SLIDES.buffer);
  expect(parley('check course/week-3.md --pack packed.md', 2)).toContain('ends in .zip');
  parley('check course/week-3.md --pack packed.zip');
  expect(parley('check packed.zip')).toMatch(/^ok {2}week-3 {2}3 items, \d+ minutes\n1 passed, 0 failed\n$/);
});

test('a built site serves the PDF without the notes, and a copy keeps the PDF', async ({ page }) => {
  writeFileSync(path('course/slides.pdf'), SLIDES.buffer);
  parley('build course');
  const site = new Map(
    filesBelow(path('site')).map((name) => [name, readFileSync(join(path('site'), name))]),
  );
  expect([...site].filter(([, content]) => content.includes(NOTE)).map(([name]) => name)).toEqual([]);
  const { url, server } = await startServer(0, () => site);
  try {
    await page.goto(`${url}#/lectures/week-3`);
    await expectDrawn(page, BLUE);
    await page.goto(`${url}#/lectures`);
    const card = page
      .getByRole('listitem')
      .filter({ has: page.getByRole('heading', { name: 'Week 3', exact: true }) });
    await card.locator(button(page, 'Copy and edit')).click();
    await expectDrawn(page, BLUE, '.builder-preview');
    for (const name of site.keys()) if (name.startsWith('decks/')) site.delete(name);
    await page.reload();
    await expectDrawn(page, BLUE, '.builder-preview');
  } finally {
    server.closeAllConnections();
    server.close();
  }
});
