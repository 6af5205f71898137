/** View model of the valency panel. */

/** The decisions that are still reachable, and how the next delivery affects them. */
export interface Valency {
  /**
   * Each initial configuration: the inputs, the reachable decisions, and the probability of staying bivalent
   * after a round.
   */
  readonly initialStates: readonly {
    readonly inputs: readonly string[];
    readonly reachable: readonly string[];
    readonly bivalentChance: number;
  }[];
  /** Each node's value at the start of the current round; empty if no initial configuration stands for that. */
  readonly values: readonly string[];
  /** The reachable decisions, or those that have been made. */
  readonly reachable: readonly string[];
  /** `reachable` is empty because it was not determined. */
  readonly isUnknown?: boolean;
  /** Some links are cut, and `reachable` assumes that they stay so. */
  readonly isPartitioned?: boolean;
  /** From 1; 0 if it is not known. */
  readonly round: number;
  readonly isDecided: boolean;
  /** Whether the protocol flips coins. `coin` is the rule switch that controls this. */
  readonly hasCoin: boolean;
  readonly coin: string;
  /** The awaited messages, each with the decisions reachable if it is delivered next. */
  readonly choices: readonly {
    readonly message: number;
    readonly reachable: readonly string[];
    /** What its receiver would do, such as `propose 1`. A task shows this, and leaves the valency to the reader. */
    readonly effect?: string | undefined;
  }[];
  /** Messages that are no longer awaited. */
  readonly late: readonly number[];
}
