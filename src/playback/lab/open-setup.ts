/** Opens a scenario with the lab's own settings, which a link lists as options named `lab.…`. */
import { act, latest } from '../../simulator/drivers/run.ts';
import type { Protocol, Scenario } from '../../engine/protocol.ts';
import type { Options } from '../../engine/world.ts';
import { type OpenScenario, openScenario, readProtocolOptions } from '../player/scenario.ts';
import { stateModelOf } from '../../protocols/kit/states/model.ts';
import { decodeGrid } from './grid.ts';
import { networkActions } from './network-options.ts';
import { openRecordedRun, RECORDED_RUN } from './recorded-run.ts';
import { type StateOrigin, type ReachedState, reachState, verdictOf } from './reach-state.ts';

const LAB_OPTION = /^(lab\.(?:state|run|latency|loss|duplication|cut)):(.*)$/;

export interface OpenSetup extends OpenScenario {
  /** How the entered starting state arises, if there is one. */
  readonly origin?: StateOrigin | undefined;
}

/** Parses the options of a link. The lab's own stay text until the setup is opened. */
export function readSetup(protocol: Protocol, text: string): Options {
  // An address that was typed may have spaces around its commas and colons.
  const parts = text.split(',').map((part) => part.trim().replace(/\s*:\s*/, ':'));
  const own = parts.map((part) => LAB_OPTION.exec(part)).filter((match) => match !== null);
  return {
    ...readProtocolOptions(protocol, parts.filter((part) => !LAB_OPTION.test(part)).join(',')),
    ...Object.fromEntries(own.map(([, name, value]) => [name!, value!])),
  };
}

const withoutLabOptions = (options: Options): Options =>
  Object.fromEntries(Object.entries(options).filter(([name]) => !LAB_OPTION.test(`${name}:`)));

/** Plays the scenario's script or reaches the entered state. The network settings are not applied yet. */
export function openStart(
  protocol: Protocol,
  scenario: Scenario,
  seed: number,
  options: Options,
): Partial<ReachedState> {
  const choice = { seed, options: withoutLabOptions(options) };
  const state = options['lab.state'];
  const recorded = options[RECORDED_RUN];
  if (recorded !== undefined && state === undefined) {
    const run = openRecordedRun(protocol, String(recorded));
    // Lessons pause the timers, and without them nothing would react to a fault.
    if (latest(run).world.held && !scenario.held) act(run, { kind: 'hold', held: false });
    return { run };
  }
  if (state === undefined) return { run: openScenario(protocol, scenario, choice).run };
  const model = stateModelOf(protocol);
  if (!model) throw new Error(`a starting state cannot be entered for ${protocol.title}`);
  return reachState(protocol, model, scenario, choice, decodeGrid(model, String(state)));
}

/** Throws a user-facing error if the setup is invalid. */
export function openSetup(protocol: Protocol, scenario: Scenario, seed: number, options: Options): OpenSetup {
  const { run, origin } = openStart(protocol, scenario, seed, options);
  if (!run) throw new Error(`${verdictOf(origin!)} ${origin!.says}`.replace(/\.$/, ''));
  for (const action of networkActions(options, latest(run).world)) act(run, action);
  return { run, start: latest(run).index, origin };
}
