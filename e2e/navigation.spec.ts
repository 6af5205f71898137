/** Someone who starts at the home page, and only follows links, reaches every kind of page. */
import { expect, type Page } from '@playwright/test';
import { readRoute, type Route } from '../src/playback/links/route.ts';
import { navigate, stayInWindow, test } from './helpers.ts';

/** Why no link leads to a page, or `true` if one must. A new kind of route has to be added here. */
const PAGES: Record<Route['page'], true | string> = {
  home: true,
  learn: true,
  lesson: true,
  end: true,
  article: true,
  handout: true,
  lab: true,
  beside: true,
  quorums: true,
  cost: true,
  practice: true,
  puzzles: true,
  build: true,
  recording: true,
  glossary: true,
  reference: true,
  papers: true,
  exam: true,
  teach: true,
  demos: true,
  lectures: true,
  assign: true,
  write: true,
  notices: true,
  accessibility: true,
  again: 'the home page links to it when a question is due, which course.spec.ts tests',
  join: 'only a class server has it',
  search: 'the search button opens the same box as a dialog',
  speaker: 'it opens in a second window',
  short: 'it stands for another address',
  'not-found': 'it reports a broken address',
};

/** Pages under one route that are different tools. */
const TOOLS = [
  'hub',
  'assign/results',
  'practice/worksheet',
  'practice/problem',
  'lectures/read',
  'lectures/present',
  'lectures/handout',
];

function kindOf(hash: string): string {
  const route = readRoute(hash);
  if (route.page === 'reference' && route.name !== '') return route.name === 'raft' ? 'hub' : 'other hub';
  if (!('path' in route) || route.path.length === 0 || route.page === 'build') return route.page;
  const [first, second] = route.path;
  if (route.page === 'lectures') return `lectures/${second}`;
  return `${route.page}/${route.page === 'practice' && first !== 'worksheet' ? 'problem' : first}`;
}

const visibleLinks = (page: Page) =>
  page
    .locator('a[href^="#/"]:visible')
    .evaluateAll((links) => links.map((link) => link.getAttribute('href')!));

/** The links on the page and in its menus. */
async function linksOn(page: Page): Promise<readonly string[]> {
  const links = await visibleLinks(page);
  for (const opener of await page.locator('header [aria-haspopup=menu]:visible').all()) {
    await opener.click();
    await expect(page.getByRole('menuitem').first()).toBeVisible();
    links.push(...(await visibleLinks(page)));
    await page.keyboard.press('Escape');
  }
  return links;
}

for (const [name, width, height] of [
  ['laptop', 1280, 720],
  ['phone', 390, 844],
] as const)
  test(`links from the home page reach every kind of page on a ${name}`, async ({ page }) => {
    await page.setViewportSize({ width, height });
    await page.emulateMedia({ reducedMotion: 'reduce' });
    const found = new Map([['home', '#/']]);
    await page.goto('./#/');
    // A map's iterator also visits the entries that are added meanwhile.
    for (const [kind, hash] of found) {
      if (kind === 'lectures/present') continue;
      await navigate(page, hash);
      await expect(page.locator('main:not(.error-page)'), hash).toBeVisible();
      if (kind === 'lectures') await expect(page.getByRole('link', { name: 'Read' }).first()).toBeVisible();
      if (kind === 'practice') await expect(page.locator('.entry-list').first()).toBeVisible();
      const links = await linksOn(page);
      if (kind !== 'handout' && kind !== 'lectures/handout')
        expect(links, `the navigation of ${hash}`).toEqual(
          expect.arrayContaining(['#/learn', '#/reference', '#/lab', '#/teach']),
        );
      for (const link of links) if (!found.has(kindOf(link))) found.set(kindOf(link), link);
    }
    const wanted = Object.entries(PAGES).flatMap(([kind, why]) => (why === true ? kind : []));
    expect([...wanted, ...TOOLS].filter((kind) => !found.has(kind))).toEqual([]);
    expect(found.get('not-found')).toBeUndefined();
  });

test('a page that cannot be shown says so in the title of the tab', async ({ page }) => {
  await page.goto('./#/');
  for (const [hash, title] of [
    ['#/join', 'This site has no rooms'],
    ['#/nothing', 'Page not found'],
    ['#/lectures/nothing/present', 'This lecture could not be opened'],
    ['#/build/nothing', 'Page not found'],
  ] as const) {
    await navigate(page, hash);
    await expect(page).toHaveTitle(`${title} · Parley`);
  }
});

test('Course opens the list of lessons, and Teach presents the chosen lesson @ci', async ({ page }) => {
  await page.goto('./#/practice');
  const navigation = page.getByRole('navigation', { name: 'Main navigation' });
  await expect(navigation.getByRole('link')).toHaveText(['Course', 'Protocols', 'Lab', 'Teach']);
  await navigation.getByRole('link', { name: 'Course' }).click();
  await expect(page.getByRole('heading', { name: 'The course' })).toBeInViewport();
  await navigation.getByRole('link', { name: 'Teach' }).click();
  await stayInWindow(page);
  await page.getByRole('combobox', { name: 'Lesson' }).selectOption('raft-log-repair');
  await page.getByRole('link', { name: 'Assign', exact: true }).click();
  await expect(page.locator('main select option:checked').first()).toHaveText(/Repairing a follower/);
  await page.goBack();
  await page.getByRole('combobox', { name: 'Lesson' }).selectOption('raft-log-repair');
  await page.locator('.teach-lesson').getByRole('link', { name: 'Present' }).click();
  await expect(page.locator('.presentation-screen h1')).toHaveText('Five servers, three different logs');
});

test('a link opens its page at the top, also one that was loaded before @ci', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.goto('./#/learn');
  await page.getByRole('link', { name: 'Parley' }).click();
  await page
    .locator('.home-sections')
    .getByRole('link', { name: /^Course/ })
    .click();
  await expect(page.getByRole('heading', { name: 'The course' })).toBeInViewport();
});
