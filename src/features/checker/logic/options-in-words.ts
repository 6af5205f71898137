/** Says which options a search ran with, by the labels that the setup shows. */
import type { Protocol } from '../../../engine/protocol.ts';
import type { Options } from '../../../engine/world.ts';

/** The values that each option took. */
export type OptionValues = Readonly<Record<string, readonly string[]>>;

export const optionValuesOf = (options: Options): OptionValues =>
  Object.fromEntries(Object.entries(options).map(([name, value]) => [name, [String(value)]]));

/** The settings that stand for all that `values` allows: its first values, and those with one option changed. */
function variantsOf(specs: Protocol['options'], values: OptionValues): readonly Options[] {
  const taken = Object.entries(specs).map(([name, { value: usual }]) => {
    const read = (text: string): Options[string] =>
      typeof usual === 'number' ? Number(text) : typeof usual === 'boolean' ? text === 'true' : text;
    return [name, values[name]?.map(read) ?? [usual]] as const;
  });
  const first = Object.fromEntries(taken.map(([name, all]) => [name, all[0]!]));
  return taken.flatMap(([name, all]) => all.map((value) => ({ ...first, [name]: value })));
}

/**
 * For example `On: Pre-vote. Off: No-op, Check quorum. Batch size: 8.` An option that is off is always named, because
 * it may be the very remedy for a failure. Numbers, choices and options that no search tries are named unless they have their default.
 */
export function optionsInWords({ options }: Protocol, values: OptionValues): string {
  const groups = { On: [] as string[], Off: [] as string[], Varied: [] as string[] };
  const changed: string[] = [];
  for (const [name, { label, value: usual, counts, isImplied, tries }] of Object.entries(options)) {
    if (counts !== undefined) continue;
    const [value = String(usual), ...others] = isImplied
      ? new Set(variantsOf(options, values).map((one) => String(one[name] === true || isImplied(one))))
      : (values[name] ?? []);
    if (others.length > 0) groups.Varied.push(label);
    else if (tries?.length === 0 && value === String(usual)) continue;
    else if (typeof usual === 'boolean') groups[value === 'true' ? 'On' : 'Off'].push(label);
    else if (value !== String(usual)) changed.push(`${label}: ${value}.`);
  }
  return [
    ...Object.entries(groups).flatMap(([title, labels]) =>
      labels.length > 0 ? `${title}: ${labels.join(', ')}.` : [],
    ),
    ...changed,
  ].join(' ');
}
