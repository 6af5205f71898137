/** Parses the entries of a pasted log. What the two numbers of a pair mean is decided later, for all logs together. */
import type { LogWords } from '../../../protocols/kit/states/log-grid.ts';
import { ENTRY_COMMAND, ENTRY_INDEX } from './fields.ts';
import { isGroup, isQuoted, membersOf, nonEmpty, phrasesOf, quote, splitAt, wordOf } from './groups.ts';
import {
  isAssignment,
  isNothing,
  isSymbol,
  isWord,
  PasteError,
  symbolAt,
  type PasteToken,
  type Tokens,
} from './tokens.ts';

/** A gap in a log has no numbers and no epoch. */
export interface PastedEntry {
  readonly source: Tokens;
  /** The numbers without a name, in order. */
  readonly numbers: readonly string[];
  readonly epoch?: string;
  readonly index?: string;
  readonly command?: string;
}

type Epoch = LogWords['epoch'];

const hasEpoch = ({ numbers, epoch }: PastedEntry): boolean => numbers.length > 0 || epoch !== undefined;
export const isGap = (entry: PastedEntry): boolean =>
  !hasEpoch(entry) && entry.command === undefined && entry.index === undefined;
const isNumber = (part: Tokens): boolean =>
  part.length === 1 && part[0]!.kind === 'number' && !part[0]!.text.startsWith('-');

export const notAnEntry = (source: Tokens, epoch: Epoch): PasteError =>
  new PasteError(
    source[0]!,
    `${quote(source)} is not an entry or a known field. Write an entry as its ${epoch}, such as 2, or as ${epoch}:command, such as 2:X=1.`,
  );

/** A part such as `term 2`, `index=1` or `t2`. Single letters are names only in a tuple without bare numbers, because they are common in commands. */
function namedPart(
  [name, ...rest]: Tokens,
  epoch: Epoch,
  allowsLetters: boolean,
): Partial<PastedEntry> | undefined {
  const value = isAssignment(rest[0]) ? rest.slice(1) : rest;
  if (value.length > 0 && isWord(name, ENTRY_COMMAND))
    return value.every(isNothing) ? {} : { command: wordOf(value) };
  const [, word = '', digits = ''] =
    (name!.kind === 'word' && /^(\D+)(\d*)$/.exec(name!.text.toLowerCase())) || [];
  const number = digits === '' && isNumber(value) ? value[0]!.text : value.length === 0 ? digits : '';
  if (number === '') return undefined;
  if (
    word === epoch ||
    word === `${epoch}-number` ||
    (allowsLetters && (word === epoch[0] || (word === 'v' && digits !== '')))
  )
    return { epoch: number };
  return ENTRY_INDEX.test(word) || (allowsLetters && (word === 'i' || word === 'n'))
    ? { index: number }
    : undefined;
}

function entryOf(source: Tokens, parts: readonly Tokens[], epoch: Epoch): PastedEntry {
  let entry: PastedEntry = { source, numbers: [] };
  const hasBareNumber = parts.some(isNumber);
  for (const part of parts) {
    const isEpochTag =
      isGroup(source[0]) && part.length === 1 && isWord(part[0], new RegExp(`^${epoch[0]}\\d+$`, 'i'));
    const allowsLetters =
      (!hasBareNumber || isEpochTag) && !(entry.epoch !== undefined && /^[tv]/i.test(part[0]!.text));
    const named = isNumber(part)
      ? undefined
      : (namedPart(part, epoch, allowsLetters) ?? { command: wordOf(part) });
    if (named && Object.keys(named).some((key) => key in entry)) throw notAnEntry(source, epoch);
    entry = named
      ? { ...entry, ...named }
      : {
          ...entry,
          numbers: [
            ...entry.numbers,
            ...(parts.length === 1 || part === parts[0] ? part[0]!.text.split('.') : [part[0]!.text]),
          ],
        };
  }
  return entry;
}

/** Keeps each name with its value in a tuple without commas, such as `(index 1 term 2)`. */
function namedMembersOf(group: PasteToken): readonly Tokens[] {
  const isName = (member: Tokens | undefined): boolean =>
    member?.length === 1 && (isWord(member[0], /^(?:term|view)$/i) || isWord(member[0], ENTRY_INDEX));
  return membersOf(group).flatMap((member, i, all) =>
    isName(all[i - 1]) && !isName(member)
      ? [[...all[i - 1]!, ...member]]
      : isName(member) && all[i + 1] && !isName(all[i + 1])
        ? []
        : [member],
  );
}

