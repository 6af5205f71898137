/** Reads an acceptor's history in the notation of lecture notes: `p1 a1A p2`, `P 3.1 A 3.1 X` or `prepare(1) accept(1, x)`. */
import { type PasteContext, type PastedField, noteIgnored, tokensOf } from './fields.ts';
import { flatten, isGroup } from './groups.ts';
import { isSeparator, isSymbol, type Tokens } from './tokens.ts';

interface Request {
  readonly source: Tokens;
  readonly ballot: string;
  /** Undefined for a Prepare. */
  readonly value: string | undefined;
}

const REQUEST = /^(?:(p|prepared?|promised?)|a|accept|accepted)(?:(\d+(?:\.\d+)?)(?:v(.+)|(\p{L}.*))?)?$/iu;

function requestsIn(tokens: Tokens): readonly Request[] | undefined {
  const words = flatten(tokens).filter((token) => !isSeparator(token) && !isSymbol(token, '→', ':', '='));
  const requests: Request[] = [];
  for (let at = 0; at < words.length;) {
    const start = at;
    const match = REQUEST.exec(words[at++]!.text);
    if (!match) return undefined;
    const ballot = match[2] ?? words[at++]?.text ?? '';
    const value = match[3] ?? match[4] ?? (match[1] ? undefined : (words[at++]?.text ?? ''));
    if (!/^\d/.test(ballot) || (match[1] ? value !== undefined : value === '')) return undefined;
    requests.push({ source: words.slice(start, at).map((word) => ({ ...word, gap: 1 })), ballot, value });
  }
  return requests;
}

function isBelow(a: string, b: string): boolean {
  const [[round = 0, server = 0], [otherRound = 0, otherServer = 0]] = [
    a.split('.').map(Number),
    b.split('.').map(Number),
  ];
  return round < otherRound || (round === otherRound && server < otherServer);
}

/** The promise, accepted ballot and value at the end. Undefined if the fields are not a history. */
export function readHistory(
  fields: readonly PastedField[],
  context: PasteContext,
): { readonly cells: readonly string[] } | undefined {
  // “promised 1, accepted 2 x” is a state, even though it cannot arise. Only a history says “promised” twice.
  const isSequence =
    fields.every(({ words }) => words.length === 0 || /^(?:prepare|accept)$/i.test(words[0]!.text)) ||
    new Set(fields.map(({ name }) => name)).size < fields.length;
  const tokens = isSequence ? fields.flatMap(tokensOf) : [];
  // `(p, 1)` is a proposal of the value p.
  const requests = tokens.length === 0 || isGroup(tokens[0]) ? undefined : requestsIn(tokens);
  if (!requests) return undefined;
  let promised = '0';
  let accepted: Request | undefined;
  for (const request of requests) {
    if (isBelow(request.ballot, promised)) {
      noteIgnored(context, request.source, `the acceptor has already promised ${promised}`);
      continue;
    }
    promised = request.ballot;
    if (request.value === undefined) continue;
    if (accepted) noteIgnored(context, accepted.source, 'an acceptor keeps only its last proposal');
    accepted = request;
  }
  context.note(
    'Each line is read as a history of Prepare and Accept requests. The grid has the state at its end.',
  );
  return { cells: [promised, accepted?.ballot ?? '', accepted?.value ?? ''] };
}
