/** Base64. It is apart from `deflate.ts`, so that using it does not load the compressor. */

/**
 * Each is part of a released format. `url` is RFC 4648 §5 without padding. `form` replaces only the plus sign, which
 * would become a space in an LMS that does not escape form data, and has no padding either.
 */
export type Alphabet = 'standard' | 'url' | 'form';

/** A multiple of three, so that no piece but the last is padded. */
const PIECE_BYTES = 3 * 4096;

export function toBase64(bytes: Uint8Array, alphabet: Alphabet = 'standard'): string {
  const pieces: string[] = [];
  for (let at = 0; at < bytes.length; at += PIECE_BYTES)
    pieces.push(
      btoa(Reflect.apply(String.fromCharCode, null, bytes.subarray(at, at + PIECE_BYTES)) as string),
    );
  const standard = pieces.join('');
  if (alphabet === 'standard') return standard;
  const form = standard.replaceAll('+', '-').replaceAll('=', '');
  return alphabet === 'form' ? form : form.replaceAll('/', '_');
}

/** Throws if the text is not Base64. Without padding, any length is accepted, because a link may be cut anywhere. */
export function fromBase64(text: string, alphabet: Alphabet = 'standard'): Uint8Array<ArrayBuffer> {
  const binary = atob(alphabet === 'standard' ? text : inStandardAlphabet(text));
  const bytes = new Uint8Array(binary.length);
  for (let i = 0; i < bytes.length; i++) bytes[i] = binary.charCodeAt(i);
  return bytes;
}

/** A single trailing character encodes no byte. */
const inStandardAlphabet = (text: string): string =>
  (text.length % 4 === 1 ? text.slice(0, -1) : text).replaceAll('-', '+').replaceAll('_', '/');

export const toDataUrl = (mediaType: string, bytes: Uint8Array): string =>
  `data:${mediaType};base64,${toBase64(bytes)}`;

/** Throws if the data is not Base64. */
export const fromDataUrl = (url: string): Uint8Array<ArrayBuffer> =>
  fromBase64(url.slice(url.indexOf(',') + 1));
