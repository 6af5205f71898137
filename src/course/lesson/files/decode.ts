/** Decodes the bytes of a text file, and identifies files that are not plain text. */

/** The text, or the reason why there is none. `why` and `warning` are complete sentences that name the file. */
export type Decoded =
  | { readonly ok: true; readonly text: string; readonly warning?: string }
  | { readonly ok: false; readonly why: string };

const SAVE_AS_TEXT = 'Save it as plain text (UTF-8) and try again.';

/** Decodes UTF-8, UTF-16 (with or without a byte order mark) or Windows-1252. Never throws. */
export function decodeText(bytes: Uint8Array, name: string): Decoded {
  const format = documentFormat(bytes, name);
  if (format !== undefined) return { ok: false, why: `${name} is ${format}. ${SAVE_AS_TEXT}` };
  const encoding = unicodeEncoding(bytes);
  const text = decodeStrictly(bytes, encoding);
  if (text === undefined && encoding === 'utf-8' && !bytes.includes(0)) return decodeLegacy(bytes, name);
  if (text === undefined || text.includes('\0'))
    return { ok: false, why: `${name} is not a text file, or is damaged. ${SAVE_AS_TEXT}` };
  return { ok: true, text };
}

function documentFormat(bytes: Uint8Array, name: string): string | undefined {
  const start = String.fromCharCode(...bytes.subarray(0, 4096));
  if (start.startsWith('%PDF-')) return 'a PDF document';
  if (start.startsWith('{\\rtf')) return 'a Rich Text (RTF) document';
  const isZip = start.startsWith('PK\x03\x04');
  if (!isZip && !start.startsWith('\xd0\xcf\x11\xe0')) return undefined;
  if (/\.docx?$/i.test(name) || start.includes('word/')) return 'a Word document';
  if (/\.pptx?$/i.test(name) || start.includes('ppt/')) return 'a PowerPoint presentation';
  if (start.includes('opendocument')) return 'an OpenDocument file';
  return isZip ? 'a ZIP archive' : 'a Microsoft Office document';
}

/** Tells UTF-16, which PowerShell and some editors write, from UTF-8 by the first bytes of a file. */
export function unicodeEncoding(bytes: Uint8Array): string {
  if (bytes[0] === 0xff && bytes[1] === 0xfe) return 'utf-16le';
  if (bytes[0] === 0xfe && bytes[1] === 0xff) return 'utf-16be';
  // Markdown and JSON contain ASCII punctuation, which has a zero high byte in UTF-16.
  const sample = bytes.subarray(0, 512);
  const zeros = (parity: number): number => sample.filter((byte, i) => byte === 0 && i % 2 === parity).length;
  const surplus = zeros(1) - zeros(0);
  if (Math.abs(surplus) <= Math.max(2, sample.length / 32)) return 'utf-8';
  return surplus > 0 ? 'utf-16le' : 'utf-16be';
}

function decodeStrictly(bytes: Uint8Array, encoding: string): string | undefined {
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch {
    return undefined;
  }
}

function decodeLegacy(bytes: Uint8Array, name: string): Decoded {
  // Without `stream`, Node 20 decodes this encoding as Latin-1 and loses curly quotes and dashes.
  const text = new TextDecoder('windows-1252').decode(bytes, { stream: true });
  const lossy = new TextDecoder().decode(bytes);
  const line = lossy.slice(0, lossy.indexOf('\ufffd')).split('\n').length;
  // Long runs of accented letters indicate Cyrillic, Greek or an Asian encoding; "Ã" and "â€" indicate partial UTF-8.
  if (/[\u0080-\u009f]|[\u00a1-\u00ff]{4}|Ã[\u00a0-\u00bf]|â€|^ï»¿/.test(text))
    return {
      ok: false,
      why: `${name} has an unknown or mixed text encoding (line ${line}). ${SAVE_AS_TEXT}`,
    };
  return {
    ok: true,
    text,
    warning: `${name} is not UTF-8 and was read as Windows-1252. If characters in line ${line} look wrong, save it as UTF-8.`,
  };
}
