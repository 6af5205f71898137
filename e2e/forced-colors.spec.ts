/** With the system's colors, every word of a figure stands out from what is behind it, whichever theme was chosen. */
import { expect, type Page } from '@playwright/test';
import { lessonsOnFile } from '../tools/course/lessons-on-file.ts';
import { whatStillMoves } from './at-rest.ts';
import { arrive, test } from './helpers.ts';

/** The figure's words whose pixels span less than a contrast of 3 to 1. */
async function faintWords(page: Page): Promise<readonly string[]> {
  const shot = await page.screenshot({ animations: 'disabled' });
  return page.evaluate(async (bytes) => {
    const image = await createImageBitmap(new Blob([Uint8Array.from(atob(bytes), (c) => c.charCodeAt(0))]));
    const canvas = new OffscreenCanvas(image.width, image.height).getContext('2d', {
      willReadFrequently: true,
    })!;
    canvas.drawImage(image, 0, 0);
    const faint: string[] = [];
    const texts = document.createTreeWalker(document.querySelector('main')!, NodeFilter.SHOW_TEXT);
    while (texts.nextNode()) {
      const { textContent, parentElement: parent } = texts.currentNode;
      const isShown = parent!.checkVisibility({ opacityProperty: true, visibilityProperty: true });
      if (!isShown || !/\w/.test(textContent!) || !parent!.closest('.figure-main')) continue;
      const range = document.createRange();
      range.selectNode(texts.currentNode);
      const { x, y, width, height } = range.getBoundingClientRect();
      // Text that is clipped away is meant for a screen reader, or has scrolled out.
      let isClipped = width < 3;
      for (let outer = parent; outer && !isClipped; outer = outer.parentElement) {
        const box = outer.getBoundingClientRect();
        isClipped =
          getComputedStyle(outer).overflow !== 'visible' &&
          (box.width < 3 ||
            y + height / 2 > box.bottom ||
            y + height / 2 < box.top ||
            x > box.right ||
            x + width < box.left);
      }
      if (isClipped) continue;
      const { data } = canvas.getImageData(x + 1, y + height / 4, width - 2, height / 2 + 1);
      const lights = Array.from({ length: data.length / 4 }, (_, i) =>
        [0.2126, 0.7152, 0.0722].reduce(
          (sum, share, k) => sum + share * (data[4 * i + k]! / 255) ** 2.2,
          0.05,
        ),
      ).sort((a, b) => a - b);
      if (lights.at(-1)! / lights[0]! < 3)
        faint.push(`“${textContent}” in ${parent!.outerHTML.slice(0, 60)}`);
    }
    return faint;
  }, shot.toString('base64'));
}

/** The lessons take turns with the palette. In each, the reader has chosen the opposite theme. */
for (const [i, { id }] of lessonsOnFile().entries())
  test(
    `the figures of ${id} are legible`,
    { tag: id === 'raft-log-repair' ? '@ci' : [] },
    async ({ page }) => {
      const isDark = i % 2 === 0 || id === 'raft-log-repair';
      await page.emulateMedia({
        forcedColors: 'active',
        reducedMotion: 'reduce',
        colorScheme: isDark ? 'dark' : 'light',
      });
      await page.addInitScript(
        (theme) => localStorage.setItem('parley.theme', `"${theme}"`),
        isDark ? 'paper' : 'night',
      );
      await arrive(page, `#/lesson/${id}`);
      await expect(page.locator('.lesson-nav')).toBeVisible();
      const faint = new Set<string>();
      const end = page.locator('.lesson-nav :is(.lesson-end, .button-primary:disabled)');
      let looks = 0;
      for (; (await end.count()) === 0; looks++) {
        // An argument has no nodes.
        await expect
          .poll(async () => (await page.evaluate(whatStillMoves)) ?? 'no figure', { intervals: [50] })
          .toMatch(/no figure/);
        // A label can appear between the screenshot and the reading of the page, so a suspect gets a second look.
        const suspects = await faintWords(page);
        for (const word of suspects.length > 0 ? await faintWords(page) : [])
          if (suspects.includes(word)) faint.add(word);
        for (let press = 0; press < 5 && (await end.count()) === 0; press++)
          await page.keyboard.press('PageDown');
      }
      expect([...faint]).toEqual([]);
      expect(looks).toBeGreaterThan(1);
    },
  );
