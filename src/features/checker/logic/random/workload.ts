/** Chooses the requests and administrative commands that a group gets during a phase of a random run. */
import type { Action } from '../../../../engine/action.ts';
import { type NodeId, nodeOf, type World } from '../../../../engine/world.ts';
import { leadersByEpoch } from './phase-groups.ts';
import type { PhaseRates } from './phase-rates.ts';
import type { Rng } from '../rng.ts';
import type { Trial } from './trial.ts';

/** Protocols derive their workload from the clock; sampling it from this range varies keys, values and operations. */
const WORKLOAD_TIMES = 2_000;
const CONTENDED_TIMES = 14;
const WORKLOAD_SAMPLES = 4;

/** Nodes refuse most administrative commands, so several are tried. */
const ADMIN_ATTEMPTS = 4;

export class PhaseWorkload {
  private readonly trial: Trial;
  private readonly rng: Rng;
  private readonly rates: PhaseRates;
  private readonly group: readonly NodeId[];

  constructor(trial: Trial, group: readonly NodeId[], rates: PhaseRates, rng: Rng) {
    this.trial = trial;
    this.rng = rng;
    this.rates = rates;
    this.group = group;
  }

  /** Submits an administrative command or a request; false if the group can take none. */
  command(): boolean {
    const { protocol } = this.trial;
    if (protocol.adminCommands && this.rng.chance(this.rates.admin))
      for (let i = 0; i < ADMIN_ATTEMPTS; i++)
        if (this.submit((world) => protocol.adminCommands!(world), undefined, WORKLOAD_TIMES)) return true;
    return this.submit((world) => protocol.requests(world));
  }

  /** Submits an administrative command to this node, if it acts on one. */
  administer(node: NodeId): void {
    const { protocol } = this.trial;
    if (!protocol.adminCommands) return;
    const offered = (world: World): readonly Action[] =>
      protocol.adminCommands!(world).filter((one) => 'node' in one && one.node === node);
    for (let i = 0; i < ADMIN_ATTEMPTS; i++) if (this.submit(offered, undefined, WORKLOAD_TIMES)) return;
  }

  /** Submits one of the offered commands to a member, or through a client to `server`; false if there is none. */
  submit(
    offered: (world: World) => readonly Action[],
    server?: NodeId,
    times = this.rng.chance(this.rates.keyContention) ? CONTENDED_TIMES : WORKLOAD_TIMES,
  ): boolean {
    const { trial, rng, group } = this;
    const { world, protocol } = trial;
    const commands = Array.from({ length: WORKLOAD_SAMPLES }, () =>
      offered({ ...world, now: rng.below(times) }),
    )
      .flat()
      .filter((one) => one.kind === 'command')
      .filter(({ node }) => group.includes(node));
    // Without keys, values and node names, what is left of a command is its operation.
    const action = rng.pickBy(commands, ({ command }) => command.replace(/[A-Z\d ]/g, ''));
    if (!action) return false;
    const node = nodeOf(world, action.node);
    if (node.kind !== 'client') return trial.attempt(action);
    if (protocol.waiting?.(world).includes(node.id)) {
      // A second request would only wait in the client's queue, so it retries the first.
      const timer = rng.pick(Object.keys(node.timers));
      trial.take(timer === undefined ? action : { kind: 'fire', node: node.id, timer });
    } else {
      const to =
        server ??
        (rng.chance(0.5)
          ? rng.pick(leadersByEpoch(protocol, world).filter((id) => group.includes(id)))
          : undefined);
      trial.take(to === undefined ? action : { ...action, to });
    }
    return true;
  }
}
