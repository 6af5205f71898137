/** Text helpers shared by all layers. */

/** `S1`, `S1 and S2`, `S1, S2 and S3`. */
export function listInWords(items: readonly string[]): string {
  return items.length < 2 ? items.join('') : `${items.slice(0, -1).join(', ')} and ${items.at(-1)}`;
}

/** The message of a caught value. */
export function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}

/** A count with its noun: `1 vote`, `2 entries`, `1,024 states`. Pass `many` for an irregular plural. */
export function plural(count: number, one: string, many = `${one.replace(/([^aeiou])y$/, '$1ie')}s`): string {
  return `${count < 1000 ? count : count.toLocaleString('en')} ${count === 1 ? one : many}`;
}

/** `S1 is`, `S1 and S2 are`. */
export const withVerb = (ids: readonly string[], one: string, many: string): string =>
  `${listInWords(ids)} ${ids.length === 1 ? one : many}`;

export const pluralOf = (noun: string): string => (noun.endsWith('s') ? `${noun}es` : `${noun}s`);

export const withArticle = (words: string): string => `${/^[aeiou]/i.test(words) ? 'an' : 'a'} ${words}`;

export const capitalized = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

export const formatPercent = (part: number): string => `${Math.round(part * 1000) / 10} %`;
