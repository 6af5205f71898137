/** A step is stored as one integer: its kind in the upper bits, and its operand in the lower bits. */
import type { Action } from '../../../../engine/action.ts';
import { fingerprintOf, fold } from '../../../../engine/fingerprint.ts';
import { type QuorumFiring, quorumFiringsOf } from '../../../../engine/rule-queries.ts';
import { indexOf, type Message } from '../../../../engine/world.ts';
import { Interner } from './interner.ts';
import type { StateSpace } from './state-space.ts';

export const DELIVER = 0;
export const DUPLICATE = 1;
export const FIRE = 2;
export const CRASH = 3;
export const RESTART = 4;
export const COMMAND = 5;
/** Any step that is not one node's turn, such as corruption or tampering. */
export const OTHER = 6;
/** A node acts on a quorum of signed statements. */
const QUORUM = 7;

const SHIFT = 27;
const REST = 2 ** SHIFT - 1;
export const stepCode = (kind: number, operand: number): number => kind * 2 ** SHIFT + operand;
export const stepKindOf = (code: number): number => code >>> SHIFT;
const operandOf = (code: number): number => code & REST;

/** The number of timer names that a step code can distinguish. */
const TIMERS = 64;

/** A rule with its proof, and the ids of the messages that make up the proof. */
interface QuorumStep {
  readonly quorumFiring: QuorumFiring;
  readonly messages: readonly number[];
}

/** Encodes and decodes the steps whose operand is an index into a table. */
export class StepCodes {
  private readonly actions = new Interner<Action>();
  private readonly quorumSteps = new Interner<QuorumStep>();
  private readonly timers: string[] = [];
  private readonly space: StateSpace;

  constructor(space: StateSpace) {
    this.space = space;
  }

  fireCode(slot: number, timer: string): number {
    const known = this.timers.indexOf(timer);
    return stepCode(FIRE, slot * TIMERS + (known >= 0 ? known : this.timers.push(timer) - 1));
  }

  /** The code of an action that is not simply a message or a timer. */
  actionCode(kind: typeof COMMAND | typeof OTHER, action: Action): number {
    return stepCode(kind, this.actions.intern(fingerprintOf(action), action));
  }

  /** The steps in operand a node acts on a quorum among these signed messages. */
  quorumCodes(config: number, slot: number, statements: readonly number[]): readonly number[] {
    const numbers = new Map(statements.map((number) => [this.space.statements[number]!, number]));
    // The order in operand the engine stores them.
    const heard = [...numbers.keys()].sort((a, b) => fingerprintOf(a) - fingerprintOf(b));
    const world = this.space.worldOf(config, () => []);
    return quorumFiringsOf(this.space.protocol, world, this.space.nodeAt(config, slot).id, heard).map(
      (quorumFiring) => {
        const messages = quorumFiring.proof.map((said) => numbers.get(said)!);
        const print = messages.reduce(fold, fingerprintOf(quorumFiring.named.id));
        return stepCode(QUORUM, this.quorumSteps.intern(print, { quorumFiring, messages }));
      },
    );
  }

  /** Decodes a step. Messages are referred to by their interned ids. */
  actionOf(code: number): Action {
    const operand = operandOf(code);
    switch (stepKindOf(code)) {
      case DELIVER:
        return { kind: 'deliver', message: operand };
      case DUPLICATE:
        return { kind: 'duplicate', message: operand };
      case FIRE:
        return {
          kind: 'fire',
          node: this.space.startWorld.nodes[Math.floor(operand / TIMERS)]!.id,
          timer: this.timers[operand % TIMERS]!,
        };
      case CRASH:
        return { kind: 'crash', node: this.space.startWorld.nodes[operand]!.id };
      case RESTART:
        return { kind: 'restart', node: this.space.startWorld.nodes[operand]!.id };
      case QUORUM:
        return { kind: 'deliver', message: this.quorumSteps.all[operand]!.messages.at(-1)! };
      default:
        return this.actions.all[operand]!;
    }
  }

  /** The ids of the messages that a step receives. */
  receivedAt(code: number): readonly number[] {
    if (stepKindOf(code) === DELIVER) return [operandOf(code)];
    return stepKindOf(code) === QUORUM ? this.quorumSteps.all[operandOf(code)]!.messages : [];
  }

  /** The message that a step delivers, if any. */
  messageOf(code: number): Message | undefined {
    const last = this.receivedAt(code).at(-1);
    return last === undefined ? undefined : this.space.messages.all[last];
  }

  /** The rule and proof of a step in operand a node acts on a quorum. */
  quorumFiringOf(code: number): QuorumFiring | undefined {
    return stepKindOf(code) === QUORUM ? this.quorumSteps.all[operandOf(code)]!.quorumFiring : undefined;
  }

  /** The index of the node that receives a command. */
  slotOf(code: number): number {
    const action = this.actions.all[operandOf(code)]!;
    return action.kind === 'command' ? indexOf(this.space.startWorld.setup.cluster, action.node) : -1;
  }

  get bytes(): number {
    return this.quorumSteps.all.length * 300;
  }
}
