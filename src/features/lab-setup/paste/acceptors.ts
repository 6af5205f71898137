/** Reads the rows of a pasted Paxos state. */
import { endOf, type WrittenHistory, writeHistoryCell } from '../../../protocols/paxos/states/histories.ts';
import { isUnset, type PasteReading, statusCell, unwrapped } from './cells.ts';
import { type PasteContext, type PastedField, onlyField } from './fields.ts';
import { isGroup, isQuoted, membersOf, nonEmpty, phrasesOf, quote, splitAt, wordOf } from './groups.ts';
import { readHistory, withRefusals } from './paxos-history.ts';
import type { Row } from './tables.ts';
import { isNothing, isSymbol, PasteError, type Tokens } from './tokens.ts';

/** A row's values, each as it was written. */
interface Acceptor {
  readonly promised?: Tokens | undefined;
  readonly ballot?: Tokens | undefined;
  readonly value?: Tokens | undefined;
  /** Whether the value was written first. `either` is a pair of numbers, which is taken as ballot and value. */
  readonly order?: 'ballot first' | 'value first' | 'either';
}

const isNumber = (part: Tokens): boolean => part.length === 1 && part[0]!.kind === 'number';
const isEmpty = (part: Tokens | undefined): boolean => part === undefined || part.every(isNothing);
const isTuple = (part: Tokens): boolean =>
  part.length === 1 && isGroup(part[0]) && !isQuoted(part[0]) && membersOf(part[0]!).length > 1;

/** A ballot that is written as `(round, server)`. */
function compoundBallot(part: Tokens): string | undefined {
  const members = isTuple(part) ? membersOf(part[0]!).map(wordOf) : [];
  const [, round, server] = /^(\d+) [spn]?(\d+)$/i.exec(members.join(' ')) ?? [];
  return round && `${round}.${server}`;
}

const isBallot = (part: Tokens): boolean => isNumber(part) || compoundBallot(part) !== undefined;

function ballotCell(part: Tokens | undefined, { notation }: PasteContext): string {
  const content = unwrapped(part ?? []);
  if (content.every(isUnset)) return '';
  const ballot = compoundBallot(part!) ?? /^[nb]?(\d+(?:\.\d+)?)$/i.exec(wordOf(content))?.[1];
  if (ballot !== undefined) return ballot === '0.0' ? '' : ballot;
  throw new PasteError(
    part![0]!,
    `${quote(part!)} is not a ballot or a known field. Write a line as “${notation.example}”.`,
  );
}

/** The values in `2 cat`, `2:cat`, `cat @ 2`, `2cat` or `5, (2, cat)`. */
function partsOf(tokens: Tokens): readonly Tokens[] {
  return phrasesOf(tokens).flatMap((phrase) => {
    const [first, second] = phrase;
    const parts = nonEmpty(splitAt(phrase, ':', '@', '/', '→'));
    const isFused =
      phrase.length === 2 &&
      ((first!.kind === 'number' && second!.kind === 'word') ||
        (isGroup(second) && first!.kind !== 'symbol'));
    return isFused ? [[first!], isTuple([second!]) ? [second!] : unwrapped([second!])] : parts;
  });
}

function proposalOf([first, second]: readonly Tokens[], source: Tokens, isAmbiguous: boolean): Acceptor {
  const hasAt = source.some((token) => isSymbol(token, '@'));
  if (hasAt || (!isBallot(first!) && isBallot(second!)) || (isEmpty(first) && second![0]!.text === '-1'))
    return { value: first, ballot: second, ...(!hasAt && { order: 'value first' }) };
  const isOpen =
    isAmbiguous && isNumber(first!) && isNumber(second!) && !source.some((token) => isSymbol(token, ':'));
  return { ballot: first, value: second, order: isOpen ? 'either' : 'ballot first' };
}

