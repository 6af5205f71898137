/**
 * The password for opening a room. Every server has one, because no network address identifies the lecturer: behind a
 * tunnel or a proxy on the same machine, every student arrives from loopback too.
 */
import { randomInt } from 'node:crypto';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { messageOf } from '../../engine/words.ts';
import { MAX_SECRET_LENGTH } from '../../playback/links/class-addresses.ts';
import { CODE_LETTERS } from '../../features/teach/class/logic/messages.ts';
import { InputError } from '../../node/command.ts';

/** Guesses are not limited, because a limit would let a neighbor lock the lecturers out. */
const MIN_SECRET_LENGTH = 12;

/** 69 random bits, in groups that can be typed on another computer. */
export function newPassword(): string {
  const letter = (): string => CODE_LETTERS[randomInt(CODE_LETTERS.length)]!.toLowerCase();
  return Array.from({ length: 4 }, () => Array.from({ length: 4 }, letter).join('')).join('-');
}

/** It is read from a file, because other users of the machine can see a command line. */
export function readPassword(file: string): string {
  let secret: string;
  try {
    secret = readFileSync(file, 'utf8').trim();
  } catch (error) {
    throw new InputError(`cannot read ${file} (${messageOf(error)}); correct --secret-file`);
  }
  if (secret.length >= MIN_SECRET_LENGTH && secret.length <= MAX_SECRET_LENGTH && !secret.includes('\n'))
    return secret;
  throw new InputError(
    `${file} must contain one line of ${MIN_SECRET_LENGTH} to ${MAX_SECRET_LENGTH} characters`,
  );
}

/** The password that the first start left beside the journal, so that a restart keeps the lecturer's browser admitted. */
export function passwordBeside(journal: string): string {
  const file = `${journal}.password`;
  if (!existsSync(file)) writeFileSync(file, `${newPassword()}\n`, { mode: 0o600 });
  return readPassword(file);
}
