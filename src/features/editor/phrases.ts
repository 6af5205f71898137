/** Matches partial lines against phrase patterns, for completion and help. */
import type { Phrase } from '../../engine/phrase.ts';
import type { Entry, Vocabulary } from './vocabulary.ts';

export interface Suggestion {
  /** Displayed, and matched against the typed text. */
  readonly label: string;
  /** The snippet to insert, with placeholders such as `${1:S1}`. Defaults to the label. */
  readonly template?: string;
  /** A short annotation. */
  readonly detail?: string;
  /** A longer description. */
  readonly info?: string;
}

type Piece = Phrase['pieces'][number];

/** Suggests continuations of `typed`, whose last word is incomplete. */
export function continuationsOf(
  entries: readonly Entry[],
  typed: string,
  nodes: readonly string[],
  vocabulary: Vocabulary,
): readonly Suggestion[] {
  const words = typed.split(/[\s,]+/).filter((word) => word !== '');
  const isBetween = typed === '' || /[\s,]$/.test(typed);
  const said = isBetween ? words : words.slice(0, -1);
  const found = new Map<string, Suggestion>();
  const add = (suggestion: Suggestion): void => {
    if (!found.has(suggestion.label)) found.set(suggestion.label, suggestion);
  };
  for (const entry of entries) {
    for (const at of reached(entry.phrase.pieces, said, nodes)) {
      const piece = entry.phrase.pieces[at];
      if (!piece) continue;
      const isFirst = at === 0 && typed.trim() === '';
      // If a phrase starts with a node, offer both the whole phrase and the node alone.
      if (piece.kind === 'words' || isFirst)
        for (const rest of snippetsFor(entry.phrase.pieces.slice(at), nodes))
          add({ ...rest, info: entry.says });
      if (piece.kind === 'words') continue;
      if (piece.name === entry.claim) {
        const before = entry.phrase.pieces.slice(0, at).length;
        const rest = typed.split(/\s+/).slice(before).join(' ');
        for (const one of continuationsOf(vocabulary.claims, rest, nodes, vocabulary)) add(one);
      } else {
        for (const label of slotValues(piece, entry.phrase, nodes, vocabulary)) add({ label });
      }
    }
  }
  return [...found.values()];
}

/** The possible positions in a pattern after these words. */
function reached(
  pieces: readonly Piece[],
  words: readonly string[],
  nodes: readonly string[],
): readonly number[] {
  let at = new Set([0]);
  for (const word of words) {
    const next = new Set<number>();
    for (const i of at) for (const j of after(pieces, i, word, nodes)) next.add(j);
    at = next;
  }
  return [...at];
}

/** The possible positions after one more word. */
function after(
  pieces: readonly Piece[],
  at: number,
  word: string,
  nodes: readonly string[],
): readonly number[] {
  const piece = pieces[at];
  if (!piece) return [];
  if (piece.kind === 'words')
    return piece.words.some((known) => known.toLowerCase() === word.toLowerCase()) ? [at + 1] : [];
  switch (piece.type) {
    case 'node':
      return nodes.includes(word) ? [at + 1] : [];
    case 'nodes':
      return nodes.includes(word) || /^(every|live|node)$/i.test(word) ? [at, at + 1] : [];
    case 'groups':
      return nodes.includes(word) || word === '|' ? [at, at + 1] : [];
    case 'number':
      return /^-?\d+$/.test(word) ? [at + 1] : [];
    case 'numbers':
      return /^-?\d+$/.test(word) ? [at, at + 1] : word === 'nothing' ? [at + 1] : [];
    case 'text':
      return [at, at + 1];
    default:
      return [at + 1];
  }
}

/** Snippets for the rest of a phrase, one per alternative first word. */
function snippetsFor(pieces: readonly Piece[], nodes: readonly string[]): readonly Suggestion[] {
  const [first] = pieces;
  const [one, two] = [nodes[0] ?? 'S1', nodes[1] ?? 'S2'];
  return (first?.kind === 'words' ? first.words : [undefined]).map((word) => {
    let slots = 0;
    const seen: string[] = [];
    const written = pieces.map((piece, i): readonly [string, string] => {
      if (i === 0 && word !== undefined) return [word, word];
      if (piece.kind === 'words') return [piece.words.join('|'), piece.words[0] ?? ''];
      slots++;
      const again = seen.includes(piece.type);
      seen.push(piece.type);
      return [`{${piece.name}}`, `\${${slots}:${exampleOf(piece, again ? two : one, nodes)}}`];
    });
    return {
      label: written.map(([label]) => label).join(' '),
      template: written.map(([, text]) => text).join(' '),
    };
  });
}

/** A valid placeholder value for a slot. */
function exampleOf(piece: Extract<Piece, { kind: 'slot' }>, node: string, nodes: readonly string[]): string {
  switch (piece.type) {
    case 'node':
      return node;
    case 'nodes':
      return 'every node';
    case 'groups':
      return `${node} | ${nodes.filter((other) => other !== node).join(' ') || 'S2'}`;
    case 'number':
    case 'numbers':
      return '1';
    case 'duration':
      return '10ms';
    default:
      return piece.name;
  }
}

/** Suggests values for a slot. */
function slotValues(
  piece: Extract<Piece, { kind: 'slot' }>,
  { pattern }: Phrase,
  nodes: readonly string[],
  { switches, messages, timers }: Vocabulary,
): readonly string[] {
  switch (piece.type) {
    case 'node':
      return nodes;
    case 'nodes':
      return [...nodes, 'every node', 'every live node'];
    case 'groups':
      return [...nodes, '|'];
    case 'numbers':
      return ['nothing'];
    case 'word':
      if (pattern.startsWith('switch ')) return Object.keys(switches);
      if (pattern.startsWith('fire ')) return timers;
      return /^(drop|duplicate|delay|deliver) /.test(pattern) ? [...messages, 'message'] : [];
    default:
      return [];
  }
}

/** The phrase that a complete or partial line matches, if any. */
export function phraseOf(
  entries: readonly Entry[],
  line: string,
  nodes: readonly string[],
): Entry | undefined {
  const words = line.split(/[\s,]+/).filter((word) => word !== '');
  for (let count = words.length; count > 0; count--) {
    const said = words.slice(0, count);
    const fits = entries.filter(({ phrase }) => reached(phrase.pieces, said, nodes).length > 0);
    const whole = fits.find(({ phrase }) =>
      reached(phrase.pieces, said, nodes).includes(phrase.pieces.length),
    );
    const found = whole ?? fits[0];
    if (found) return found;
  }
  return undefined;
}
