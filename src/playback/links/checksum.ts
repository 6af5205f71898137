import { toBase64 } from '../../course/encoding/base64.ts';

/** The four characters that end a packed link: FNV-1a folded to 24 bits. */
export function checksum(text: string): string {
  let hash = 0x811c9dc5;
  for (const byte of new TextEncoder().encode(text)) hash = Math.imul(hash ^ byte, 0x01000193);
  const folded = ((hash >>> 24) ^ hash) & 0xffffff;
  return toBase64(new Uint8Array([folded >> 16, (folded >> 8) & 255, folded & 255]), 'url');
}
