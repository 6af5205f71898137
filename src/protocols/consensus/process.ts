/** The process node kind, combining the manual and FloodSet rules. */
import type { Kind } from '../../engine/rule.ts';
import { withText } from '../kit/rule-text.ts';
import { floodRules } from './flood.ts';
import { manualRules } from './manual.ts';
import { type ConsensusBody, type ProcessState, processWith } from './state.ts';
import { floodText } from './text/flood.ts';
import { manualText } from './text/manual.ts';
import { inputOf } from './values.ts';

/** Parses an initial state: `proposes 10`, `proposes nothing` or `proposes 10, decided 5`. */
function readGiven(text: string): { readonly state: ProcessState; readonly stopTimers: readonly string[] } {
  const found = /^proposes (\S{1,8}?)(?:, decided (\S{1,8}))?$/.exec(text.trim());
  if (!found) throw new Error(`"${text}" is not a process state: write, for example, proposes 10, decided 5`);
  const [, input = '', decided] = found;
  const fresh = processWith(input === 'nothing' ? null : input);
  return {
    state: { ...fresh, decisions: decided === undefined ? [] : [decided] },
    stopTimers: ['round'],
  };
}

export const process: Kind<ProcessState, ConsensusBody> = {
  letter: 'P',
  initial: (id, _, options) => processWith(inputOf(id, options)),
  durable: () => ['input', 'decisions', 'hasHalted', 'began'],
  timers: ({ roundTime }) => ({ round: Number(roundTime) }),
  rules: { ...withText(manualRules, manualText), ...withText(floodRules, floodText) },
  given: readGiven,
};
