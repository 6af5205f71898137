/** Makes a what-if of a run, by applying seeded random faults to it. */
import { act, advance, latest, type Run } from '../../src/simulator/drivers/run.ts';
import { type Action, partitionLinks } from '../../src/engine/action.ts';
import { isActive } from '../../src/engine/node-faults.ts';
import type { Protocol } from '../../src/engine/protocol.ts';
import { roll } from '../../src/engine/random.ts';
import type { OutcomeQuery } from '../../src/playback/explanation/analysis/outcome.ts';
import { workloadOf } from '../../src/playback/lab/workload.ts';
import { openScenario } from '../../src/playback/player/scenario.ts';

export interface SampledWhatIf extends OutcomeQuery {
  /** Where it starts, and what was done. */
  readonly name: string;
}

/** Whole numbers below a bound. */
export function diceOf(seed: number, name: string): (bound: number) => number {
  const salt = Array.from(name, (letter) => letter.charCodeAt(0)).reduce((a, b) => a + b);
  let draws = 0;
  return (bound) => Math.floor(roll(seed, salt, 0, draws++) * bound);
}

interface FaultOptions extends Pick<OutcomeQuery, 'workload'> {
  /** Each fault drops a message, if one is in flight. */
  readonly dropsMessages?: boolean;
}

export function withFaults(
  run: Run,
  name: string,
  below: (bound: number) => number,
  { workload, dropsMessages }: FaultOptions = {},
): SampledWhatIf {
  const start = latest(run).index;
  const done: string[] = [];
  if (latest(run).world.held) act(run, { kind: 'hold', held: false });
  for (let left = 1 + below(3); left > 0; left--) {
    if (done.length > 0) advance(run, Infinity, below(30), workload);
    const { world } = latest(run);
    const droppable = dropsMessages ? world.inFlight.filter(({ from, to }) => from !== to) : [];
    if (droppable.length > 0) {
      const { id, body, from, to } = droppable[below(droppable.length)]!;
      act(run, { kind: 'drop', message: id });
      done.push(`drop ${body.type} ${from} → ${to}`);
      continue;
    }
    const nodes = world.nodes.filter(({ id }) => id !== run.protocol.viewModel.absentNode?.(world));
    const target = nodes[below(nodes.length)]!;
    const side = nodes
      .filter((one) => one === target || below(4) === 0)
      .slice(0, nodes.length - 1)
      .map(({ id }) => id);
    const rest = nodes.map(({ id }) => id).filter((id) => !side.includes(id));
    // The interface offers no pause in synchronous rounds.
    const kind = (['crash', 'crash', 'cut', 'pause'] as const)[below(run.protocol.inRounds ? 3 : 4)]!;
    const action: Action =
      kind === 'cut'
        ? { kind, links: partitionLinks([side, rest]) }
        : { kind: isActive(target) ? kind : target.up ? 'resume' : 'restart', node: target.id };
    act(run, action);
    done.push(`${action.kind} ${kind === 'cut' ? side.join(' ') : target.id}`);
  }
  return {
    name: `${name}: ${done.join(', ')}`,
    run,
    start,
    from: latest(run).index,
    cause: latest(run),
    workload,
  };
}

/** An even seed uses the default scenario. */
export function labWhatIf(
  protocol: Protocol,
  seed: number,
  dropsMessages = false,
  salt = protocol.id,
): SampledWhatIf {
  const below = diceOf(seed, salt);
  const scenario = protocol.scenarios[seed % 2 === 0 ? 0 : below(protocol.scenarios.length)]!;
  const { run } = openScenario(protocol, scenario);
  const workload = below(4) > 0 ? workloadOf(protocol) : undefined;
  advance(run, Infinity, below(1 + below(80)), workload);
  return withFaults(run, `${protocol.id}/${scenario.id} ${seed}`, below, { workload, dropsMessages });
}
