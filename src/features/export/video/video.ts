/** Films scenes offscreen, frame by frame, to WebM or GIF. */
import type { VideoWriter } from './writer.ts';
import type { GifWriter } from './gif.ts';
import { openOffscreen } from '../Offscreen.tsx';
import { fileOf, painted, pictureOf } from '../image/image.ts';
import type { VideoScene } from './scenes.tsx';

export type VideoFormat = 'webm' | 'gif';

/** The length of a frame during animations. */
export const FRAME_MS: Readonly<Record<VideoFormat, number>> = { webm: 50, gif: 125 };

/** The video size in px. */
const SIZE = { width: 1280, height: 720 };
/** GIFs are scaled down to limit their file size. */
const GIF_SCALE = 0.75;

export interface VideoOptions {
  readonly kind: VideoFormat;
  readonly scenes: readonly VideoScene[];
  /** Reports how many ms of the video are finished. */
  readonly onProgress: (ms: number) => void;
  readonly signal: AbortSignal;
}

/** Whether this browser can encode video. */
export const canEncode = (): boolean => typeof VideoEncoder === 'function';

/** Renders a video without affecting the visible figure. Throws an `AbortError` if canceled. */
export async function renderVideo({ kind, scenes, onProgress, signal }: VideoOptions): Promise<Blob> {
  const offscreen = openOffscreen(SIZE.width, SIZE.height);
  let writer: VideoWriter | undefined;
  const canvas = document.createElement('canvas');
  const scale = kind === 'gif' ? GIF_SCALE : 1;
  canvas.width = SIZE.width * scale;
  canvas.height = SIZE.height * scale;
  /** The canvas is written once it is known how long it lasts. */
  let [finished, pending] = [0, 0];
  const flush = async (): Promise<void> => {
    if (pending > 0) await writer!.add(pending);
    [finished, pending] = [finished + pending, 0];
    onProgress(finished);
  };
  try {
    writer = kind === 'gif' ? await gifWriter(canvas) : await (await import('./webm.ts')).webmWriter(canvas);
    for (const { screen, title, player, shots } of scenes) {
      let drawn: { readonly t: number; readonly changes: number; readonly transitions: number } | undefined;
      for (const { ms, isRest } of shots(FRAME_MS[kind])) {
        signal.throwIfAborted();
        const { transitions } = player.store.getState();
        if (drawn) await offscreen.settle(isRest || transitions !== drawn.transitions);
        else await offscreen.project(screen);
        const now = { t: player.head.t, changes: offscreen.changes(), transitions };
        if (now.t !== drawn?.t || now.changes !== drawn.changes) {
          const picture = pictureOf(offscreen.element, { title, credit: 'inside' });
          await flush();
          await painted(await fileOf(picture), canvas);
        }
        [drawn, pending] = [now, pending + ms];
      }
    }
    // Some players drop a last frame's duration.
    pending -= FRAME_MS[kind];
    await flush();
    await writer.add(FRAME_MS[kind]);
    return await writer.finish();
  } catch (error) {
    await writer?.cancel();
    throw error;
  } finally {
    offscreen.close();
    for (const { player } of scenes) player.close();
  }
}

async function gifWriter(canvas: HTMLCanvasElement): Promise<VideoWriter> {
  const { createGif } = await import('./gif.ts');
  const context = canvas.getContext('2d', { willReadFrequently: true })!;
  const gif: GifWriter = createGif(canvas.width, canvas.height);
  return {
    add(ms) {
      gif.add(context.getImageData(0, 0, canvas.width, canvas.height).data, ms);
      return Promise.resolve();
    },
    finish: () => Promise.resolve(new Blob([gif.finish()], { type: 'image/gif' })),
    cancel: () => Promise.resolve(),
  };
}
