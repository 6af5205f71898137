/** Lists the files in a ZIP archive, as any operating system writes it. */
import { Inflate, strFromU8, strToU8, ZipPassThrough } from 'fflate';

/** The most files and folders in one archive. */
export const MOST_ENTRIES = 100_000;

/** Folders, and the files that operating systems add to them. */
export const isSystemEntry = (path: string): boolean =>
  /[/\\]$|(^|[/\\])(__MACOSX[/\\]|\._|(\.DS_Store|Thumbs\.db|desktop\.ini)$)/i.test(path);

export interface ZipEntry {
  /** Its path, with forward slashes. */
  readonly name: string;
  readonly size: number;
  /** Throws if the entry is damaged or encrypted, or does not have that size. */
  readonly bytes: () => Uint8Array<ArrayBuffer>;
}

/** macOS writes names in UTF-8 without setting the flag that says so, so they are first read as Latin-1. */
function decodedName(name: string): string {
  if (/[^\0-\xff]/.test(name)) return name;
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(strToU8(name, true));
  } catch {
    return name;
  }
}

/** The first four bytes of each kind of record. */
const SIGNATURES = { entry: 0x02014b50, end: 0x06054b50, zip64Locator: 0x07064b50 };
const FLAGS = { encrypted: 1, utf8: 0x800 };
const METHODS = { stored: 0, deflated: 8 };

function ensure(holds: boolean): void {
  if (!holds) throw new Error('invalid zip data');
}

/** It goes in steps, because fflate's `unzipSync` works through all of an entry that understates its size. */
function inflated(packed: Uint8Array, size: number): Uint8Array<ArrayBuffer> {
  const bytes = new Uint8Array(size);
  let length = 0;
  const stream = new Inflate((part) => {
    ensure(length + part.length <= size);
    bytes.set(part, length);
    length += part.length;
  });
  // DEFLATE expands about a thousandfold at most, so one step yields a few times the stated size.
  const step = Math.max(256, Math.ceil(size / 256));
  for (let at = 0; at < packed.length; at += step)
    stream.push(packed.subarray(at, at + step), at + step >= packed.length);
  return bytes.subarray(0, length);
}

/** fflate offers its CRC-32 only as a part of its writer. */
function checksumOf(bytes: Uint8Array): number {
  const stream = new ZipPassThrough('');
  stream.ondata = () => undefined;
  stream.push(bytes, true);
  return stream.crc >>> 0;
}

/** Unpacks nothing: each entry is unpacked on demand, so that only a damaged one fails. Throws if there is no list of entries. */
export function zipEntries(archive: Uint8Array): readonly ZipEntry[] {
  const view = new DataView(archive.buffer, archive.byteOffset, archive.length);
  const u16 = (at: number): number => view.getUint16(at, true);
  const u32 = (at: number): number => view.getUint32(at, true);
  const u64 = (at: number): number => Number(view.getBigUint64(at, true));

  function entryAt(at: number): ZipEntry {
    ensure(u32(at) === SIGNATURES.entry);
    const [flags, method, checksum, nameEnd] = [
      u16(at + 8),
      u16(at + 10),
      u32(at + 16),
      at + 46 + u16(at + 28),
    ];
    // A full field continues in the extra field of ZIP64, whose id is 1.
    let extra = nameEnd;
    while (extra < nameEnd + u16(at + 30) && u16(extra) !== 1) extra += 4 + u16(extra + 2);
    let widened = 0;
    const wide = (field: number): number =>
      u32(field) === 0xffffffff ? u64(extra + 4 + 8 * widened++) : u32(field);
    const [size, packedSize, header] = [wide(at + 24), wide(at + 20), wide(at + 42)];
    return {
      name: decodedName(strFromU8(archive.subarray(at + 46, nameEnd), !(flags & FLAGS.utf8))).replaceAll(
        '\\',
        '/',
      ),
      size,
      bytes() {
        ensure(!(flags & FLAGS.encrypted) && Object.values(METHODS).includes(method));
        // Callers limit the size, so it has to bound the work too.
        ensure(packedSize <= 2 * size + 256);
        const start = header + 30 + u16(header + 26) + u16(header + 28);
        const packed = archive.subarray(start, start + packedSize);
        const bytes = method === METHODS.stored ? new Uint8Array(packed) : inflated(packed, size);
        ensure(bytes.length === size && checksumOf(bytes) === checksum);
        return bytes;
      },
    };
  }

  // The last record has 22 bytes, and a comment may follow it.
  let end = archive.length - 22;
  while (u32(end) !== SIGNATURES.end) ensure(archive.length - 22 - --end <= 0xffff);
  const end64 = end >= 20 && u32(end - 20) === SIGNATURES.zip64Locator ? u64(end - 12) : undefined;
  const [count, first] =
    end64 === undefined ? [u16(end + 10), u32(end + 16)] : [u64(end64 + 32), u64(end64 + 48)];
  ensure(count <= MOST_ENTRIES);
  const entries: ZipEntry[] = [];
  for (let at = first; entries.length < count; at += 46 + u16(at + 28) + u16(at + 30) + u16(at + 32))
    entries.push(entryAt(at));
  return entries.filter(({ name }) => !isSystemEntry(name));
}
