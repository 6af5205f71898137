/** Makes the copy of a slide's page or image that phones get. */
import { digest } from '../../../course/lesson/ids/digest.ts';
import { MAX_PICTURE_LENGTH, type RoomPicture } from './logic/messages.ts';
import type { SlidePicture } from '../../../app/presentation/sequence.ts';

/** The longer side in pixels, and the JPEG quality. The first that fits is taken. */
const ATTEMPTS = [
  [1100, 0.7],
  [900, 0.6],
  [720, 0.55],
  [540, 0.5],
  [320, 0.4],
] as const;

/** Undefined if it cannot be drawn. Phones then show its text. */
export async function roomPictureOf({ draw, aspect }: SlidePicture): Promise<RoomPicture | undefined> {
  const source = await draw(ATTEMPTS[0][0]).catch(() => undefined);
  if (!source) return undefined;
  for (const [side, quality] of ATTEMPTS) {
    const canvas = Object.assign(document.createElement('canvas'), {
      width: Math.ceil(side * Math.min(1, aspect)),
      height: Math.ceil(side / Math.max(1, aspect)),
    });
    const context = Object.assign(canvas.getContext('2d')!, {
      fillStyle: 'white',
      imageSmoothingQuality: 'high',
    });
    context.fillRect(0, 0, canvas.width, canvas.height);
    context.drawImage(source, 0, 0, canvas.width, canvas.height);
    const jpeg = canvas.toDataURL('image/jpeg', quality).split(',')[1]!;
    if (jpeg.length <= MAX_PICTURE_LENGTH) return { id: digest(jpeg, 12), jpeg };
  }
  return undefined;
}
