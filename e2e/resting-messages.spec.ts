/** At a stop, tokens rest on their links and can be read, and labels leave the crowns and quorum outlines readable. */
import { expect, type Page } from '@playwright/test';
import { packLesson } from '../src/playback/links/short-link.ts';
import { retiredLessonText } from '../tools/release/retired-lessons.ts';
import { arrive, openLesson, test } from './helpers.ts';

/** Visits every stop backward, which is not animated, and lists the faults. Runs in the page. */
async function faultsAtStops(): Promise<readonly string[]> {
  // Beside the logs, only the links that carry a message are drawn.
  const LINKS = '.link > path, .network-logs :is(.log-arrows, .trail) path, .network-board .trail path';
  const frame = () => new Promise((done) => requestAnimationFrame(() => setTimeout(done)));
  const sheet = new CSSStyleSheet();
  sheet.replaceSync('* { transition: none !important }');
  document.adoptedStyleSheets.push(sheet);
  const goTo = async (key: string): Promise<void> => {
    const before = location.hash;
    window.dispatchEvent(new KeyboardEvent('keydown', { key, code: key, bubbles: true, cancelable: true }));
    while (location.hash === before) await frame();
    for (let [still, html] = [0, '']; still < 3; still++) {
      await frame();
      await document.fonts.ready;
      const running = document.getAnimations().filter(({ playState }) => playState === 'running');
      for (const one of running) one.finish();
      if (running.length > 0 || html !== document.body.innerHTML) still = -1;
      html = document.body.innerHTML;
    }
  };
  const middle = (element: Element): number => {
    const { top, height } = element.getBoundingClientRect();
    return top + height / 2;
  };
  function* faultsOf(network: Element): Generator<string> {
    const stage = network.getBoundingClientRect();
    for (const crown of network.querySelectorAll('.mark-crown'))
      if (crown.getBoundingClientRect().top < stage.top - 2) yield 'a crown is cut off';
    const links = [...network.querySelectorAll<SVGPathElement>(LINKS)].flatMap((link) =>
      Array.from({ length: link.getTotalLength() / 2 + 1 }, (_, i) =>
        link.getPointAtLength(2 * i).matrixTransform(link.getScreenCTM()!),
      ),
    );
    const scale = stage.width / (network as HTMLElement).offsetWidth;
    const wordings = new Map<string, boolean>();
    for (const flight of network.querySelectorAll('.flight')) {
      const face = flight.querySelector('.flight-face')!;
      const { left, right, top, bottom } = face.getBoundingClientRect();
      const gapTo = ({ x, y }: DOMPoint): number =>
        Math.hypot(Math.max(0, left - x, x - right), Math.max(0, top - y, y - bottom));
      // A link across a partition is not drawn.
      if (!network.querySelector('.partition-line, .link-cut') && links.every((p) => gapTo(p) > 16 * scale))
        yield `the token of “${flight.textContent}” is off its link`;
      const names = flight.querySelector('.flight-tip')?.textContent.split('\n') ?? [face.textContent];
      // Heartbeats are dots, which one of them names.
      const isNamedDot =
        flight.matches('.flight-heartbeat') &&
        network.querySelector('.flight-heartbeat .flight-title') !== null;
      const isShown = isNamedDot || (face.checkVisibility() && /^[^×]/.test(face.textContent.trim()));
      for (const wording of names.map((name) => name.replaceAll(/[\s·†✕]|×\d+/g, '')))
        wordings.set(wording, wordings.get(wording) === true || isShown);
    }
    // Six wordings are labeled at most.
    if ([...wordings.values()].filter(Boolean).length < Math.min(6, wordings.size))
      yield `a message cannot be read: ${JSON.stringify([...wordings])}`;
    for (const message of network.matches('.network-rows')
      ? network.querySelectorAll('[data-message]')
      : []) {
      const [route = '', ...ends] = /(\w+) to (\w+)/.exec(message.ariaLabel!)!;
      const rows = ends.map((id) => middle(network.querySelector(`[data-node="${id}"]`)!));
      // Messages within a row pass above or below it.
      if (Math.abs(rows[0]! - rows[1]!) < 2) continue;
      if (middle(message) < Math.min(...rows) - 1 || middle(message) > Math.max(...rows) + 1)
        yield `the message from ${route} is not between them`;
    }
  }
  const found: string[] = [];
  const first = location.hash;
  for (let key = 'End'; key === 'End' || location.hash !== first; key = 'PageUp') {
    await goTo(key);
    for (const network of document.querySelectorAll('.presentation-screen .network'))
      for (const fault of faultsOf(network)) found.push(`${location.hash}: ${fault}`);
  }
  return found;
}

