/** Compressed data as text, for links, messages and stored values: raw DEFLATE in Base64. */
import { type DeflateOptions, deflateSync, Inflate, strFromU8, strToU8 } from 'fflate';
import { type Alphabet, fromBase64, toBase64 } from './base64.ts';

/** How one kind of data is written. Changing a released format changes the links and records that it produces. */
export interface Format extends Pick<DeflateOptions, 'level' | 'mem' | 'dictionary'> {
  readonly alphabet: Alphabet;
  /** The limit on the decompressed size. Only data that Parley itself ships or stores may have none. */
  readonly maxBytes: number;
}

/** Bytes to inflate at a time under a limit, so that a decompression bomb is caught early. */
const CHUNK_BYTES = 256;

export const compress = (bytes: Uint8Array, format: Omit<Format, 'maxBytes'>): string =>
  toBase64(deflateSync(bytes, format), format.alphabet);

/** Undefined if the text is damaged, cut short, or holds more than the format allows. */
export function decompress(text: string, { alphabet, maxBytes, dictionary }: Format): Uint8Array | undefined {
  const parts: Uint8Array[] = [];
  let length = 0;
  let isWhole = false;
  try {
    const packed = fromBase64(text, alphabet);
    const stream = new Inflate(dictionary ? { dictionary } : {}, (part, final) => {
      length += part.length;
      if (length > maxBytes) throw new Error('too long');
      parts.push(part.slice());
      isWhole = final;
    });
    const step = maxBytes === Infinity ? packed.length : CHUNK_BYTES;
    for (let at = 0; at < packed.length; at += step)
      stream.push(packed.subarray(at, at + step), at + step >= packed.length);
    return isWhole ? joined(parts, length) : undefined;
  } catch {
    return undefined;
  }
}

function joined(parts: readonly Uint8Array[], length: number): Uint8Array {
  const all = new Uint8Array(length);
  let at = 0;
  for (const part of parts) {
    all.set(part, at);
    at += part.length;
  }
  return all;
}

export const compressText = (text: string, format: Omit<Format, 'maxBytes'>): string =>
  compress(strToU8(text), format);

export function decompressText(text: string, format: Format): string | undefined {
  const bytes = decompress(text, format);
  return bytes && strFromU8(bytes);
}

export const compressJson = (value: unknown, format: Format): string =>
  compressText(JSON.stringify(value), format);

/** Throws where `decompress` gives undefined, and if the data is not JSON. */
export function decompressJson(text: string, format: Format): unknown {
  const json = decompressText(text, format);
  if (json === undefined) throw new Error('the compressed data is damaged or too large');
  return JSON.parse(json);
}
