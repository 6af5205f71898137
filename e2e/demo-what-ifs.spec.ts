/** A lecturer leaves the script of a demonstration, and gets back with a clicker. */
import { expect, type Page } from '@playwright/test';
import { demosOnFile } from '../tools/demos/demos-on-file.ts';
import { diceOf } from '../tools/testing/dice.ts';
import { mistakesOf, navigate, test } from './helpers.ts';
import { button, openPresenter } from './lecture-helpers.ts';
import { stopOutlinesOf } from '../src/course/lesson/stops.ts';

test.use({ viewport: { width: 1024, height: 768 }, contextOptions: { reducedMotion: 'reduce' } });

const SEED = Number(process.env.PARLEY_SEED ?? 1);

const cue = (page: Page) => page.locator('.presentation-off');
const words = (page: Page) => page.locator('.presentation-words');

async function present(page: Page, id: string, place: string): Promise<void> {
  await navigate(page, `#/lectures/demo--${id}/present/${place}`);
  await expect(page.locator('.presentation-figure [data-node]').first()).toBeVisible();
}

async function crash(page: Page, id: string): Promise<void> {
  await page.locator(`.presentation-figure [data-node=${id}]`).first().click();
  await page.getByRole('button', { name: /^Crash/ }).click();
}

/** The kinds and places of the pictures. */
const pictures = (page: Page) =>
  page.locator('.presentation-figure .figure').evaluateAll((all) =>
    all.map((one) => {
      const { x, y, width, height } = one.getBoundingClientRect();
      return { main: (one as HTMLElement).dataset.main, box: [x, y, width, height] };
    }),
  );

test('a random fault in every demonstration keeps the picture, and either key of a clicker leads back', async ({
  page,
}) => {
  test.slow();
  const mistakes = mistakesOf(page);
  for (const { id, lesson } of demosOnFile()) {
    const below = diceOf(SEED, id);
    const places = lesson.steps.flatMap((step, i) =>
      // In a challenge, a fault is a move.
      stopOutlinesOf(step, i).flatMap(({ stopNumber, challenge }) =>
        challenge === undefined ? `${i === 0 ? id : `${id}.${step.id}`}/${stopNumber}` : [],
      ),
    );
    const place = places[below(places.length)]!;
    await test.step(place, async () => {
      await present(page, id, place);
      const [address, headline, before] = [page.url(), await words(page).innerText(), await pictures(page)];
      for (const key of ['PageDown', 'PageUp']) {
        const nodes = page.locator('.presentation-figure [data-node]:not([inert] *)');
        await nodes.nth(below(await nodes.count())).click();
        const faults = page.locator('.popover').getByRole('button', { name: /^(Crash|Restart|Isolate)/ });
        await expect(faults.first()).toBeVisible();
        await faults.nth(below(await faults.count())).click();
        // The fault's outcome, a request that shows it and a repair each take one press.
        for (let presses = 0; presses < (key === 'PageUp' ? 1 : 3); presses++) {
          await expect(page.locator('.explanation-headline').first()).toBeVisible();
          await expect(cue(page)).toContainText('Next:');
          // A row of supposed quorums has no state to show, so the network takes its place.
          if (before[0]!.main !== 'argument')
            expect
              .soft(await pictures(page), place)
              .toEqual(
                before.map(({ main, box }) => ({ main, box: box.map((px) => expect.closeTo(px, -0.5)) })),
              );
          const said = await words(page).innerText();
          const isLast = (await cue(page).innerText()).includes('Return');
          await page.keyboard.press(key);
          if (isLast) break;
          await expect(words(page)).not.toHaveText(said, { useInnerText: true });
        }
        await expect(words(page)).toHaveText(headline, { useInnerText: true });
        expect(page.url()).toBe(address);
      }
    });
  }
  expect(mistakes).toEqual([]);
});

