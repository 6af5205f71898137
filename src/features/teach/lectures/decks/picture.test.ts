import { afterEach, expect, it, vi } from 'vitest';
import { stubImages } from '../../../../../tools/testing/images.ts';
import { readPicture } from './picture.ts';

afterEach(() => vi.unstubAllGlobals());

it.each([
  ['GIF8', 3840, 2160, 'gif', undefined],
  ['GIF8', 7680, 2160, 'jpg', '3840 × 1080'],
  ['GIF8', 1000, 4320, 'jpg', '500 × 2160'],
  ['<svg ', 9000, 9000, 'svg', undefined],
  ['HEIC', 40, 30, 'jpg', '40 × 30'],
])(
  'reads a file that starts with %s and has %i × %i pixels as %s',
  async (start, width, height, extension, scaled) => {
    stubImages(width, height);
    const read = await readPicture(new TextEncoder().encode(start), 'a');
    expect([read.extension, read.aspect, await read.picture.text()]).toEqual([
      extension,
      width / height,
      scaled ?? start,
    ]);
  },
);

it('refuses an image without pixels', async () => {
  stubImages(10, 0);
  await expect(readPicture(new Uint8Array(), 'a.png')).rejects.toThrow('a.png is damaged');
});
