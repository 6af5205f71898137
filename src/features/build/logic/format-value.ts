/** Shows a value of a student's program about as it would be written in code. */

const isCommand = (value: object): value is { readonly client: string; readonly seq: number } =>
  Object.keys(value).length === 2 &&
  'client' in value &&
  typeof value.client === 'string' &&
  'seq' in value &&
  typeof value.seq === 'number';

/** A longer list may be abridged to its first part and its last two. */
const MOST_PARTS = 12;

/** A client's command is shortened to the name that the figures use: `A1`. */
function formatted(value: unknown, isAbridged: boolean): string {
  if (typeof value !== 'object' || value === null) return value === '' ? "''" : String(value);
  const inner = (part: unknown): string => formatted(part, isAbridged);
  function listed<T>(parts: readonly T[], format: (part: T) => string): string {
    if (!isAbridged || parts.length <= MOST_PARTS) return parts.map(format).join(', ');
    return [format(parts[0]!), `… ${parts.length - 3} more …`, ...parts.slice(-2).map(format)].join(', ');
  }
  if (Array.isArray(value) || value instanceof Set)
    return `[${listed([...(value as Iterable<unknown>)], inner)}]`;
  if (isCommand(value)) return `${value.client}${value.seq}`;
  const entries: readonly [unknown, unknown][] = value instanceof Map ? [...value] : Object.entries(value);
  return `{${listed(entries, ([key, part]) => `${inner(key)}: ${inner(part)}`)}}`;
}

export const formatValue = (value: unknown): string => formatted(value, false);

/** Leaves out the middle of a long list, which would bury the fields after it. */
export const abridged = (value: unknown): string => formatted(value, true);

/** Says that a field of the state has the wrong shape. */
export const mustBe = (name: string, expected: string, value: unknown): string =>
  `${name} must be ${expected}, but is ${typeof value === 'string' ? `'${value}'` : formatValue(value).slice(0, 80)}.`;