/** Places the values that no name assigns to a column. `isProposal` says that they follow a word such as “accepted”. */
function withUnnamed(named: Acceptor, tokens: Tokens, isProposal: boolean, context: PasteContext): Acceptor {
  const source = unwrapped(tokens);
  const isEnclosed = source[0] !== tokens[0];
  const all = partsOf(source);
  const parts = all.filter((part, i) => i < 3 || !isEmpty(part));
  if (parts.every(isEmpty)) return named;
  const free = (['promised', 'ballot', 'value'] as const).filter((slot) => named[slot] === undefined);
  const [first, second] = parts as [Tokens, Tokens?];
  const fail = (): never => {
    throw new PasteError(
      tokens[0]!,
      `${quote(tokens)} is not one proposal or a known field. Write a line as “${context.notation.example}”.`,
    );
  };
  if (parts.length > free.length) fail();
  if (named.ballot === undefined && named.value === undefined) {
    if (!second && !isProposal && !named.promised && isNumber(first)) return { promised: first };
    if (!second) return isNumber(first) && isProposal ? { ...named, ballot: first } : fail();
    if (parts.length === 2) {
      const tuples = parts.filter(isTuple);
      const other = parts.find((part) => !isTuple(part));
      if (!other) return fail();
      const isCompound =
        tuples.length === 1 &&
        isBallot(tuples[0]!) &&
        ((isEnclosed && other === second) || !(isNumber(other) || isEmpty(other)));
      if (tuples.length === 1 && !isCompound)
        return named.promised ? fail() : withUnnamed({ promised: other }, tuples[0]!, true, context);
      if (
        !isProposal &&
        !named.promised &&
        isEmpty(second) &&
        isNumber(first) &&
        Number(first[0]!.text) > 0
      ) {
        context.note('A ballot without a value is read as a promise.');
        return { promised: first };
      }
      return { ...named, ...proposalOf(parts, source, isEnclosed || !isProposal) };
    }
  }
  if (parts.length === 3 && source.some((token) => isSymbol(token, '@')))
    return { promised: first, value: second, ballot: parts[2] };
  if (parts.length === 3)
    context.note('Three values are read as the promised ballot, the accepted ballot and the accepted value.');
  return { ...named, ...Object.fromEntries(free.slice(-parts.length).map((slot, i) => [slot, parts[i]])) };
}

function acceptorOf(fields: readonly PastedField[], context: PasteContext): Acceptor {
  const valueOf = (name: PastedField['name']): Tokens | undefined => onlyField(fields, name)?.value;
  const [promised, value, accepted, vague] = (['promised', 'value', 'acceptedBallot', 'ballot'] as const).map(
    valueOf,
  );
  const [unnamed = [], proposal = []] = [valueOf('unnamed'), valueOf('proposal')];
  const loose = [...unnamed, ...proposal.map((token, i) => (i === 0 ? { ...token, gap: 1 } : token))];
  const looseCount = partsOf(unwrapped(loose)).filter((part) => !isEmpty(part)).length;
  // “Accepted proposal” names a ballot in some courses, and a ballot with its value in others.
  const whole = [accepted, vague].find(
    (part) => part && isTuple(part) && value === undefined && looseCount === 0,
  );
  const [ballot, other] = [accepted, vague].map((part) => (part === whole ? undefined : part));
  // A plain “ballot” or “n” belongs to the value, if that has no other ballot.
  const isAccepted =
    !ballot && !whole && (promised !== undefined || looseCount + (isEmpty(value) ? 0 : 1) === 1);
  if (other && !isAccepted) onlyField(fields, 'promised', 'ballot');
  const named = isAccepted
    ? { promised, ballot: other, value }
    : { promised: promised ?? other, ballot, value };
  return withUnnamed(named, whole ?? loose, whole !== undefined || proposal.length > 0, context);
}

/** One of the ways in which the rows can be meant. */
interface Interpretation {
  readonly isValueFirst: boolean;
  readonly listsRefused: boolean;
}

/** A row's ballots as they were written. */
interface WrittenRow {
  readonly promised: string;
  readonly ballot: string;
  readonly value: string;
  readonly history: WrittenHistory;
}

