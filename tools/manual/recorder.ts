/** Records a page frame by frame, so that an animation is smooth however slow the machine is. */
import type { Locator, Page } from '@playwright/test';
import { buildSync } from 'esbuild';
import type { createGif } from '../../src/features/export/video/gif.ts';

const FRAME_MS = 100;
const MAX_FRAMES = 200;

type Frame = readonly [base64Png: string, ms: number];

export interface Recorder {
  /** Shows a mouse pointer on the target, and clicks it. */
  readonly click: (target: Locator) => Promise<void>;
  readonly record: (ms: number) => Promise<void>;
  readonly recordUntil: (visible: Locator) => Promise<void>;
  /** Shows the page as it is for this long. */
  readonly hold: (ms: number) => Promise<void>;
  readonly finish: () => Promise<Buffer>;
}

/** Uses the app's own encoder, in a blank page that can decode the screenshots. */
async function encode(page: Page, frames: readonly Frame[]): Promise<Buffer> {
  const { outputFiles } = buildSync({
    entryPoints: ['src/features/export/video/gif.ts'],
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

/** A screenshot does not have the real pointer. */
const drawPointer = (target: Locator): Promise<void> =>
  target.evaluate((element) => {
    const { x, y, width, height } = element.getBoundingClientRect();
    const pointer = document.body.appendChild(document.createElement('div'));
    pointer.id = 'recorded-pointer';
    pointer.style.cssText = `all: unset; position: fixed; left: ${x + width * 0.65}px; top: ${y + height * 0.6}px; pointer-events: none`;
    pointer.innerHTML =
      '<svg width="30" height="42" viewBox="0 0 15 21"><path d="M1 1v16l4-4 3 7 3-1.4-3-6.6h5.5z" fill="black" stroke="white"/></svg>';
    // Only another popover can lie above a menu.
    pointer.popover = 'manual';
    pointer.showPopover();
  });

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
  const record = async (ms: number): Promise<void> => {
    for (let passed = 0; passed < ms; passed += FRAME_MS) {
      await tick();
      await hold(FRAME_MS);
    }
  };
  return {
    hold,
    record,
    async click(target) {
      await drawPointer(target);
      await hold(600);
      await page.locator('#recorded-pointer').evaluate((pointer) => pointer.remove());
      await target.click({ force: true });
      await page.mouse.move(0, 0);
      await record(2 * FRAME_MS);
    },
    async recordUntil(visible) {
      while (!(await visible.isVisible())) {
        if (frames.length > MAX_FRAMES) throw new Error(`${visible.toString()} did not appear`);
        await record(FRAME_MS);
      }
      // It may still be fading in.
      await record(4 * FRAME_MS);
    },
    finish: () => encode(page, frames),
  };
}
