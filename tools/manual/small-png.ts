/** Takes a screenshot with a palette, at under half the size, because the pictures ship in the package. */
import type { Page } from '@playwright/test';
import { indexedPng } from '../../src/cli/site/pages/png.ts';

export async function smallPng(page: Page): Promise<Buffer> {
  const { width, height } = page.viewportSize()!;
  const rgba = await page.evaluate(
    async (png) => {
      const image = Object.assign(new Image(), { src: `data:image/png;base64,${png}` });
      await image.decode();
      const canvas = new OffscreenCanvas(image.width, image.height).getContext('2d')!;
      canvas.drawImage(image, 0, 0);
      const { data } = canvas.getImageData(0, 0, image.width, image.height);
      return btoa(Array.from(data, (byte) => String.fromCharCode(byte)).join(''));
    },
    (await page.screenshot()).toString('base64'),
  );
  return indexedPng(new Uint8Array(Buffer.from(rgba, 'base64')), width, height);
}
