/** Distinguishes actions and claims from prose, for lines whose markup was damaged. */
import type { Protocol } from '../../../engine/protocol.ts';
import { nearestWord } from '../../../engine/spelling.ts';
import { languageOf } from '../language/script.ts';
import { plainScript } from './typography.ts';

/** Tests text against the vocabulary of a lesson's protocols. */
export interface ScriptMatcher {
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

/** Whether text ends like a sentence, which an action does not. A read command such as `X?` does not count. */
export const endsSentence = (text: string): boolean =>
  /([.!:;…。！？：；؟।]|\p{Ll}{2}\?)[*_"'”’)]*$/u.test(text.trimEnd());

/** A matcher for these protocols. `nodes` are the names that the lesson declares, if any. */
export function scriptMatcher(protocols: readonly Protocol[], nodes: readonly string[]): ScriptMatcher {
  const languages = protocols.map(languageOf);
  const verbs = languages.flatMap((language) =>
    language.verbs.flatMap(({ pattern, aliases = [] }) =>
      [pattern, ...aliases].flatMap((one) => one.split(' ')[0]!.split('|')),
    ),
  );
  const bare = (text: string): string =>
    plainScript(text)
      .replace(/^\s*(beside|both):|\s#.*/gi, '')
      .trim();
  const namesIn = (text: string): readonly string[] => text.match(NODE_NAME) ?? [];
  const matches = (kind: 'action' | 'claim', text: string): boolean =>
    text.length <= MAX_LENGTH &&
    !endsSentence(text) &&
    languages.some((language) => language[kind](text, { nodes: [...nodes, ...namesIn(text)] }).ok);
  const isAction = (text: string): boolean =>
    [DIRECTIVE, YOUR_MOVE].some((one) => one.test(bare(text))) || matches('action', bare(text));
  return {
    isAction,
    isClaim: (text) => matches('claim', bare(text)),
    resemblesAction(text) {
      const [first = '', second = ''] = bare(text).split(/\s+/);
      return isAction(text) || (/^[A-Za-z]\d+\W?$/.test(second) && nearestWord(first, verbs) !== undefined);
    },
  };
}
