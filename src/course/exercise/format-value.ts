/** Shows a value of a student's program about as it would be written in code. */

const isCommand = (value: object): value is { readonly client: string; readonly seq: number } =>
  Object.keys(value).length === 2 &&
  'client' in value &&
  typeof value.client === 'string' &&
  'seq' in value &&
  typeof value.seq === 'number';

/** A client's command is shortened to the name that the figures use: `A1`. */
export function formatValue(value: unknown): string {
  if (typeof value !== 'object' || value === null) return value === '' ? "''" : String(value);
  if (Array.isArray(value) || value instanceof Set)
    return `[${[...(value as Iterable<unknown>)].map(formatValue).join(', ')}]`;
  if (isCommand(value)) return `${value.client}${value.seq}`;
  const entries: readonly [unknown, unknown][] = value instanceof Map ? [...value] : Object.entries(value);
  return `{${entries.map(([key, part]) => `${formatValue(key)}: ${formatValue(part)}`).join(', ')}}`;
}

/** Says that a field of the state has the wrong shape. */
export const mustBe = (name: string, expected: string, value: unknown): string =>
  `${name} must be ${expected}, but is ${typeof value === 'string' ? `'${value}'` : formatValue(value).slice(0, 80)}.`;