test('Next repairs a stall before it returns, and Esc ends a what-if before the presentation @ci', async ({
  page,
}) => {
  await present(page, 'majorities', 'majorities.half/3');
  const headline = await words(page).innerText();
  await crash(page, 'S2');
  await expect(cue(page)).toHaveText(/What-if · Next: Restart S[12]/);
  await page.keyboard.press('PageDown');
  await expect(cue(page)).toHaveText('What-if · Next: Return');
  await expect(page.locator('[data-node][aria-label*=crashed]')).toHaveCount(1);
  await page.keyboard.press('Escape');
  await expect(words(page)).toHaveText(headline, { useInnerText: true });

  // The scripted what-if takes the same keys.
  await page.keyboard.press('PageDown');
  await expect(words(page)).toContainText('What if S2 crashes too');
  for (const key of ['Escape', 'PageUp', 'r']) {
    await page.keyboard.press('PageDown');
    await expect(cue(page)).toHaveText('What-if · Next: Restart S1');
    await page.keyboard.press('PageDown');
    await expect(cue(page)).toHaveText('What-if · Next: Continue');
    await page.keyboard.press(key);
    await expect(words(page)).toContainText('What if S2 crashes too');
    await expect(cue(page)).toHaveCount(0);
  }
  await page.keyboard.press('Escape');
  await expect(page.locator('.presentation')).toHaveCount(0);
});

test('a crash that interrupts the repair of a log is followed by the restart that completes it', async ({
  page,
}) => {
  await present(page, 'log-repair', 'log-repair.conflict/0');
  await crash(page, 'S3');
  await expect(words(page)).toContainText('The log of S3 is not repaired');
  await expect(cue(page)).toContainText('Next: Restart S3');
  await page.keyboard.press('PageDown');
  await expect(words(page)).toContainText(/log of S3 is repaired|S3 catches up/);
});

test('the presenter view is mostly the live figure, and its suggested fault ends as the note says', async ({
  page,
}) => {
  await present(page, 'raft-commit', 'raft-commit.enough-2/0');
  const presenter = await openPresenter(page);
  await presenter.setViewportSize({ width: 1366, height: 768 });
  const areaOf = async (selector: string) => {
    const box = await presenter.locator(selector).boundingBox();
    return box!.width * box!.height;
  };
  await expect
    .poll(async () => (await areaOf('.presentation-figure')) / (await areaOf('.presenter-scroll')))
    .toBeGreaterThan(1.5);
  const suggestion = presenter.locator('.presenter-faults li').first();
  const outcome = await suggestion.locator('> span').innerText();
  await suggestion.getByRole('button').click();
  await expect(page.locator('.explanation-headline b')).toHaveText(outcome);
  await button(presenter, 'Return').click();
  await expect(words(page)).toContainText('Two acknowledgments');
});

test('a projected outcome can be understood without its reasons', async ({ page }) => {
  for (const [id, node, outcome] of [
    ['cap', 'S1', /^C1 reaches no server/],
    ['four-generals', 'L1', /^L. decides .* The cause is message loss\./],
    ['signed-orders', 'L1', /^L1 holds ATTACK and decides ATTACK\.\s*$/],
    ['joint-consensus', 'S4', /^S4 has no vote/],
  ] as const) {
    await present(page, id, `${id}/0`);
    await page.locator(`.presentation-figure [data-node=${node}]`).first().click();
    await page.getByRole('button', { name: /^Isolate/ }).click();
    await expect(page.locator('.explanation-headline')).toHaveText(outcome);
  }
});

test('the question leaves during a what-if, and returns with the script', async ({ page }) => {
  await present(page, 'vr-normal-case', 'vr-normal-case/0');
  const question = page.locator('.presentation-question');
  await expect(async () => {
    await page.keyboard.press('PageDown');
    await expect(question).toBeVisible({ timeout: 500 });
  }).toPass({ intervals: [0] });
  await crash(page, 'S2');
  await expect(question).toBeHidden();
  await page.keyboard.press('Escape');
  await expect(question).toBeVisible();
});
