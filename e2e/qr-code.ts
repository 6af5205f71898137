import type { Page } from '@playwright/test';
import jsQR from 'jsqr';

/** Reads the QR code on a screen from 160 × 160 pixels, as a distant phone would. */
export async function scanCode(projector: Page): Promise<string> {
  const png = await projector.getByRole('img', { name: /^QR code/ }).screenshot();
  const pixels = await projector.evaluate(
    async (bytes) => {
      const canvas = new OffscreenCanvas(160, 160).getContext('2d')!;
      canvas.drawImage(await createImageBitmap(new Blob([new Uint8Array(bytes)])), 0, 0, 160, 160);
      return [...canvas.getImageData(0, 0, 160, 160).data];
    },
    [...png],
  );
  return jsQR(new Uint8ClampedArray(pixels), 160, 160)!.data;
}
