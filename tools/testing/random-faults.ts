/** Makes a what-if of a run, by applying seeded random actions from the menus. */
import { act, advance, forkRun, latest, type Run, type Workload } from '../../src/simulator/drivers/run.ts';
import type { Protocol } from '../../src/engine/protocol.ts';
import type { OutcomeQuery } from '../../src/playback/explanation/analysis/futures.ts';
import { workloadOf } from '../../src/playback/lab/workload.ts';
import { type Dice, diceOf, pick } from './dice.ts';
import { type Offer, offersIn } from './menu-offers.ts';
import { randomSetup, submitSetup } from './random-setup.ts';

export interface SampledWhatIf extends OutcomeQuery {
  /** Where it starts, and what was done. */
  readonly name: string;
}

/** Readers try these most often. Any other family of actions has the weight 1. */
const WEIGHTS: Readonly<Record<string, number>> = {
  crash: 6,
  restart: 5,
  resume: 4,
  heal: 4,
  drop: 3,
  'cut link': 3,
  partition: 2,
  pause: 2,
  turn: 2,
};

/** Chooses the family first, so that a hundred links do not crowd out five disks. */
export function randomOffer(offers: readonly Offer[], below: Dice): Offer {
  const families = [...new Set(offers.map(({ family }) => family))];
  const chosen = pick(
    families.flatMap((family) => Array<string>(WEIGHTS[family] ?? 1).fill(family)),
    below,
  );
  return pick(
    offers.filter(({ family }) => family === chosen),
    below,
  );
}

/** Plays fewer than `most` events. A short run is usually left unfinished, so that the next action still matters. */
export function advanceSome(run: Run, most: number, below: Dice, workload?: Workload): void {
  const left = advance(forkRun(run, latest(run).index, 0), Infinity, below(most), workload);
  advance(run, Infinity, below(1 + left), workload);
}

/** One to three actions, with some events between them. The first releases the timers, as it does in a lesson. */
export function withFaults(run: Run, name: string, below: Dice, workload?: Workload): SampledWhatIf {
  const start = latest(run).index;
  const done: string[] = [];
  let cause = latest(run);
  for (let left = 1 + below(3); left > 0; left--) {
    if (done.length > 0) advanceSome(run, 120, below, workload);
    const { action, text } = randomOffer(offersIn(run, below), below);
    cause = act(run, action);
    done.push(text);
    if (cause.world.held) act(run, { kind: 'hold', held: false });
  }
  return { name: `${name}: ${done.join(', ')}`, run, start, from: latest(run).index, cause, workload };
}

/** An even seed uses the default scenario, and every other pair of seeds changes its setup. */
export function labWhatIf(protocol: Protocol, seed: number): SampledWhatIf {
  const below = diceOf(seed, protocol.id);
  const scenario = seed % 2 === 0 ? protocol.scenarios[0]! : pick(protocol.scenarios, below);
  const { run, name } =
    seed % 4 < 2 ? submitSetup(protocol, scenario, {}) : randomSetup(protocol, scenario, below);
  const workload = below(4) > 0 ? workloadOf(protocol) : undefined;
  advanceSome(run, 80, below, workload);
  return withFaults(run, `${name} ${seed}`, below, workload);
}
