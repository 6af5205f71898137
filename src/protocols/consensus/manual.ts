/** Manual mode: a process follows the user's commands and records the values that it receives. */
import { note, send, set, start } from '../../engine/effect.ts';
import type { Context } from '../../engine/rule.ts';
import type { NodeId } from '../../engine/world.ts';
import { bareRulesFor } from '../kit/rule-text.ts';
import { type ConsensusBody, decisionOf, type Heard, type ProcessState, type Value } from './state.ts';
import { union } from './values.ts';

type Self = Context<ProcessState, ConsensusBody>;
const { onMessage, onCommand } = bareRulesFor<ProcessState, ConsensusBody>();

const PROBLEM = 'the consensus problem';

type Request =
  | { readonly kind: 'propose' | 'decide'; readonly value: Value }
  | { readonly kind: 'tell' | 'begin' | 'give up' };

/** The most characters that fit on a card. */
const MAX_VALUE_LENGTH = 8;

/** Parses a command; undefined if it is invalid. */
export function readRequest(command: string): Request | undefined {
  const words = command.trim().split(/\s+/);
  const [verb = '', value, ...rest] = words;
  const said = verb.toLowerCase().replace(/^send$/, 'tell');
  if ((said === 'tell' || said === 'begin') && words.length === 1) return { kind: said };
  if (/^(halt|give up)$/i.test(words.join(' '))) return { kind: 'give up' };
  if (said !== 'propose' && said !== 'decide') return undefined;
  if (value === undefined || rest.length > 0 || value.length > MAX_VALUE_LENGTH || value.startsWith('?'))
    return undefined;
  return { kind: said, value };
}

const valueAsked = (command: string): Value => {
  const request = readRequest(command);
  return request && 'value' in request ? request.value : '';
};

/** Adds values to those received from a sender. */
export function withHeard(heard: readonly Heard[], from: NodeId, values: readonly Value[]): readonly Heard[] {
  const known = heard.find((one) => one.from === from);
  const now = { from, values: union(known?.values ?? [], values) };
  return known ? heard.map((one) => (one === known ? now : one)) : [...heard, now];
}

export type Refusal = 'unknown' | 'halted' | 'proposed' | 'late' | 'automatic' | 'no input';

/** Why the process refuses the command; undefined if it accepts it. */
export function refusalOf({ self, command }: Pick<Self, 'self' | 'command'>): Refusal | undefined {
  const request = readRequest(command);
  if (!request) return 'unknown';
  if (self.hasHalted) return 'halted';
  if (request.kind === 'propose') {
    if (self.input !== null) return 'proposed';
    return self.round > 0 ? 'late' : undefined;
  }
  if (self.began) return 'automatic';
  return request.kind === 'tell' && self.input === null ? 'no input' : undefined;
}

/** Whether the command is of this kind and is accepted. */
const does = (c: Self, kind: Request['kind']): boolean =>
  readRequest(c.command)?.kind === kind && refusalOf(c) === undefined;

export const manualRules = {
  'CP.1': onCommand({
    cite: `${PROBLEM}: propose`,
    when: (c) => does(c, 'propose'),
    then: ({ command }) => {
      const value = valueAsked(command);
      return [set<ProcessState>({ input: value, known: [value], unrelayed: [value] })];
    },
  }),

  'CP.2': onCommand({
    cite: `${PROBLEM}: communication`,
    when: (c) => does(c, 'tell'),
    then: ({ self, peers, commandTo }) =>
      (commandTo === undefined ? peers : [commandTo]).map((to) =>
        send(to, { type: 'Value', value: self.input! }),
      ),
  }),

  'CP.3': onMessage('Value', {
    cite: `${PROBLEM}: communication`,
    then: ({ self, from, message }) => [
      set<ProcessState>({ heard: withHeard(self.heard, from, [message.value]) }),
    ],
  }),

  'CP.4': onCommand({
    cite: `${PROBLEM}: decide`,
    when: (c) => does(c, 'decide'),
    then: ({ self, command }) => {
      const value = valueAsked(command);
      return decisionOf(self) === value
        ? [note('again')]
        : [set<ProcessState>({ decisions: [...self.decisions, value] })];
    },
  }),

  'CP.5': onCommand({
    cite: `${PROBLEM}: termination`,
    when: (c) => does(c, 'give up'),
    then: () => [set<ProcessState>({ hasHalted: true })],
  }),

  'CP.6': onCommand({
    cite: `${PROBLEM}: FloodSet`,
    when: (c) => does(c, 'begin'),
    then: () => [set<ProcessState>({ began: true }), start('round')],
  }),

  'CP.n': onCommand({
    cite: PROBLEM,
    then: (c) => [note('refused', { because: refusalOf(c)! })],
  }),
};
