/** What the states and events of the Shuttle's computers mean. */
import type { Declarations } from '../../engine/declarations.ts';
import { fromNotes } from '../kit/key-events.ts';
import type { MdmState, ComputerState } from './state.ts';

export const boxFacts: Declarations<MdmState> = { epoch: ({ next }) => next };

export const computerFacts: Declarations<ComputerState> = { vote: ({ state }) => state };

export const keyEvent = fromNotes(({ what, about, because }) => {
  if (what === 'voted out') return { kind: 'excluded', subject: about! };
  return what === 'no majority' ? { kind: 'lost majority', value: because } : undefined;
});
