import { deflateRawSync } from 'node:zlib';
import { expect, it } from 'vitest';
import { compress, compressJson, decompress, decompressJson, type Format } from './deflate.ts';

const upTo = (maxBytes: number): Format => ({ alphabet: 'url', maxBytes });
const bytes = Uint8Array.from({ length: 2000 }, (_, i) => (i * i) % 2003);
const packed = compress(bytes, upTo(2000));

it('decompresses data up to exactly the limit', () => {
  expect(decompress(packed, upTo(2000))).toEqual(bytes);
  expect(decompress(packed, upTo(1999))).toBeUndefined();
});

it.each([2000, Infinity])('refuses data that is cut short or damaged, with a limit of %d', (limit) => {
  for (const text of [packed.slice(0, -20), '', '!']) expect(decompress(text, upTo(limit))).toBeUndefined();
});

it.each([1e6, Infinity])('reads JSON that it or zlib wrote, with a limit of %d', (limit) => {
  const value = Array.from({ length: 20_000 }, (_, i) => `é${(i * i) % 9973}`);
  const format = upTo(limit);
  expect(decompressJson(compressJson(value, format), format)).toEqual(value);
  expect(decompressJson(deflateRawSync(JSON.stringify(value)).toString('base64url'), format)).toEqual(value);
});

it('throws for JSON beyond the limit', () => {
  expect(() => decompressJson(compressJson('abc', upTo(4)), upTo(4))).toThrow('too large');
});
