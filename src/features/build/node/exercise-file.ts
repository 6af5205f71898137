/** Recognizes and reads the file that a student writes for an exercise, without running it. */
import { closeSync, openSync, readSync, statSync } from 'node:fs';
import { basename } from '../../../node/files/paths.ts';
import { didYouMean } from '../../../engine/spelling.ts';
import { exercises } from '../logic/index.ts';
import { LIMITS } from '../logic/sandbox/limits.ts';
import { type Decoded, decodeText } from '../../../course/lesson/files/decode.ts';

/** No encoding takes more than three bytes for what JavaScript counts as a character. */
export const MOST_BYTES = LIMITS.source * 3;

const DECLARATION =
  /^[ \t]*export\s+(?:const|let|var)\s+exercise\s*(?::[^=\n]+)?=\s*['"`]([\w-]{1,40})['"`]/m;

/** The declaration is ASCII, so this finds it in every encoding. */
export const declaredIn = (bytes: Uint8Array): string | undefined =>
  DECLARATION.exec(
    Buffer.from(bytes)
      .toString('latin1')
      .replace(/[\0\x80-\xff]/g, ''),
  )?.[1];

export const isExercise = (id: string | undefined): id is string =>
  id !== undefined && Object.hasOwn(exercises, id);

export const noSuchExercise = (id: string): string =>
  `there is no exercise "${id}" (${didYouMean(id, Object.keys(exercises)) ?? `choose ${Object.keys(exercises).join(' or ')}`})`;

function headOf(file: string): Buffer {
  const descriptor = openSync(file, 'r');
  try {
    const bytes = Buffer.alloc(MOST_BYTES);
    return bytes.subarray(0, readSync(descriptor, bytes));
  } finally {
    closeSync(descriptor);
  }
}

/** What a file names in `export const exercise`, even if the file is too long or damaged. */
export function declaredBy(file: string): string | undefined {
  try {
    return declaredIn(headOf(file));
  } catch {
    return undefined;
  }
}

export const isExerciseFile = (file: string): boolean => isExercise(declaredBy(file));

/** `bytes` need not be complete if `size` is over the limit. */
export function sourceIn(name: string, size: number, bytes: Uint8Array): Decoded {
  if (size > MOST_BYTES)
    return {
      ok: false,
      why: `${name} has ${size.toLocaleString('en')} bytes, and the limit is ${LIMITS.source.toLocaleString('en')} characters.`,
    };
  const decoded = decodeText(bytes, name);
  return decoded.ok && decoded.text.trim() === '' ? { ok: false, why: `${name} is empty.` } : decoded;
}

export function readSource(file: string): Decoded {
  const name = basename(file);
  try {
    return sourceIn(name, statSync(file).size, headOf(file));
  } catch {
    return { ok: false, why: `${name} could not be read. Check its permissions.` };
  }
}
