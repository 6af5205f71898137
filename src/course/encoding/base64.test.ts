import fc from 'fast-check';
import { expect, it } from 'vitest';
import { fromBase64, toBase64 } from './base64.ts';

it('writes and reads Base64 for URLs as Node.js does', () => {
  fc.assert(
    fc.property(fc.uint8Array(), (bytes) => {
      expect(toBase64(bytes, 'url')).toBe(Buffer.from(bytes).toString('base64url'));
      expect(fromBase64(toBase64(bytes, 'url'), 'url')).toEqual(bytes);
    }),
  );
  expect([...fromBase64('AQIDB', 'url')]).toEqual([1, 2, 3]);
});

it.each([0, 1, 2, 12_288, 12_289])('encodes %i bytes as standard Base64', (length) => {
  const bytes = Uint8Array.from({ length }, (_, i) => i * 7);
  expect(toBase64(bytes)).toBe(Buffer.from(bytes).toString('base64'));
  expect(fromBase64(toBase64(bytes))).toEqual(bytes);
});

it.each([
  ['standard', '+/8='],
  ['url', '-_8'],
  ['form', '-/8'],
] as const)('keeps the released %s alphabet', (alphabet, text) => {
  const bytes = Uint8Array.of(0xfb, 0xff);
  expect(toBase64(bytes, alphabet)).toBe(text);
  expect(fromBase64(text, alphabet)).toEqual(bytes);
});

it.each(['+_8', 'AQIDB', '!'])('refuses %j as standard Base64', (text) => {
  expect(() => fromBase64(text)).toThrow('malformed');
});