/** In the TLA+ specification the first ballot is 0, which the lab uses for “none”. */
function fromBallotOne(rows: readonly WrittenRow[], notes: string[]): readonly WrittenRow[] {
  const usesZero = ({ ballot, value, history }: WrittenRow): boolean =>
    (ballot === '0' && value !== '') || history.some(({ n }) => n === '0');
  if (!rows.some(usesZero)) return rows;
  notes.push('The lab numbers ballots from 1, so each of yours is raised by 1.');
  const raised = (ballot: string): string => ballot.replace(/^\d+/, (round) => String(Number(round) + 1));
  return rows.map(({ promised, ballot, value, history }) => ({
    promised: raised(promised),
    ballot: ballot === '0' && value === '' ? '' : raised(ballot),
    value,
    history: history.map((step) => ({ ...step, n: raised(step.n) })),
  }));
}

/** “promised: none” says that there is no promise. A dash may be an empty cell, which leaves it open. */
const deniesPromise = ({ promised = [] }: Acceptor): boolean =>
  promised.length === 1 && promised[0]!.kind !== 'symbol' && isUnset(promised[0]!);

export function readPaxos(rows: readonly Row[], context: PasteContext): readonly PasteReading[] {
  const states = rows.map(({ fields }) =>
    fields.filter(({ name }) => name !== 'status' && name !== 'ignored'),
  );
  const histories = states.map((fields) => readHistory(fields) ?? []);
  const acceptors = states.map((fields, row) =>
    histories[row]!.length > 0 ? {} : acceptorOf(fields, context),
  );
  const statuses = rows.map(({ fields }) => statusCell(fields, [], context));
  const orders = acceptors.map(({ order }) => order);
  const hasPromises = histories.flat().some(({ value }) => value === null);
  const mayBeRefused = histories.flatMap(withRefusals).some(({ isRefused }) => isRefused);

  function writtenRow(row: number, { isValueFirst, listsRefused }: Interpretation): WrittenRow {
    const history = listsRefused ? withRefusals(histories[row]!) : histories[row]!;
    if (history.length > 0) {
      const [promised, ballot, value] = endOf(history);
      return { promised: hasPromises ? promised : '', ballot, value, history };
    }
    const { promised, ballot, value, order } = acceptors[row]!;
    const [n, v] = isValueFirst && order === 'either' ? [value, ballot] : [ballot, value];
    return {
      promised: ballotCell(promised, context),
      ballot: ballotCell(n, context),
      value: isEmpty(v) ? '' : wordOf(isTuple(v!) ? v! : unwrapped(v!)),
      history,
    };
  }

  function read(meant: Interpretation): PasteReading {
    const notes: string[] = [];
    const written = fromBallotOne(
      rows.map((_, row) => writtenRow(row, meant)),
      notes,
    );
    const isOpen = written.every(({ promised }) => promised === '');
    const grid = written.map(({ promised, ballot, value, history }, row) => [
      // Otherwise a blank already means that there is none.
      deniesPromise(acceptors[row]!) && (isOpen || value !== '') ? '0' : promised,
      ballot,
      value,
      statuses[row]!,
      writeHistoryCell(history),
    ]);
    const labels = [
      orders.includes('either') && (meant.isValueFirst ? '(value, ballot)' : '(ballot, value)'),
      histories.flat().length > 0 &&
        (meant.listsRefused
          ? 'the requests that arrived, some of them too late'
          : 'what each acceptor promised and accepted, in order'),
    ];
    return { label: labels.filter(Boolean).join('; ') || undefined, grid, notes };
  }
  // A row whose value is a word shows which order the others use.
  const shown = [...new Set(orders)].filter((order) => order === 'ballot first' || order === 'value first');
  const isLikelyValueFirst = shown.length === 1 && shown[0] === 'value first';
  const valueFirst = orders.includes('either') ? [isLikelyValueFirst, !isLikelyValueFirst] : [false];
  return (mayBeRefused ? [false, true] : [false]).flatMap((listsRefused) =>
    valueFirst.map((isValueFirst) => read({ isValueFirst, listsRefused })),
  );
}
