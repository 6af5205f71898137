/**
 * A turn is what one node does in one step. It depends only on the node, its input and the environment, so the
 * engine computes it once, and it is then referred to by id.
 */
import type { Action } from '../../../../engine/action.ts';
import { mutationError } from '../../../../engine/immutability.ts';
import { perform, type Performed } from '../../../../engine/perform.ts';
import type { Protocol } from '../../../../engine/protocol.ts';
import { fireQuorumRule } from '../../../../engine/rule-queries.ts';
import type { Fired } from '../../../../engine/event.ts';
import type { World } from '../../../../engine/world.ts';
import type { CoverageRecorder } from '../coverage.ts';
import type { StateSpace } from './state-space.ts';
import type { StepCodes } from './step-codes.ts';
import { Ints, Pairs } from './tables.ts';

/** The protocol without its `whenEnough` rules, which the search fires explicitly. */
const withoutQuorumRules = (protocol: Protocol): Protocol => ({
  ...protocol,
  kinds: Object.fromEntries(
    Object.entries(protocol.kinds).map(([name, kind]) => [
      name,
      {
        ...kind,
        rules: Object.fromEntries(
          Object.entries(kind.rules).filter(([, { stimulus }]) => stimulus.on !== 'enough'),
        ),
      },
    ]),
  ),
});

export class TurnCache {
  /** Maps environment, node and step code to the turn's id plus one; 0 if the turn threw an error. */
  private readonly index: Pairs[] = [];
  /** By turn: its step code, the acting node's index, the rules that fired, and the resulting node and environment. */
  readonly codes = new Ints();
  readonly slots = new Ints();
  readonly fired: (readonly Fired[])[] = [];
  readonly nodes = new Ints();
  readonly environments = new Ints();
  private readonly sendsAt = new Ints();
  private readonly sends = new Ints();

  private readonly space: StateSpace;
  private readonly steps: StepCodes;
  private readonly coverage: CoverageRecorder;
  /** The variant of the protocol that the engine runs. */
  private readonly protocol: Protocol;

  /** `coverage` sees every turn that the engine computes. */
  constructor(space: StateSpace, steps: StepCodes, coverage: CoverageRecorder) {
    this.space = space;
    this.steps = steps;
    this.coverage = coverage;
    this.protocol = space.batchesQuorums ? withoutQuorumRules(space.protocol) : space.protocol;
  }

  /**
   * The id of a node's turn for a step, computed on first use. Returns -1 if a rule throws, which can happen
   * when a switch is off.
   */
  turnOf(config: number, slot: number, code: number): number {
    const index = (this.index[this.space.environmentIdAt(config)] ??= new Pairs());
    const node = this.space.nodeIdAt(config, slot);
    const known = index.get(node, code);
    if (known >= 0) return known - 1;
    const turn = this.compute(config, slot, code);
    index.set(node, code, turn + 1);
    return turn;
  }

  private compute(config: number, slot: number, code: number): number {
    const { space, steps } = this;
    const node = space.nodeAt(config, slot);
    const base = space.environmentAt(config);
    const message = steps.messageOf(code);
    const { nodes } = space.worldOf(config, () => []);
    const quorumFiring = steps.quorumFiringOf(code);
    const world: World = { ...base, nodes, inFlight: message && !quorumFiring ? [message] : [] };
    const action = steps.actionOf(code);
    const at =
      this.protocol.inRounds && action.kind === 'fire'
        ? Math.max(base.now, node.timers[action.timer]!.dueAt)
        : base.now;
    let step: Performed;
    try {
      step = quorumFiring
        ? fireQuorumRule(this.protocol, world, node.id, quorumFiring)
        : perform(this.protocol, world, action, at);
    } catch (error) {
      this.coverage.recordError(error, base);
      return -1;
    }
    if (space.isMutated(space.nodeIdAt(config, slot), message))
      throw mutationError(`Rule ${step.fired.map(({ rule }) => rule).join(' or ') || 'guard'} of ${node.id}`);
    this.coverage.recordStep(world, action, step.world, step.fired);
    const next = step.world.nodes[slot]!;
    this.nodes.push(space.internNode(next, step.world));
    this.environments.push(space.internEnvironment(step.world));
    this.sendsAt.push(this.sends.length);
    for (const sent of step.world.inFlight) if (sent.lost === '') this.sends.push(space.internMessage(sent));
    if (space.batchesQuorums) for (const said of space.internStatements(next)) this.sends.push(said);
    this.codes.push(code);
    this.fired.push(step.fired);
    this.slots.push(slot);
    return this.slots.length - 1;
  }

  receivedIn(turn: number): readonly number[] {
    return this.steps.receivedAt(this.codes.data[turn]!);
  }

  actionIn(turn: number): Action {
    return this.steps.actionOf(this.codes.data[turn]!);
  }

  nodeAfter(turn: number): number {
    return this.nodes.data[turn]!;
  }

  epochAfter(turn: number): number {
    return this.space.epochOfNode(this.nodeAfter(turn));
  }

  /** Whether no rule fired. */
  isIgnored(turn: number): boolean {
    return this.fired[turn]!.length === 0;
  }

  /** A turn's messages are at [sendsFrom, sendsTo) in `sent`. */
  sendsFrom(turn: number): number {
    return this.sendsAt.data[turn]!;
  }

  sendsTo(turn: number): number {
    return turn + 1 < this.sendsAt.length ? this.sendsAt.data[turn + 1]! : this.sends.length;
  }

  get sent(): Int32Array {
    return this.sends.data;
  }

  get bytes(): number {
    const { codes, slots, nodes, environments, sendsAt, sends, index, fired } = this;
    const tables = [codes, slots, nodes, environments, sendsAt, sends, ...Object.values(index)];
    return tables.reduce((sum, { bytes }) => sum + bytes, fired.length * 200);
  }
}
