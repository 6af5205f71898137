/** Runs a setup without any fault, so that no fault is blamed for what an option does. */
import type { Protocol } from '../../../engine/protocol.ts';
import type { Setup } from '../../../engine/world.ts';
import { latest, startRun } from '../../../simulator/drivers/run.ts';
import { forecastOf, probed, probesOf, RESTLESS } from './forecast.ts';

/** Whether it settles and serves a request, with some options at their defaults. */
function succeeds(protocol: Protocol, setup: Setup, reset: readonly string[]): boolean {
  const defaults = Object.fromEntries(reset.map((id) => [id, protocol.options[id]!.value]));
  const run = startRun(protocol, {
    ...setup,
    held: false,
    network: { ...setup.network, loss: 0 },
    options: { ...setup.options, ...defaults },
  });
  const forecast = forecastOf(run, 0);
  const { world } = latest(forecast.run);
  // Nodes may be waiting only because nobody has told them to begin.
  const [first] = world.nodes.some(({ sent }) => sent.some(Boolean)) ? [] : probesOf(forecast.run, world);
  const { isLive, events } = probed(forecast, first?.node) ?? forecast;
  // A watcher that suspects and trusts in turn is waiting at the end only by chance.
  return (
    (isLive || events.some(({ kind }) => kind === 'trusted')) &&
    [forecast.events, events].every((all) => all.filter(({ kind }) => kind === 'elected').length < RESTLESS)
  );
}

function search(protocol: Protocol, setup: Setup): readonly string[] {
  const changed = Object.entries(protocol.options).flatMap(([id, { value, counts }]) =>
    counts === undefined && setup.options[id] !== value ? id : [],
  );
  // One run may succeed by luck.
  const works = (reset: readonly string[]): boolean =>
    [0, 1, 2].every((offset) => succeeds(protocol, { ...setup, seed: setup.seed + offset }, reset));
  if (changed.length === 0 || succeeds(protocol, setup, []) || !works(changed)) return [];
  return changed.reduce((kept, id) => {
    const fewer = kept.filter((other) => other !== id);
    return fewer.length > 0 && works(fewer) ? fewer : kept;
  }, changed);
}

const known = new WeakMap<Setup, readonly string[]>();

/** The options that must have their defaults for the setup to make progress. There are none if it does so as it is. */
export function stallingOptions(protocol: Protocol, setup: Setup): readonly string[] {
  if (!known.has(setup)) known.set(setup, search(protocol, setup));
  return known.get(setup)!;
}
