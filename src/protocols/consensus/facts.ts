/** What the state of a process means. */
import type { Declarations } from '../../engine/declarations.ts';
import { decisionOf, type ProcessState } from './state.ts';

export const processFacts: Declarations<ProcessState> = {
  epoch: ({ began, round }) => (began ? round : 0),
  vote: ({ input }) => input,
  decision: decisionOf,
};
