/** The few events that a reader would name in retelling a run, as data. Views put them into words. */
import type { Value } from './declarations.ts';
import type { NodeId } from './world.ts';

/** The category of each kind of key event. */
export const KEY_EVENT_CATEGORIES = {
  elected: 'leadership',
  deposed: 'leadership',
  /** A proposer has won phase 1, and asks for `value` to be accepted. */
  proposed: 'leadership',

  /** An entry is committed, whether or not any node knows. */
  committed: 'result',
  /** The same for a protocol that decides one value. */
  chosen: 'result',
  'committed locally': 'result',
  decided: 'result',
  learned: 'result',
  executed: 'result',
  /** A client has the reply to a request that the log already shows. */
  answered: 'result',
  /** A client's operation has ended, and nothing else shows it. */
  completed: 'result',
  recovered: 'result',
  'caught up': 'result',
  /** A view is installed. */
  installed: 'result',

  /** A node is asked to propose a value, which may never show anywhere else. */
  requested: 'progress',
  appended: 'progress',
  'pre-prepared': 'progress',
  prepared: 'progress',
  /** A decision that no property covers. */
  'decided while faulty': 'progress',
  trusted: 'progress',

  refused: 'setback',
  /** A would-be leader meets a node that has promised a higher epoch. */
  preempted: 'setback',
  /** A log fails the consistency check. */
  mismatched: 'setback',
  deleted: 'setback',
  'lost election': 'setback',
  aborted: 'setback',
  blocked: 'setback',
  suspected: 'setback',
  excluded: 'setback',
  'lost majority': 'setback',
} as const;

export type KeyEventKind = keyof typeof KEY_EVENT_CATEGORIES;

/** The kinds that can be about a value or the whole cluster. All others are about a node. */
export const WITHOUT_SUBJECT: readonly KeyEventKind[] = [
  'committed',
  'chosen',
  'committed locally',
  'executed',
  'installed',
  'pre-prepared',
  'prepared',
  'lost majority',
];

export interface KeyEvent {
  readonly kind: KeyEventKind;
  /** The node that it is about. Absent if it is about a value or the whole cluster. */
  readonly subject?: NodeId;
  readonly value?: Value;
  readonly epoch?: number;
  /** The position in the log, or the number of a client's request. */
  readonly position?: number;
  /** The node that did it to the subject, such as the one that refused. */
  readonly by?: NodeId;
  /** An identifier of the reason, such as `term` or `log`. */
  readonly because?: string;
  /** How many entries it covers, or how many nodes it took. */
  readonly count?: number;
  /** The number of nodes that `count` is out of. */
  readonly outOf?: number;
}
