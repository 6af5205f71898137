/** The state and messages of a consensus process. */
import type { NodeId, Options } from '../../engine/world.ts';

/** Something that may be proposed and decided: a number or a short word. */
export type Value = string;

/** A message buffered until the end of the round in which it was sent. */
export interface Buffered {
  readonly from: NodeId;
  readonly round: number;
  readonly values: readonly Value[];
}

/** The values received from one sender. */
export interface Heard {
  readonly from: NodeId;
  readonly values: readonly Value[];
}

export interface ProcessState {
  /** Durable: its proposal, set once; null until then. */
  readonly input: Value | null;
  /** Durable: its decisions, in order. More than one is a safety violation. */
  readonly decisions: readonly Value[];
  /** Durable: it has halted, with or without a decision. */
  readonly hasHalted: boolean;
  /** Received values by sender, in order of first arrival. */
  readonly heard: readonly Heard[];
  /** Durable: it has started FloodSet. */
  readonly began: boolean;
  /** FloodSet: it has restarted and takes no further part, because it may have missed rounds. */
  readonly hasMissedRounds: boolean;
  /** FloodSet: the current round; 0 before the first. */
  readonly round: number;
  /** FloodSet: all known values, ascending (W in Lynch). */
  readonly known: readonly Value[];
  /** FloodSet: known values that it has not relayed yet. */
  readonly unrelayed: readonly Value[];
  /** FloodSet: messages of unfinished rounds. */
  readonly buffered: readonly Buffered[];
}

/** Manual mode: the sender's input. */
export interface ValueMessage {
  readonly type: 'Value';
  readonly value: Value;
}

/** FloodSet: the values learned in the previous round, or the input in round 1. */
export interface ValuesMessage {
  readonly type: 'Values';
  readonly round: number;
  readonly values: readonly Value[];
}

export type ConsensusBody = ValueMessage | ValuesMessage;

/** The initial state for an input. */
export const processWith = (input: Value | null): ProcessState => {
  const own = input === null ? [] : [input];
  return {
    input,
    decisions: [],
    hasHalted: false,
    heard: [],
    began: false,
    hasMissedRounds: false,
    round: 0,
    known: own,
    unrelayed: own,
    buffered: [],
  };
};

/** Whether the run starts with FloodSet instead of manual mode. */
export const isFlood = (options: Options): boolean => options.rule === 'flood';

/** The latest decision, if any. */
export const decisionOf = ({ decisions }: Pick<ProcessState, 'decisions'>): Value | undefined =>
  decisions.at(-1);
