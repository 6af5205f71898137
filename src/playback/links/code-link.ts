/** A student's code as a part of a link: `<version>.<packed>.<checksum>`. All input is untrusted. */
import { compressText, decompressText } from '../../course/encoding/deflate.ts';
import { checksum } from './checksum.ts';

const FORMAT = { alphabet: 'url', level: 9 } as const;

/** Decoding drops a byte order mark, so the checksum leaves it out too. */
export const packCode = (code: string): string =>
  `1.${compressText(code, FORMAT)}.${checksum(code.replace(/^\uFEFF/, ''))}`;

/** Undefined if it is damaged, or longer than `longest` characters. */
export function unpackCode(packed: string, longest: number): string | undefined {
  const [, data = '', expected] = /^1\.([\w-]+)\.([\w-]{4})$/.exec(packed) ?? [];
  const code = decompressText(data, { ...FORMAT, maxBytes: 4 * longest });
  return code !== undefined && code.length <= longest && checksum(code) === expected ? code : undefined;
}
