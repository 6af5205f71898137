/** The computers and the MDM: their initial state, timers and rules. */
import type { Kind } from '../../engine/rule.ts';
import { withText } from '../kit/rule-text.ts';
import { computerRules } from './computer.ts';
import { mdmRules } from './mdm.ts';
import { type MdmState, type ComputerState, newComputer, type ShuttleBody } from './state.ts';
import { computerText } from './text/computer.ts';
import { mdmText } from './text/mdm.ts';

export const computer: Kind<ComputerState, ShuttleBody> = {
  letter: 'GPC',
  initial: () => newComputer,
  durable: () => [],
  timers: () => ({ exchange: 40, compare: 40 }),
  rules: withText(computerRules, computerText),
};

/** MDM FA2: a multiplexer/demultiplexer, one of its diodes cracked. */
export const mdm: Kind<MdmState, ShuttleBody> = {
  letter: 'MDM',
  single: true,
  initial: () => ({ next: 0 }),
  durable: () => ['next'],
  timers: () => ({ sample: 200 }),
  rules: withText(mdmRules, mdmText),
};
