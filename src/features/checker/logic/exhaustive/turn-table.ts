/** Caches the turns that a node can take when given sets of messages are available to it. */
import type { Inboxes } from './inboxes.ts';
import type { StateSpace } from './state-space.ts';
import { DELIVER, RESTART, stepCode, type StepCodes } from './step-codes.ts';
import { Pairs } from './tables.ts';
import type { TurnCache } from './turn-cache.ts';

/**
 * A node's messages are spread by type over this many inboxes, called lanes. A rule reads one type, so lanes can be
 * looked up separately, and there are far fewer different lanes than combinations of them.
 */
export const LANES = 8;

/** In place of an inbox: asks for the turns that need no message. */
export const SPONTANEOUS = -1;

interface Turns {
  readonly all: readonly number[];
  /** The turns that send something and leave the node as it was. */
  readonly resends: readonly number[];
}

export class TurnTable {
  /** By environment, then by node and inbox, an index into `lists`. */
  private readonly index: Pairs[] = [];
  private readonly lists: Turns[] = [{ all: [], resends: [] }];
  /** By message number. */
  private readonly lanes: number[] = [];
  private readonly types: string[] = [];
  private readonly space: StateSpace;
  private readonly steps: StepCodes;
  private readonly turns: TurnCache;
  private readonly inboxes: Inboxes;

  constructor(space: StateSpace, steps: StepCodes, turns: TurnCache, inboxes: Inboxes) {
    this.space = space;
    this.steps = steps;
    this.turns = turns;
    this.inboxes = inboxes;
  }

  /** The lane of a message, counted across all nodes. */
  laneOf(message: number): number {
    const { lanes, types, space } = this;
    while (lanes.length <= message) {
      const { type } = space.messages.all[lanes.length]!.body;
      if (!types.includes(type)) types.push(type);
      lanes.push(space.addressees.data[lanes.length]! * LANES + (types.indexOf(type) % LANES));
    }
    return lanes[message]!;
  }

  turnsOf(config: number, slot: number, inbox: number): Turns {
    const { space, lists } = this;
    if (inbox === 0) return lists[0]!;
    const node = space.nodeIdAt(config, slot);
    const index = (this.index[space.environmentIdAt(config)] ??= new Pairs());
    let known = index.get(node, inbox);
    if (known < 0) {
      const turns = this.compute(config, slot, inbox);
      known = turns.all.length === 0 ? 0 : lists.push(turns) - 1;
      index.set(node, inbox, known);
    }
    return lists[known]!;
  }

  private compute(config: number, slot: number, inbox: number): Turns {
    const { space } = this;
    const node = space.nodeIdAt(config, slot);
    const all = this.codesOf(config, slot, inbox)
      .map((code) => this.turns.turnOf(config, slot, code))
      .filter((turn) => turn >= 0);
    return {
      all,
      resends: all.filter(
        (turn) =>
          this.turns.nodeAfter(turn) === node && this.turns.sendsTo(turn) > this.turns.sendsFrom(turn),
      ),
    };
  }

  private codesOf(config: number, slot: number, inbox: number): readonly number[] {
    const { space } = this;
    const { up, timers } = space.nodeAt(config, slot);
    if (inbox === SPONTANEOUS)
      return up
        ? Object.keys(timers).map((timer) => this.steps.fireCode(slot, timer))
        : [stepCode(RESTART, slot)];
    if (!up) return [];
    const messages = this.inboxes.messagesIn(inbox);
    return [
      ...messages
        .filter((message) => !space.isStatement(message))
        .map((message) => stepCode(DELIVER, message)),
      ...this.steps.quorumCodes(
        config,
        slot,
        messages.filter((message) => space.isStatement(message)),
      ),
    ];
  }

  get bytes(): number {
    return this.index.reduce((sum, { bytes }) => sum + bytes, this.lists.length * 300);
  }
}
