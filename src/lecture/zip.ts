/** Lists the files in a ZIP archive, as any operating system writes it. */
import { strToU8, type UnzipFileInfo, unzipSync } from 'fflate';

/** Folders, and the files that operating systems add to them. */
export const isSystemEntry = (path: string): boolean =>
  /[/\\]$|(^|[/\\])(__MACOSX[/\\]|\._|(\.DS_Store|Thumbs\.db|desktop\.ini)$)/i.test(path);

export interface ZipEntry {
  /** Its path, with forward slashes. */
  readonly name: string;
  readonly size: number;
  /** Throws if the entry is damaged. */
  readonly bytes: () => Uint8Array<ArrayBuffer>;
}

/** macOS writes names in UTF-8 without setting the flag that says so, and fflate then reads them as Latin-1. */
function decodedName(name: string): string {
  if (/[^\0-\xff]/.test(name)) return name;
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(strToU8(name, true));
  } catch {
    return name;
  }
}

/** Unpacks nothing: each entry is unpacked on demand, so that only a damaged one fails. Throws if there is no list of entries. */
export function zipEntries(archive: Uint8Array): readonly ZipEntry[] {
  const listed: UnzipFileInfo[] = [];
  unzipSync(archive, {
    filter: (entry) => {
      listed.push(entry);
      return false;
    },
  });
  return listed
    .map(({ name, originalSize }, index) => ({
      name: decodedName(name).replaceAll('\\', '/'),
      size: originalSize,
      bytes() {
        // By position, because two entries may have the same name.
        let position = 0;
        return unzipSync(archive, { filter: () => position++ === index })[name]!;
      },
    }))
    .filter(({ name }) => !isSystemEntry(name));
}
