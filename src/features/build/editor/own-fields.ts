/** Reads from a student's source which fields its state, timers and messages have, and what its variables refer to. */

/** Keeps the line numbers and offsets. */
export const withoutComments = (code: string): string =>
  code.replace(/\/\/.*|\/\*[^]*?\*\//g, (comment) => comment.replace(/./g, ' '));

/** The keys of the object literal that opens at an offset. */
function keysAt(code: string, offset: number): readonly string[] {
  let depth = 0;
  let outermost = '';
  for (let at = offset; at < code.length; at++) {
    const letter = code[at]!;
    if ('}])'.includes(letter) && --depth === 0) break;
    if (depth === 1) outermost += letter;
    if ('{[('.includes(letter)) depth++;
  }
  return outermost.split(',').flatMap((part) => /^\s*([A-Za-z_$][\w$]*)\s*(?::|$)/.exec(part)?.[1] ?? []);
}

/** The keys of the literals whose opening brace ends a match. */
const keysAfter = (code: string, pattern: RegExp): readonly string[] => [
  ...new Set(
    [...code.matchAll(pattern)].flatMap(({ index, 0: found }) => keysAt(code, index + found.length - 1)),
  ),
];

export const stateFields = (code: string): readonly string[] =>
  keysAfter(code, /\binitialState\b[^]{0,300}?(?:return|=>)\s*\(?\s*\{/g);

export const timerNames = (code: string): readonly string[] => keysAfter(code, /\btimers\b[^=\n]*=\s*\{/g);

/** The fields of one message type, or of all. */
export const messageFields = (code: string, type = '\\w+'): readonly string[] =>
  keysAfter(
    code,
    new RegExp(`\\{(?=\\s*(?:type:\\s*['"]${type}['"]${type === '\\w+' ? '|\\.\\.\\.' : ''}))`, 'g'),
  );

export function meaningOf(code: string, variable: string): 'state' | 'node' | 'message' | undefined {
  const name = variable.replaceAll('$', '\\$');
  const has = (pattern: string): boolean => new RegExp(pattern).test(code);
  if (variable === 'state' || has(`\\b${name}\\s*=\\s*\\w+\\.state\\b(?!\\.)`)) return 'state';
  if (variable === 'node' || has(`function\\s+on\\w+\\(\\s*${name}\\b`)) return 'node';
  return has(`function\\s+on\\w+\\([^,)]+,[^,)]+,\\s*${name}\\b`) ? 'message' : undefined;
}
