/** Records a page frame by frame, so that an animation is smooth however slow the machine is. */
import type { Page } from '@playwright/test';
import { buildSync } from 'esbuild';
import type { createGif } from '../../src/app/parts/share/video/gif.ts';

const FRAME_MS = 100;

type Frame = readonly [base64Png: string, ms: number];

export interface Recorder {
  /** Lets this much time pass without recording it. */
  readonly skip: (ms: number) => Promise<void>;
  readonly record: (ms: number) => Promise<void>;
  /** Shows the page as it is for this long. */
  readonly hold: (ms: number) => Promise<void>;
  readonly finish: () => Promise<Buffer>;
}

/** Uses the app's own encoder, in a blank page that can decode the screenshots. */
async function encode(page: Page, frames: readonly Frame[]): Promise<Buffer> {
  const { outputFiles } = buildSync({
    entryPoints: ['src/app/parts/share/video/gif.ts'],
    bundle: true,
    globalName: 'encoder',
    write: false,
  });
  const blank = await page.context().browser()!.newPage();
  await blank.addScriptTag({ content: outputFiles[0]!.text });
  const base64 = await blank.evaluate(
    async ([all, { width, height }]) => {
      const { encoder } = globalThis as unknown as { encoder: { createGif: typeof createGif } };
      const gif = encoder.createGif(width, height);
      const canvas = new OffscreenCanvas(width, height).getContext('2d', { willReadFrequently: true })!;
      for (const [png, ms] of all) {
        const image = Object.assign(new Image(), { src: `data:image/png;base64,${png}` });
        await image.decode();
        canvas.drawImage(image, 0, 0);
        gif.add(canvas.getImageData(0, 0, width, height).data, ms);
      }
      return btoa(Array.from(gif.finish(), (byte) => String.fromCharCode(byte)).join(''));
    },
    [frames, page.viewportSize()!] as const,
  );
  await blank.close();
  return Buffer.from(base64, 'base64');
}

/** Stops the page's timers and animations, which then advance only on request. It needs `page.clock.install`. */
export async function startRecorder(page: Page): Promise<Recorder> {
  await page.clock.pauseAt((await page.evaluate(() => Date.now())) + 10_000);
  const session = await page.context().newCDPSession(page);
  await session.send('Animation.setPlaybackRate', { playbackRate: 0 });
  const frames: Frame[] = [];
  const tick = async (): Promise<void> => {
    // An animation that takes its start from the fake clock can lie in the future of the stopped timeline.
    await page.evaluate((ms) => {
      for (const animation of document.getAnimations())
        if (animation.playState === 'running')
          animation.currentTime = Math.max(Number(animation.currentTime), 0) + ms * animation.playbackRate;
    }, FRAME_MS);
    await page.clock.runFor(FRAME_MS);
  };
  const hold = async (ms: number): Promise<void> => {
    const { data } = await session.send('Page.captureScreenshot', { optimizeForSpeed: true });
    frames.push([data, ms]);
  };
  return {
    hold,
    async skip(ms) {
      for (let passed = 0; passed < ms; passed += FRAME_MS) await tick();
    },
    async record(ms) {
      for (let passed = 0; passed < ms; passed += FRAME_MS) {
        await tick();
        await hold(FRAME_MS);
      }
    },
    finish: () => encode(page, frames),
  };
}