/** With the short note that the course has since given its weakened acceptors. The default one takes a second line. */
const releasedText = (lesson: string): string =>
  retiredLessonText(lesson).replace(
    '\nid: paxos-two-leaders\n',
    "$&weakened:\n  PSW-NP-ON-ACCEPT: 'Weakened acceptors'\n",
  );

async function faultsIn(page: Page, lesson: string, isReleased = false): Promise<readonly string[]> {
  await page.setViewportSize({ width: 1024, height: 768 });
  await page.emulateMedia({ reducedMotion: 'reduce' });
  // Full screen would replace the viewport's size.
  await page.addInitScript(() =>
    Object.defineProperty(Element.prototype, 'requestFullscreen', { value: undefined }),
  );
  if (isReleased) await arrive(page, packLesson(`#/lesson/${lesson}`, releasedText(lesson)));
  else await openLesson(page, lesson);
  await expect(page.locator('.figure-main [data-node]').first()).toBeVisible();
  await page.keyboard.press('h');
  await expect(page.locator('.presentation-screen [data-node]').first()).toBeVisible();
  return page.evaluate(faultsAtStops);
}

/** An author's figure labels only the messages that it names. As released, these lessons leave the choice to Parley. */
const AS_RELEASED = [
  'paxos-two-leaders',
  'paxos-remember',
  'paxos-beside-raft',
  'deciding-in-rounds',
  'leader-collects',
  'pbft-answers',
];

for (const lesson of [...AS_RELEASED, 'paxos-duel', 'paxos-why-every-rule', 'pbft-overlap', 'nakamoto'])
  test(`${lesson} keeps its messages on their links and readable on the smallest projector`, async ({
    page,
  }) => {
    expect(await faultsIn(page, lesson, AS_RELEASED.includes(lesson))).toEqual([]);
  });

test('a leader that is drawn as a card keeps its crown above a tall panel', async ({ page }) => {
  expect((await faultsIn(page, 'leader-collects')).filter((fault) => fault.includes('crown'))).toEqual([]);
});

for (const [width, height] of [
  [1280, 720],
  [390, 844],
] as const) {
  test(`a coordinator’s messages to the outer participants keep off the middle link at ${width} px`, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height });
    await openLesson(page, 'two-phase-commit-blocks/others?stop=in-doubt');
    await expect(page.locator('.flight-resting')).toHaveCount(2);
    await expect(async () => {
      const middle = (await page.locator('.network [data-node=P2]').boundingBox())!;
      const left = (await page.getByRole('button', { name: /^C to P1/ }).boundingBox())!;
      const right = (await page.getByRole('button', { name: /^C to P3/ }).boundingBox())!;
      expect(left.x + left.width).toBeLessThan(middle.x + middle.width / 2);
      expect(right.x).toBeGreaterThan(middle.x + middle.width / 2);
    }).toPass({ timeout: 10_000 });
  });
}

test('among many messages, a token shows its label on hover and opens its menu', async ({ page }) => {
  await openLesson(page, 'pbft-three-phases/same?stop=every-node');
  await page.locator('.figure-bar').getByText('Network', { exact: true }).click();
  await expect(page.locator('.flight-resting')).toHaveCount(9);
  for (const sender of ['S2', 'S3', 'S4'])
    await expect(page.locator('.flight-seal .flight-face', { hasText: sender })).toHaveCount(3);
  await expect(page.locator('.flight-title')).toHaveText('PREPARE');
  for (const token of await page.locator('.network [data-message]').all()) {
    await token.hover();
    await expect(token.locator(':is(.flight-face, .flight-tip):visible').last()).toHaveText('PREPARE X=1');
  }
  await page.locator('.network [data-message]').first().click();
  await expect(page.getByRole('button', { name: /^Drop/ })).toBeVisible();
});
