/** The bounds of an exhaustive search, and the budget counters of each path. */

/** The search is complete within these bounds. A budget of Infinity is not counted. */
export interface Bounds {
  /** The maximum number of steps in a run. */
  readonly depth: number;
  /** The highest term, ballot or view. */
  readonly epoch: number;
  /** The maximum number of messages in flight. */
  readonly flights: number;
  readonly crashes: number;
  readonly duplicates: number;
  /**
   * Applies to synchronous rounds only. In an asynchronous network, an undelivered message is equivalent to a
   * lost one.
   */
  readonly losses: number;
  /** New client requests. */
  readonly requests: number;
  /** Administrative commands, such as membership changes. */
  readonly adminCommands: number;
  /** Byzantine actions: corrupting a node, changing strategy, tampering and forging. */
  readonly lies: number;
}

/** Default bounds, which expose most failures and finish within minutes. */
export const DEFAULT_BOUNDS: Bounds = {
  depth: 60,
  epoch: 3,
  flights: 12,
  crashes: 1,
  duplicates: 0,
  losses: 2,
  requests: 2,
  adminCommands: 0,
  lies: 3,
};

/** The bounds that are budgets. A path's counters are packed into one integer, `budgetsUsed`, in this order. */
export const BUDGETS = ['crashes', 'duplicates', 'losses', 'requests', 'adminCommands', 'lies'] as const;
export type BudgetName = (typeof BUDGETS)[number];

/** Bits per counter. */
const BITS = 4;

/** The largest finite budget. */
export const MOST_COUNTED = 2 ** BITS - 1;

const shiftOf: Readonly<Record<BudgetName, number>> = Object.fromEntries(
  BUDGETS.map((account, i) => [account, i * BITS]),
) as Record<BudgetName, number>;

/** Reads one counter. */
export const usedOf = (budgetsUsed: number, which: BudgetName): number =>
  (budgetsUsed >>> shiftOf[which]) & MOST_COUNTED;

/** Whether the budget allows one more. */
export const mayHaveMore = (budgetsUsed: number, which: BudgetName, bounds: Bounds): boolean =>
  bounds[which] === Infinity || usedOf(budgetsUsed, which) < Math.min(bounds[which], MOST_COUNTED);

/** Increments a counter, unless its budget is unlimited. */
export const withOneMore = (budgetsUsed: number, which: BudgetName, bounds: Bounds): number =>
  bounds[which] === Infinity ? budgetsUsed : budgetsUsed + (1 << shiftOf[which]);
