/** What a protocol provides so that users can enter a state in the lab and ask about it. */
import { loaded } from '../../../engine/on-demand.ts';
import type { Protocol, Scenario } from '../../../engine/protocol.ts';
import type { Options, World } from '../../../engine/world.ts';
import type { Script, Witness, WitnessRecorder } from './witness.ts';

/** A state as the user typed it: one row per node, one cell per column. */
export type Grid = readonly (readonly string[])[];

export interface Column {
  readonly label: string;
  /** What a blank cell means. */
  readonly blank: string;
  /** Whether the cell holds any number of words. */
  readonly isList?: true;
  /** Whether the form hides the column until it is used. */
  readonly isOptional?: true;
  /** What to store if the user types “none”, where that differs from a blank. */
  readonly none?: string;
  /** Says what is wrong with a cell, and how to fix it. `size` is the number of rows. */
  problem(text: string, row: readonly string[], size: number): string | undefined;
}

/** An invariant of the protocol that a state violates. */
export interface Impossible {
  readonly kind: 'impossible';
  readonly invariant: string;
  readonly says: string;
  /** The rows that show the violation. */
  readonly rows: readonly number[];
}

/** The search ended without a run. `says` states its bounds. */
export interface NotFound {
  readonly kind: 'not found';
  readonly says: string;
}

/** A plan for reaching a state. It proves nothing until the engine has executed it. */
export interface Planned {
  readonly kind: 'planned';
  readonly script: Script;
}

export interface StateAnswer {
  /** What the answer is about: a node, some entries or a value. */
  readonly subject: string;
  readonly verdict: string;
  readonly says: string;
  /** The run that shows a possibility. */
  readonly witness?: Witness;
  /** The invariant or rule that excludes it. An answer with neither states its bounds in `says`. */
  readonly invariant?: string;
  /** For something that is stored but not yet safe, and that no run loses in this state: where it stands. */
  readonly unsafe?: string;
}

export interface StateQuestion {
  readonly asks: string;
  readonly answers: readonly StateAnswer[];
}

/** A state to ask about. All rules are on and no node is Byzantine. Crashed nodes stay down, and cut links stay cut. */
export interface Situation {
  readonly protocol: Protocol;
  readonly world: World;
  /** Undefined if the state was set directly, so that it has no history. */
  readonly history: unknown;
  /** Records a run from the state on screen, through `world`, to the end of the script. */
  readonly witnessFor: (script: Script) => Witness | undefined;
}

export interface StateModel {
  /** The kind of node that a row describes. */
  readonly kind: string;
  readonly columns: readonly Column[];
  readonly help: string;
  /** How pasted text is read: as logs of terms, logs of views, or acceptors' ballots. The columns must match. */
  readonly notation?: 'terms' | 'views' | 'ballots';
  /** Text in the paste format. */
  readonly example: string;
  /** The clusters in which to try a plan, in order. */
  clusters(rows: number, nodes: Scenario['nodes']): readonly Scenario['nodes'][];
  /** Why states cannot be entered with these options, if so. */
  unsupported(options: Options): string | undefined;
  gridOf(world: World): Grid;
  /** What the verdict is about. By default, a state. */
  subjectOf?(grid: Grid): 'state' | 'history';
  /** `violation` and `plan` expect a grid whose cells have no problems, and `plan` one without a violation. */
  violation(grid: Grid, options: Options): Impossible | undefined;
  plan(grid: Grid, options: Options): Planned | NotFound;
  /** Names the optional cells that a run ending in `world` did not reproduce. */
  unmet?(grid: Grid, world: World): readonly string[];
  /** Says what the verdict assumes, and how the figure shows the grid if that is not as it was typed. */
  remark?(grid: Grid): string | undefined;
  /** Sets the state without a run, if the protocol can. */
  force?(grid: Grid): Script;
  /** Completes the restart of nodes that have lost their state, as far as the others can help. */
  recover?(recorder: WitnessRecorder): void;
  /** The questions with their answers, or the reason why there are none. */
  questions(situation: Situation): readonly StateQuestion[] | string;
}

export const stateModelOf = ({ stateModel }: Protocol): StateModel | undefined =>
  loaded(stateModel) as StateModel | undefined;

export const impossible = (invariant: string, rows: readonly number[], says: string): Impossible => ({
  kind: 'impossible',
  invariant,
  rows,
  says,
});

export const majorityOf = (size: number): number => Math.floor(size / 2) + 1;

/** The positions of the items that pass the test. */
export const rowsWhere = <T>(items: readonly T[], test: (item: T, row: number) => boolean): number[] =>
  items.flatMap((item, row) => (test(item, row) ? [row] : []));

/** Checks an optional whole number. */
export const numberProblem = (text: string, most: number): string | undefined =>
  text === '' || (/^\d+$/.test(text) && Number(text) <= most)
    ? undefined
    : `Enter a whole number from 0 to ${most}, or leave this blank.`;

export const STATUS = 'Status';
export const CRASHED = 'crashed';

/** A node's role, or that it has crashed. */
export const statusColumn = (roles: readonly string[] = []): Column => ({
  label: STATUS,
  blank: 'up',
  isOptional: true,
  problem: (text) =>
    ['', CRASHED, ...roles].includes(text)
      ? undefined
      : `Enter ${[...roles, CRASHED].join(', ')}, or leave this blank.`,
});

/** A command or value. It cannot contain the separators of a link. */
export const WORD = /^[\p{L}\p{N}=←+.-]{1,12}$/u;
