/** Completes the members of `node`, and the student's own fields, timers and message fields. */
import { type Member, signatureOf } from './interface.ts';
import { meaningOf, messageFields, stateFields, timerNames, withoutComments } from './own-fields.ts';

export interface CodeSuggestion {
  readonly label: string;
  readonly detail?: string;
  readonly info?: string;
}

/** The fields of the message type whose handler is last in `before`, or else of every type. */
function messageFieldsIn(code: string, before: string): readonly string[] {
  const type = [...before.matchAll(/function\s+(\w+)/g)].at(-1)?.[1]?.slice(2) ?? '';
  const own = messageFields(code, type);
  return own.length > 0 ? own : messageFields(code);
}

/** The suggestions for the word that ends at `offset`, and how long that word is so far. */
export function complete(
  source: string,
  offset: number,
  members: readonly Member[],
): { readonly typed: number; readonly suggestions: readonly CodeSuggestion[] } | undefined {
  const [code, before] = [withoutComments(source), source.slice(0, offset)];
  const [, lead = '', word = ''] =
    /^(.*?)([\w$]*)$/.exec(before.slice(before.lastIndexOf('\n') + 1).slice(-200)) ?? [];
  const named = (names: readonly string[]) => ({
    typed: word.length,
    suggestions: names.map((label) => ({ label })),
  });
  if (/\.(?:set|clear)Timer\(\s*['"]$/.test(lead)) return named(timerNames(code));
  if (/\.persist\((?:\s*['"]\w*['"]\s*,)*\s*['"]$/.test(lead)) return named(stateFields(code));
  const variable = /([\w$]+)\.$/.exec(lead)?.[1];
  const meaning = variable && meaningOf(code, variable);
  if (!meaning) return undefined;
  if (meaning !== 'node')
    return named(meaning === 'state' ? stateFields(code) : messageFieldsIn(code, before));
  return {
    typed: word.length,
    suggestions: members.map((one) => ({
      label: one.name,
      detail: signatureOf(one).slice(one.name.length),
      info: one.says,
    })),
  };
}
