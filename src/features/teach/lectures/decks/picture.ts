/** Decodes images for slides, and scales down those that have more pixels than a projector can show. */
import type { Size } from '../../../../views/shared/drawing/size.ts';

/** A 4K screen. */
const SCREEN = { width: 3840, height: 2160 };

const SIGNATURES: readonly (readonly [start: RegExp, type: string, extension: string])[] = [
  [/^.PNG/s, 'image/png', 'png'],
  [/^\xff\xd8\xff/, 'image/jpeg', 'jpg'],
  [/^GIF8/, 'image/gif', 'gif'],
  [/^RIFF.{4}WEBP/s, 'image/webp', 'webp'],
  [/<svg[\s>]/, 'image/svg+xml', 'svg'],
];

/** An `img` element applies a photo's rotation, and runs no script of an SVG. */
export async function imageOf(file: Blob): Promise<HTMLImageElement> {
  const image = new Image();
  image.src = URL.createObjectURL(file);
  await new Promise((resolve, reject) => {
    image.addEventListener('load', resolve);
    image.addEventListener('error', () => reject(new Error('the image is damaged')));
  }).finally(() => URL.revokeObjectURL(image.src));
  return image;
}

/** Draws an image over the whole canvas, on white like a page. */
export function drawPicture(image: HTMLImageElement, canvas: HTMLCanvasElement): void {
  const context = canvas.getContext('2d')!;
  context.fillStyle = 'white';
  context.fillRect(0, 0, canvas.width, canvas.height);
  context.imageSmoothingQuality = 'high';
  context.drawImage(image, 0, 0, canvas.width, canvas.height);
}

/** A copy that fits the box. It is never enlarged. */
export function jpegOf(image: HTMLImageElement, box: Size, quality: number): Promise<Blob | null> {
  const { naturalWidth: width, naturalHeight: height } = image;
  const scale = Math.min(1, box.width / width, box.height / height);
  const canvas = Object.assign(document.createElement('canvas'), {
    width: Math.max(1, Math.floor(width * scale)),
    height: Math.max(1, Math.floor(height * scale)),
  });
  drawPicture(image, canvas);
  return new Promise((resolve) => canvas.toBlob(resolve, 'image/jpeg', quality));
}

export async function readPicture(
  bytes: Uint8Array<ArrayBuffer>,
  name: string,
): Promise<{ readonly picture: Blob; readonly extension: string; readonly aspect: number }> {
  const start = String.fromCodePoint(...bytes.subarray(0, 2048));
  const [, type = '', extension] = SIGNATURES.find(([signature]) => signature.test(start)) ?? [];
  const original = new Blob([bytes], { type });
  const image = await imageOf(original).catch(() => undefined);
  if (!image || image.naturalWidth * image.naturalHeight === 0)
    throw new Error(
      `${name} is damaged, or is neither a PDF nor an image that this browser can show. Save it as PDF, PNG or JPEG.`,
    );
  const { naturalWidth: width, naturalHeight: height } = image;
  const fits = width <= SCREEN.width && height <= SCREEN.height;
  if (extension === 'svg' || (extension && fits))
    return { picture: original, extension, aspect: width / height };
  // Other formats, such as HEIC, are converted too, because the students' browsers may not know them.
  const picture = await jpegOf(image, SCREEN, 0.9);
  if (!picture) throw new Error(`${name} could not be scaled down. Save it with fewer pixels.`);
  return { picture, extension: 'jpg', aspect: width / height };
}
