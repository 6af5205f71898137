/** Short hashes for ids and revisions. Saved records and links contain them, so the algorithm must never change. */

/** The 64-bit FNV-1a hash of the text's UTF-16 code units, as its last `length` base-36 digits (at most 12). */
export function digest(text: string, length: number): string {
  let hash = 0xcbf29ce484222325n;
  for (let i = 0; i < text.length; i++)
    hash = BigInt.asUintN(64, (hash ^ BigInt(text.charCodeAt(i))) * 0x100000001b3n);
  return hash.toString(36).padStart(length, '0').slice(-length);
}
