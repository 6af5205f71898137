/** Writes a drawing of flat colors as a PNG file with a palette, which is a fraction of the size of a full-color one. */
import { encode } from 'fast-png';

const PALETTE_SIZE = 256;

const channelsOf = (color: number): [number, number, number] => [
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
  const data = new Uint8Array(pixels.length);
  for (let i = 0; i < pixels.length; i++)
    data[i] = pixels[i] === pixels[i - 1] ? data[i - 1]! : indexes.get(pixels[i]!)!;
  return Buffer.from(encode({ width, height, channels: 1, palette, data }, { zlib: { level: 6 } }));
}
