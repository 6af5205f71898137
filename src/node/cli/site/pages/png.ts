/** Writes a drawing of flat colors as a PNG file with a palette, which is a fraction of the size of a full-color one. */
import { crc32, deflateSync } from 'node:zlib';

const SIGNATURE = Buffer.from('89504e470d0a1a0a', 'hex');
const PALETTE_SIZE = 256;

function chunk(type: string, data: Uint8Array): Buffer {
  const bytes = Buffer.concat([Buffer.alloc(4), Buffer.from(type), data, Buffer.alloc(4)]);
  bytes.writeUInt32BE(data.length);
  bytes.writeUInt32BE(crc32(bytes.subarray(4, -4)), bytes.length - 4);
  return bytes;
}

const channelsOf = (color: number): readonly [number, number, number] => [
  color & 255,
  (color >> 8) & 255,
  (color >> 16) & 255,
];

/** `rgba` must be opaque. The commonest colors are kept, and the others, which smooth edges, get the nearest of them. */
export function indexedPng(rgba: Uint8Array, width: number, height: number): Buffer {
  const pixels = new Int32Array(rgba.buffer, rgba.byteOffset, width * height);
  const counts = new Map<number, number>();
  for (let start = 0, end = 1; start < pixels.length; start = end++) {
    while (pixels[end] === pixels[start]) end++;
    counts.set(pixels[start]!, (counts.get(pixels[start]!) ?? 0) + end - start);
  }
  const colors = [...counts].sort((a, b) => b[1] - a[1]).map(([color]) => color);
  const palette = colors.slice(0, PALETTE_SIZE).map(channelsOf);
  const indexes = new Map(
    colors.map((color) => {
      const [r, g, b] = channelsOf(color);
      const distances = palette.map(
        (other) => (other[0] - r) ** 2 + (other[1] - g) ** 2 + (other[2] - b) ** 2,
      );
      return [color, distances.indexOf(Math.min(...distances))];
    }),
  );
  // Each row starts with its filter, which is none.
  const rows = Buffer.alloc((width + 1) * height);
  for (let i = 0, index = 0; i < pixels.length; i++) {
    if (i === 0 || pixels[i] !== pixels[i - 1]) index = indexes.get(pixels[i]!)!;
    rows[i + Math.floor(i / width) + 1] = index;
  }
  // The size is followed by the bit depth and the color type.
  const header = Buffer.from([0, 0, 0, 0, 0, 0, 0, 0, 8, 3, 0, 0, 0]);
  header.writeUInt32BE(width);
  header.writeUInt32BE(height, 4);
  return Buffer.concat([
    SIGNATURE,
    chunk('IHDR', header),
    chunk('PLTE', Buffer.from(palette.flat())),
    chunk('IDAT', deflateSync(rows)),
    chunk('IEND', Buffer.alloc(0)),
  ]);
}