/** The parts of `2:X=1`, `x@2`, `2a`, `a(2)` or `(2, X=1)`. */
function partsOf(phrase: Tokens): readonly Tokens[] {
  const [first, second] = phrase;
  const last = phrase.at(-1)!;
  if (phrase.length === 1 && isGroup(first))
    return namedMembersOf(first!).flatMap((member) =>
      member[0]!.kind === 'number' && isSymbol(member[1], ':') ? partsOf(member) : [member],
    );
  const parts = nonEmpty(splitAt(phrase, ':', '@', '/'));
  if (parts.length > 1)
    return parts.flatMap((part) =>
      part.length === 1 && isGroup(part[0]) && !isQuoted(part[0]) ? partsOf(part) : [part],
    );
  if (first!.kind === 'number' && second?.kind === 'word') return [[first!], phrase.slice(1)];
  return isGroup(last) ? [phrase.slice(0, -1), ...namedMembersOf(last)] : parts;
}

/** Whether the only group of a log is one entry with a command or names, as in `(2, X=1)`. */
export function isSingleEntryTuple(group: PasteToken): boolean {
  const members = membersOf(group);
  const isEntryLike = ([first]: Tokens): boolean =>
    first!.kind === 'number' ||
    (isGroup(first) && !isQuoted(first)) ||
    isNothing(first) ||
    isWord(first, /^[tv]\d+$/i);
  const isTagged = members.length === 2 && isNumber(members[0]!) && members[1]![0]!.kind === 'word';
  const isSelfContained = (member: Tokens): boolean =>
    member.some(
      (token) =>
        isSymbol(token, '@') ||
        (isGroup(token) &&
          token !== member[0] &&
          token.items.length === 1 &&
          /^t?\d+$/.test(token.items[0]!.text) &&
          member[0]!.kind === 'word' &&
          member.length === 2),
    );
  return (
    members.length <= 3 &&
    (isTagged || members.some((member) => !isEntryLike(member) && !isSelfContained(member)))
  );
}

/** In `1-1-2` and `1 → 1 → 2`, the symbols only separate the entries. */
const withoutLinks = (tokens: Tokens): Tokens =>
  tokens.map((token, at) => {
    const isLink =
      isSymbol(token, '→') || (isSymbol(token, '-') && token.gap === 0 && tokens[at + 1]?.gap === 0);
    const previous = tokens[at - 1];
    return isLink && (previous?.kind === 'number' || isGroup(previous) || isWord(previous, /^[tv]\d+$/i))
      ? symbolAt(token, ',')
      : token;
  });

export function entriesOf(tokens: Tokens, epoch: Epoch): readonly PastedEntry[] {
  const entries: PastedEntry[] = [];
  for (const phrase of phrasesOf(withoutLinks(tokens))) {
    const entry: PastedEntry =
      phrase.length === 1 && isNothing(phrase[0])
        ? { source: phrase, numbers: [] }
        : entryOf(phrase, partsOf(phrase), epoch);
    const previous = entries.at(-1);
    // Brackets complete the entry before them, as in `2 (X=1)` and `X=1 (2)`.
    const completes =
      previous &&
      isGroup(phrase[0]) &&
      !isGap(entry) &&
      !isGap(previous) &&
      hasEpoch(entry) !== hasEpoch(previous) &&
      (entry.command ?? previous.command) !== undefined &&
      (entry.command === undefined || previous.command === undefined) &&
      (entry.index ?? previous.index) === undefined;
    if (completes)
      entries[entries.length - 1] = {
        ...previous,
        ...entry,
        source: [...previous.source, ...phrase],
        numbers: [...previous.numbers, ...entry.numbers],
      };
    else entries.push(entry);
  }
  const invalid = entries.find((entry) => !hasEpoch(entry) && !isGap(entry));
  if (invalid) throw notAnEntry(invalid.source, epoch);
  return entries.slice(0, entries.findLastIndex(hasEpoch) + 1);
}
