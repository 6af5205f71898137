/** One move of each kind, with which a task's screen asks what the task allows. */
import type { Action } from '../../../engine/action.ts';

const node = '';

export const LINK_MOVES: readonly Action[] = [{ kind: 'heal' }, { kind: 'slow', links: [], by: 0 }];

/** The moves that only a node's menu offers, and not the list of moves. */
export const MENU_MOVES: readonly Extract<
  Action,
  { kind: 'turn' | 'forge' | 'clock' | 'disk' | 'switch' }
>[] = [
  { kind: 'turn', node, way: '' },
  { kind: 'forge', node, to: node, text: '' },
  { kind: 'clock', node, rate: 1 },
  { kind: 'disk', node, syncs: false },
  { kind: 'switch', rule: '', on: false, node },
];
