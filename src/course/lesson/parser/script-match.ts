/** Distinguishes actions and claims from prose, for lines whose markup was damaged. */
import type { Protocol } from '../../../engine/protocol.ts';
import { nearestWord } from '../../../engine/spelling.ts';
import { languageOf } from '../language/script.ts';
import { plainScript } from './typography.ts';

/** What a caller may allow beyond the language itself. */
export interface Leniency {
  /** Other phrases for which a phrase may stand. */
  readonly respellingsOf: (phrase: string) => readonly string[];
  /** Whether a line in a block of another name may be meant as code, although it is an action or a claim. */
  readonly mayBeCode: (line: string) => boolean;
}

const STRICT: Leniency = { respellingsOf: () => [], mayBeCode: () => false };

/** Tests text against the vocabulary of a lesson's protocols. */
export interface ScriptMatcher extends Pick<Leniency, 'mayBeCode'> {
  readonly isAction: (text: string) => boolean;
  readonly isClaim: (text: string) => boolean;
  /** Whether it is an action, or starts like one and names a node: a misspelled or incomplete action. */
  readonly resemblesAction: (text: string) => boolean;
}

/** Lines that are written like actions, but only affect how a stop is shown. */
export const DIRECTIVE = /^(montage|reveal|stop)$/i;

/** Hands the next action to the reader, perhaps with a sentence. */
export const YOUR_MOVE = /^your\s+move\s*(?:[:：.!]|(?=["“„«])|$)/i;

/** Matching backtracks, so longer text is taken for prose without trying. */
const MAX_LENGTH = 200;
const NODE_NAME = /\b(?:[A-Z][a-z]*\d+|[A-Z])\b/g;

/** Whether one of the protocols has this phrase. Whatever looks like a node counts as one, and so do `nodes`. */
export const isPhrase = (
  kind: 'action' | 'claim',
  text: string,
  protocols: readonly Protocol[],
  nodes: readonly string[],
): boolean =>
  protocols.some(
    (protocol) =>
      languageOf(protocol)[kind](text, { nodes: [...nodes, ...(text.match(NODE_NAME) ?? [])] }).ok,
  );

/** Whether text ends like a sentence, which an action does not. A read command such as `X?` does not count. */
export const endsSentence = (text: string): boolean =>
  /([.!:;…。！？：；؟।]|\p{Ll}{2}\?)[*_"'”’)]*$/u.test(text.trimEnd());

/** A matcher for these protocols. `nodes` are the names that the lesson declares, if any. */
export function scriptMatcher(
  protocols: readonly Protocol[],
  nodes: readonly string[],
  { respellingsOf, mayBeCode } = STRICT,
): ScriptMatcher {
  const verbs = protocols.flatMap((protocol) =>
    languageOf(protocol).verbs.flatMap(({ pattern, aliases = [] }) =>
      [pattern, ...aliases].flatMap((one) => one.split(' ')[0]!.split('|')),
    ),
  );
  const bare = (text: string): string =>
    plainScript(text)
      .replace(/^\s*(beside|both):|\s#.*/gi, '')
      .trim();
  const matches = (kind: 'action' | 'claim', text: string): boolean =>
    text.length <= MAX_LENGTH &&
    !endsSentence(text) &&
    [text, ...respellingsOf(text)].some((phrase) => isPhrase(kind, phrase, protocols, nodes));
  const isAction = (text: string): boolean =>
    [DIRECTIVE, YOUR_MOVE].some((one) => one.test(bare(text))) || matches('action', bare(text));
  return {
    isAction,
    mayBeCode,
    isClaim: (text) => matches('claim', bare(text)),
    resemblesAction(text) {
      const [first = '', second = ''] = bare(text).split(/\s+/);
      return isAction(text) || (/^[A-Za-z]\d+\W?$/.test(second) && nearestWord(first, verbs) !== undefined);
    },
  };
}
