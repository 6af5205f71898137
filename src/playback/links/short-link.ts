/**
 * Short links: `#/s/<version>.<packed>.<checksum>`. Version 1 holds the route after `#/`, deflated with a
 * preset dictionary. Version 2 also holds the source of a user's lesson. All input is untrusted.
 */
import { strFromU8, strToU8 } from 'fflate';
import {
  compress,
  compressText,
  decompress,
  decompressText,
  type Format,
} from '../../course/encoding/deflate.ts';
import { limits } from '../../course/lesson/limits.ts';
import { checksum } from './checksum.ts';
import { TOKENS_1, WORDS_1 } from './dictionary.ts';

/** The format versions for a route and for a lesson. Both must always stay readable. */
const ADDRESS = 1;
const LESSON = 2;

/** The limit on an unpacked route, in characters; the same as for any route. */
export const LONGEST_UNPACKED = 64_000;

/** Mail and chat programs truncate longer links. */
export const LONGEST_LINK = 16_000;

/** What a short link holds, or why it cannot be read. */
export type Unpacked =
  | { readonly ok: true; readonly hash: string }
  /** `place` is the part of the route after the lesson id. */
  | { readonly ok: true; readonly markdown: string; readonly place: string }
  /** `newer`: made by a Parley that writes another format. `damaged`: a character is missing or wrong. */
  | { readonly ok: false; readonly why: 'newer' | 'damaged' };

/** The byte of the first token. */
const FIRST_TOKEN = 0x80;
/** Begins a user action that comes at the moment right after the last one. */
const NEXT = '\xfe';
/** Marks the next byte as a literal. */
const ESCAPE = '\xff';

const ADDRESS_FORMAT: Format = {
  alphabet: 'url',
  level: 9,
  mem: 8,
  dictionary: tokenize(WORDS_1),
  maxBytes: LONGEST_UNPACKED,
};
const LESSON_FORMAT: Format = { alphabet: 'url', level: 9, maxBytes: 4 * limits.characters };

/** Packs an address (`#/lesson/…`) into a short one (`#/s/1.…`). */
export function pack(hash: string): string {
  const text = hash.replace(/^#\/?/, '');
  return `#/s/${ADDRESS}.${compress(tokenize(text), ADDRESS_FORMAT)}.${checksum(text)}`;
}

/** Packs a lesson's Markdown and a position (`#/lesson/ID/step?beat=1`) into a self-contained link. */
export function packLesson(hash: string, markdown: string): string {
  const text = `${hash.replace(/^#\/lesson\/[^/?]+\/?/, '')}\n${markdown}`;
  return `#/s/${LESSON}.${compressText(text, LESSON_FORMAT)}.${checksum(text)}`;
}

/** Unpacks the part after `#/s/`. Never throws. */
export function unpack(link: string): Unpacked {
  const match = /^(\d{1,6})\.([\w-]*)\.([\w-]{4})$/.exec(link.length > LONGEST_UNPACKED ? '' : link.trim());
  // Future formats guarantee only the leading version number.
  const version = Number(/^(\d{1,6})(?:\.|$)/.exec(link)?.[1] ?? ADDRESS);
  if (version > LESSON) return { ok: false, why: 'newer' };
  if (!match || version < ADDRESS) return DAMAGED;
  const text = version === LESSON ? lessonIn(match[2]!) : addressIn(match[2]!);
  if (text === undefined || checksum(text) !== match[3]) return DAMAGED;
  if (version === ADDRESS) return { ok: true, hash: `#/${text}` };
  const end = text.indexOf('\n');
  return { ok: true, place: text.slice(0, end), markdown: text.slice(end + 1) };
}

const DAMAGED: Unpacked = { ok: false, why: 'damaged' };

/** The packed route; undefined if it is invalid or too long. */
function addressIn(packed: string): string | undefined {
  const bytes = decompress(packed, ADDRESS_FORMAT);
  if (!bytes) return undefined;
  try {
    // Reject nested short links and control characters.
    const text = detokenize(bytes);
    return text.length > LONGEST_UNPACKED || /^s\/|[\p{Cc}\ufffd]/u.test(text) ? undefined : text;
  } catch {
    return undefined;
  }
}

/** The packed position and Markdown; undefined if invalid. */
function lessonIn(packed: string): string | undefined {
  const text = decompressText(packed, LESSON_FORMAT);
  return text !== undefined && /^[^\p{Cc}\ufffd]*\n/u.test(text) ? text : undefined;
}

/** Predicts the next action's moment index from the preceding text, identically in encoder and decoder. */
function nextNumber(before: string): number | undefined {
  const start = Math.max(before.lastIndexOf('~'), before.lastIndexOf('=')) + 1;
  const number = /^\d{1,7}(?=\.)/.exec(before.slice(start, start + 9));
  return number ? Number(number[0]) + 1 : undefined;
}

/** Encodes text as UTF-8 with one-byte tokens, escaping bytes that collide with them. */
function tokenize(text: string): Uint8Array {
  const plain = strFromU8(strToU8(text), true);
  let short = '';
  for (let at = 0; at < plain.length;) {
    const next = plain[at] === '~' ? `~${nextNumber(plain.slice(0, at))}.` : '';
    const token = TOKENS_1.findIndex((words) => plain.startsWith(words, at));
    if (next !== '' && plain.startsWith(next, at)) {
      short += NEXT;
      at += next.length;
    } else if (token >= 0) {
      short += String.fromCharCode(FIRST_TOKEN + token);
      at += TOKENS_1[token]!.length;
    } else {
      const letter = plain[at]!;
      short += letter.charCodeAt(0) < FIRST_TOKEN ? letter : ESCAPE + letter;
      at += 1;
    }
  }
  return strToU8(short, true);
}

/** Decodes tokenized text. Throws on an unknown token or excessive length. */
function detokenize(bytes: Uint8Array): string {
  const short = strFromU8(bytes, true);
  let plain = '';
  for (let at = 0; at < short.length && plain.length <= LONGEST_UNPACKED; at++) {
    const letter = short[at]!;
    if (letter.charCodeAt(0) < FIRST_TOKEN) plain += letter;
    else if (letter === ESCAPE) plain += short[++at]!;
    else if (letter === NEXT) plain += `~${nextNumber(plain)!}.`;
    else plain += TOKENS_1[letter.charCodeAt(0) - FIRST_TOKEN]!;
  }
  return strFromU8(strToU8(plain, true));
}
