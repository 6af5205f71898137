/** The limits on a student's code. docs/reference/exercises.md states them. */
export const LIMITS = {
  /** The length of the file, in characters. */
  source: 100_000,
  /** The interpreter's whole heap, in bytes. */
  memory: 32 << 20,
  stack: 96 << 10,
  /** One handler gets this many times 10,000 steps. A loop iteration or a call is one or two steps. */
  checkpoints: 100,
  /** Built-in functions can be slow without counting as steps. This bounds one handler, in ms. */
  time: 2_000,
  /** A node's state and messages after one handler, in characters of JSON. */
  result: 200_000,
  /** What one handler logs: lines, and characters in each. */
  outputLines: 20,
  outputWidth: 500,
} as const;
