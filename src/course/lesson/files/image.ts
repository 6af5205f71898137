/** Validates images by their content and measures them, so that pages can reserve space before an image is decoded. */
import { imageMeta } from 'image-meta';
import { fromDataUrl, toDataUrl } from '../../encoding/base64.ts';
import { megabytes, limits } from '../limits.ts';

/** A displayable image, or the end of a sentence about it ("is …") and a remedy. */
export type CheckedImage =
  | { readonly ok: true; readonly src: string; readonly width: number; readonly height: number }
  | { readonly ok: false; readonly why: string; readonly hint: string };

const subtypes: Readonly<Record<string, string>> = {
  png: 'png',
  jpg: 'jpeg',
  gif: 'gif',
  webp: 'webp',
  svg: 'svg+xml',
};
const unsupported: CheckedImage = {
  ok: false,
  why: 'is damaged, or is not a PNG, JPEG, GIF, WebP or SVG image',
  hint: 'export it again in one of these formats',
};

/** The result for a file above the size limit. */
export const oversizedImage: CheckedImage = {
  ok: false,
  why: `is larger than ${megabytes(limits.imageBytes)}`,
  hint: 'reduce its resolution, or save it as JPEG',
};

/** Converts the content of an image file to a data URL. */
export function imageFromBytes(bytes: Uint8Array): CheckedImage {
  if (bytes.length > limits.imageBytes) return oversizedImage;
  try {
    const { type = '', width, height, orientation = 1 } = imageMeta(bytes);
    const subtype = subtypes[type];
    if (subtype === undefined || !width || !height) return unsupported;
    // EXIF orientations 5 to 8 rotate a photo by a quarter turn.
    const size = orientation > 4 ? { width: height, height: width } : { width, height };
    return { ok: true, src: toDataUrl(`image/${subtype}`, bytes), ...size };
  } catch {
    return unsupported;
  }
}

/** Checks a base64 data URL. Its declared media type is ignored. */
export function imageFromUrl(url: string): CheckedImage {
  try {
    return imageFromBytes(fromDataUrl(url));
  } catch {
    return unsupported;
  }
}
