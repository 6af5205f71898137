/** Fills in the lab's Setup form at random. */
import { optionFieldsOf, sizeChoicesOf, startOptionsOf } from '../../src/features/lab-setup/draft.ts';
import type { OptionSpec, Protocol, Scenario } from '../../src/engine/protocol.ts';
import type { Options } from '../../src/engine/world.ts';
import { openSetup } from '../../src/playback/lab/open-setup.ts';
import { boundsOf, writeProtocolOptions } from '../../src/playback/player/scenario.ts';
import type { Run } from '../../src/simulator/drivers/run.ts';
import { type Dice, pick } from './dice.ts';

/** The values to test. For numbers, these are the bounds and `tries`. */
export function optionValuesOf(protocol: Protocol, spec: OptionSpec): readonly Options[string][] {
  const { value, oneOf, tries = [] } = spec;
  if (typeof value === 'boolean') return [value, !value];
  return oneOf ?? [...new Set([value, ...boundsOf(protocol, spec), ...tries])];
}

/** The fields that can be changed in this scenario, each with its values. Sizes are named by the kind of node. */
export const setupChoicesOf = (
  protocol: Protocol,
  scenario: Scenario,
): readonly (readonly [name: string, values: readonly Options[string][]])[] => [
  ...sizeChoicesOf(protocol, scenario.nodes),
  ...Object.keys(optionFieldsOf(protocol, scenario, {}))
    .filter((name) => !scenario.settled?.includes(name))
    .map((name) => [name, optionValuesOf(protocol, protocol.options[name]!)] as const),
];

export interface NamedSetup {
  readonly run: Run;
  /** The lab's address after `#/lab/`. */
  readonly name: string;
}

/** Submits the form with these fields changed. */
export function submitSetup(
  protocol: Protocol,
  scenario: Scenario,
  changes: Options,
  seed?: number,
): NamedSetup {
  const sizes = Object.entries(changes).filter(([name]) => name in protocol.kinds);
  const options = startOptionsOf(protocol, {
    nodes: { ...scenario.nodes, ...Object.fromEntries(sizes.map(([kind, count]) => [kind, Number(count)])) },
    options: optionFieldsOf(protocol, scenario, changes),
    rows: [],
  })!;
  const written = writeProtocolOptions(protocol, scenario, options);
  const query = [seed !== undefined && `seed=${seed}`, written && `o=${written}`].filter(Boolean).join('&');
  return {
    run: openSetup(protocol, scenario, seed ?? scenario.seed ?? 1, options).run,
    name: `${protocol.id}/${scenario.id}${query && `?${query}`}`,
  };
}

/** Changes the seed, about half of the sizes and a few options. */
export function randomSetup(protocol: Protocol, scenario: Scenario, below: Dice): NamedSetup {
  const choices = setupChoicesOf(protocol, scenario);
  const changes = choices
    .filter(([name]) => (name in protocol.kinds ? below(2) === 0 : below(choices.length) < 3))
    .map(([name, values]) => [name, pick(values, below)] as const);
  return submitSetup(protocol, scenario, Object.fromEntries(changes), 1 + below(9999));
}
