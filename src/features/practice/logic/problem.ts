/** A practice problem. In all of its text, backticks mark code. */
import type { Protocol } from '../../../engine/protocol.ts';
import type { OperationBar } from '../../../engine/view-model.ts';
import type { Lesson } from '../../../course/lesson/lesson.ts';
import type { Random } from './random.ts';

export interface PracticeProblem {
  readonly statement: string;
  readonly table: DataTable;
  /** The operations of the table, drawn as intervals. */
  readonly history?: readonly OperationBar[];
  readonly parts: readonly Part[];
  /** The run that the answers were read from, with an explanation at each stop. */
  readonly solution: Pick<Lesson, 'protocol' | 'cluster' | 'steps'>;
}

/** The first cell of each row is its heading. */
export interface DataTable {
  readonly caption: string;
  readonly columns: readonly string[];
  readonly rows: readonly (readonly string[])[];
  /** The cells from this column on are terms, and are colored as in the figures. */
  readonly termsFrom?: number;
}

/** One question about the problem. */
export interface Part {
  readonly prompt: string;
  /** One item, several in order, or several in any order. */
  readonly shape: 'one' | 'sequence' | 'set';
  /** The items that an answer is built from. Default: whole numbers. */
  readonly items?: readonly string[];
  /** The correct answer, or one of them if `accepts` is present. */
  readonly answer: readonly string[];
  /** Decides whether an answer is correct, where several are. */
  readonly accepts?: (answer: readonly string[]) => boolean;
  /** Names the first mistake in an incorrect answer. */
  readonly mistake: (answer: readonly string[]) => string;
  /** Follows the mistake. It names the rule without applying it. */
  readonly hint: string;
  readonly explanation: string;
}

/**
 * Draws a problem, or returns undefined if the draw is unsuitable. `isTricky` asks for one in which the most
 * common misconception gives the wrong answer.
 */
export type Generator = (
  protocol: Protocol,
  random: Random,
  isTricky: boolean,
) => PracticeProblem | undefined;
