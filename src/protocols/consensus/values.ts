/** The ordering, colors and initial assignment of values. */
import type { Tone, ValueDisplay } from '../../engine/view-model.ts';
import type { NodeId, Options, World } from '../../engine/world.ts';
import type { ProcessState, Value } from './state.ts';

const isNumber = (value: Value): boolean => /^-?\d+$/.test(value);

/** Sorts numbers numerically, then words alphabetically. */
export function compareValues(a: Value, b: Value): number {
  if (isNumber(a) && isNumber(b)) return Number(a) - Number(b);
  if (isNumber(a) !== isNumber(b)) return isNumber(a) ? -1 : 1;
  return a < b ? -1 : a > b ? 1 : 0;
}

/** The sorted union. */
export const union = (a: readonly Value[], b: readonly Value[]): readonly Value[] =>
  [...new Set([...a, ...b])].sort(compareValues);

export const without = (a: readonly Value[], b: readonly Value[]): readonly Value[] =>
  a.filter((value) => !b.includes(value));

/** Some values as one text: `0, 5, 10`. */
export const valuesInWords = (values: readonly Value[]): string =>
  values.length === 0 ? 'nothing' : values.join(', ');

/** A process's input, assigned round-robin from the `inputs` option; null for `?`. */
export function inputOf(id: NodeId, options: Options): Value | null {
  const board = String(options.inputs).split(/\s+/);
  const word = board[(Number(id.replace(/\D/g, '')) - 1) % board.length] ?? '?';
  return word.startsWith('?') ? null : word;
}

/** Message tones and card hues, assigned to distinct inputs in node order. */
const TONES: readonly Tone[] = ['accent', 'gold', 'violet'];
const HUES = [1, 3, 2, 4, 5, 6, 7] as const;
const LAST_HUE = 8;

/** The index among the distinct inputs; -1 if the value was never proposed. */
function inputIndex(value: Value, world: World): number {
  // The initial inputs come first, so that colors stay the same when a process loses its input or proposes late.
  const inputs = [
    ...world.nodes.map(({ id }) => inputOf(id, world.setup.options)),
    ...world.nodes.map(({ state }) => (state as ProcessState).input),
  ];
  return [...new Set(inputs.filter((input) => input !== null))].indexOf(value);
}

/** A value with its tone. One that was never proposed gets the error tone. */
export function valueDisplay(value: Value, world: World): ValueDisplay {
  const place = inputIndex(value, world);
  return { text: value, tone: place < 0 ? 'bad' : (TONES[place] ?? 'plain') };
}

export const hueOfValue = (value: Value, world: World): number => HUES[inputIndex(value, world)] ?? LAST_HUE;
