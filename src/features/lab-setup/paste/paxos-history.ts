/** Reads an acceptor's history in the notation of lecture notes: `p1 a1A p2`, `P 3.1 A 3.1 X` or `prepare(1) accept(1, x)`. */
import {
  compareBallots,
  type HistoryStep,
  type WrittenHistory,
} from '../../../protocols/paxos/states/histories.ts';
import { type PastedField, tokensOf } from './fields.ts';
import { flatten, isGroup } from './groups.ts';
import { isSeparator, isSymbol, type Tokens } from './tokens.ts';

const REQUEST = /^(?:(p|prepared?|promised?)|a|accept|accepted)(?:(\d+(?:\.\d+)?)(?:v(.+)|(\p{L}.*))?)?$/iu;

function stepsIn(tokens: Tokens): WrittenHistory | undefined {
  const words = flatten(tokens).filter((token) => !isSeparator(token) && !isSymbol(token, '→', ':', '='));
  const steps: HistoryStep<string>[] = [];
  for (let at = 0; at < words.length;) {
    const match = REQUEST.exec(words[at++]!.text);
    if (!match) return undefined;
    const n = match[2] ?? words[at++]?.text ?? '';
    const value = match[3] ?? match[4] ?? (match[1] ? null : (words[at++]?.text ?? ''));
    if (!/^\d/.test(n) || (match[1] ? value !== null : value === '')) return undefined;
    steps.push({ n, value, isRefused: false });
  }
  return steps;
}

/** Undefined if the fields are not a history. */
export function readHistory(fields: readonly PastedField[]): WrittenHistory | undefined {
  // “promised 1, accepted 2 x” is a state, even though it cannot arise. Only a history says “promised” twice.
  const isSequence =
    fields.every(({ words }) => words.length === 0 || /^(?:prepare|accept)$/i.test(words[0]!.text)) ||
    new Set(fields.map(({ name }) => name)).size < fields.length;
  const tokens = isSequence ? fields.flatMap(tokensOf) : [];
  // `(p, 1)` is a proposal of the value p.
  return tokens.length === 0 || isGroup(tokens[0]) ? undefined : stepsIn(tokens);
}

/** Some notes list every request that arrives, and leave it to the reader to see which are refused. */
export const withRefusals = (requests: WrittenHistory): WrittenHistory =>
  requests.map((request, at) => ({
    ...request,
    isRefused: requests.slice(0, at).some(({ n }) => compareBallots(n, request.n) > 0),
  }));
