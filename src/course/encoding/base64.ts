/** Base64. It is apart from `deflate.ts`, so that using it does not load the compressor. */
import { fromUint8Array, toUint8Array } from 'js-base64';

/**
 * Each is part of a released format. `url` is RFC 4648 §5 without padding. `form` replaces only the plus sign, which
 * would become a space in an LMS that does not escape form data, and has no padding either.
 */
export type Alphabet = 'standard' | 'url' | 'form';

export function toBase64(bytes: Uint8Array, alphabet: Alphabet = 'standard'): string {
  const text = fromUint8Array(bytes, alphabet !== 'standard');
  return alphabet === 'form' ? text.replaceAll('_', '/') : text;
}

/** Throws if the text is not Base64. Without padding, any length is accepted, because a link may be cut anywhere. */
export function fromBase64(text: string, alphabet: Alphabet = 'standard'): Uint8Array<ArrayBuffer> {
  // A single trailing character encodes no byte.
  const whole = alphabet !== 'standard' && text.length % 4 === 1 ? text.slice(0, -1) : text;
  return toUint8Array(alphabet === 'form' ? whole.replaceAll('/', '_') : whole);
}

export const toDataUrl = (mediaType: string, bytes: Uint8Array): string =>
  `data:${mediaType};base64,${toBase64(bytes)}`;

/** Throws if the data is not Base64. */
export const fromDataUrl = (url: string): Uint8Array<ArrayBuffer> =>
  fromBase64(url.slice(url.indexOf(',') + 1));
