/** What the readers of all protocols share: the form of a reading, and the cells that hold one value. */
import { CRASHED, type Grid } from '../../../protocols/kit/states/model.ts';
import { type PasteContext, type PastedField, noteIgnored, tokensOf } from './fields.ts';
import { isGroup, quote, trim } from './groups.ts';
import { isStatus, meansCrashed, meansUp } from './notation.ts';
import { isNothing, isSeparator, PasteError, type PasteToken, type Tokens } from './tokens.ts';

export interface PasteReading {
  /** How the notation was understood, such as `(index, term)`, if it needs saying. */
  readonly label: string | undefined;
  readonly grid: Grid;
  readonly notes: readonly string[];
  /** The parts of the text that the grid does not hold. */
  readonly unchecked?: readonly string[];
}

/** A value without the brackets around it. */
export function unwrapped(value: Tokens): Tokens {
  const content = trim(value);
  return content.length === 1 && isGroup(content[0]) ? unwrapped(content[0]!.items) : content;
}

/** TLA+ specifications and many programs write -1 for “none”. */
export const isUnset = (token: PasteToken): boolean => isNothing(token) || token.text === '-1';

export function numberCell(field: PastedField | undefined): string {
  const value = unwrapped(field?.value ?? []);
  if (value.every(isUnset)) return '';
  if (value.length === 1 && /^[tv]?\d+(?:\.0+)?$/i.test(value[0]!.text))
    return /\d+/.exec(value[0]!.text)![0];
  throw new PasteError(
    value[0]!,
    `${quote(tokensOf(field!))} needs a whole number. Correct it, or leave the field out.`,
  );
}

/** `roles` are those that the grid can hold. */
export function statusCell(
  fields: readonly PastedField[],
  roles: readonly string[],
  context: PasteContext,
): string {
  const words = fields
    .filter(({ name }) => name === 'status')
    .flatMap(({ value }) => unwrapped(value))
    .filter((word) => !isSeparator(word) && !isNothing(word));
  const unknown = words.find((word) => !isStatus(word));
  if (unknown)
    throw new PasteError(
      unknown,
      `${quote([unknown])} is not a status. Write ${[...roles, CRASHED].join(', ')}, or leave it out.`,
    );
  const isCrashed = words.some(meansCrashed);
  let cell = isCrashed ? CRASHED : '';
  for (const word of words) {
    const role = word.text.toLowerCase();
    if (meansCrashed(word) || (meansUp(word) && !isCrashed)) continue;
    if (isCrashed) noteIgnored(context, [word], 'the node has crashed');
    else if (!roles.includes(role)) noteIgnored(context, [word], 'the run determines it');
    else if (cell === '' || cell === role) cell = role;
    else
      throw new PasteError(
        word,
        `${quote([word])} does not fit, because this node is already a ${cell}. Remove one of the roles.`,
      );
  }
  return cell;
}

export function noteUnusedFields(fields: readonly PastedField[], context: PasteContext): void {
  for (const field of fields)
    if (field.name === 'ignored') noteIgnored(context, tokensOf(field), 'the run determines it');
}
