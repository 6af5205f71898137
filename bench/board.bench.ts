/** How many of Paxos's moving messages cannot be read, in the picture with which its lab opens. */
import type { Browser } from '@playwright/test';
import { paxosEpisode } from '../tools/testing/paxos-episodes.ts';
import { withSites } from './sites.ts';
import { type Figure, report } from './measure.ts';

const SCREENS = { laptop: { width: 1366, height: 650 }, phone: { width: 390, height: 664 } };
/** The layout was tuned to none of these. */
const SEEDS = [101, 102, 103];
const [FRAMES, BETWEEN_FRAMES_MS] = [60, 200];

interface Count {
  all: number;
  covered: number;
}

/** A message is covered if over a quarter of its token lies on another token, a node or a label, or if it lies behind another kind's token. */
const COUNT = `(() => {
  const figure = document.querySelector('.figure-main');
  const isShown = (element) => element.checkVisibility({ visibilityProperty: true, opacityProperty: true });
  const boxed = (selector) =>
    [...figure.querySelectorAll(selector)].filter(isShown).map((element) => [element, element.getBoundingClientRect()]);
  const tokens = boxed('.flight-face').filter(([element]) => element.textContent !== '');
  const others = [...tokens, ...boxed('[data-node]')];
  const texts = document.createTreeWalker(figure, NodeFilter.SHOW_TEXT);
  while (texts.nextNode()) {
    const [element, range] = [texts.currentNode.parentElement, document.createRange()];
    range.selectNodeContents(texts.currentNode);
    if (isShown(element) && !element.closest('.visually-hidden, .flight')) others.push([element, range.getBoundingClientRect()]);
  }
  const shared = (a, b, from, to) => Math.max(0, Math.min(a[to], b[to]) - Math.max(a[from], b[from]));
  const covers = (a, b) => shared(a, b, 'left', 'right') * shared(a, b, 'top', 'bottom') > (a.width * a.height) / 4;
  const covered = tokens.filter(([token, box]) => others.some(([other, its]) => other !== token && covers(box, its))).length;
  const stacked = [...figure.querySelectorAll('.flight-tip')].reduce((sum, tip) => sum + tip.textContent.split('\\n').length - 1, 0);
  return { all: tokens.length + stacked, covered: covered + stacked };
})()`;

async function coveredShare(
  browser: Browser,
  site: string,
  acceptors: number,
  screen: keyof typeof SCREENS,
): Promise<number> {
  const sum: Count = { all: 0, covered: 0 };
  for (const seed of SEEDS) {
    const page = await browser.newPage({ viewport: SCREENS[screen], serviceWorkers: 'block' });
    await page.goto(`${site}${paxosEpisode(seed, acceptors).link}&at=1`);
    await page.getByRole('button', { name: /^Play/ }).first().click();
    for (let frame = 0; frame < FRAMES; frame++) {
      await page.waitForTimeout(BETWEEN_FRAMES_MS);
      const { all, covered } = await page.evaluate<Count>(COUNT);
      Object.assign(sum, { all: sum.all + all, covered: sum.covered + covered });
    }
    await page.close();
  }
  return (100 * sum.covered) / sum.all;
}

await withSites(async (browser, site, baseline) => {
  const figures: Figure[] = [];
  for (const acceptors of [3, 5, 9])
    for (const screen of ['laptop', 'phone'] as const) {
      const [ours, theirs] = await Promise.all(
        [site, baseline].map(async (one) =>
          one ? coveredShare(browser, one, acceptors, screen) : undefined,
        ),
      );
      figures.push({
        ...{ figure: `${acceptors} acceptors on a ${screen}: covered`, ours: ours!, unit: '%' },
        ...(acceptors <= 5 && { target: { is: 'at most', number: 5 } }),
        ...(theirs !== undefined && { peers: `baseline ${theirs.toFixed(1)}` }),
      });
    }
  report(figures);
});
