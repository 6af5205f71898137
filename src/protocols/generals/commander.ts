/** The commander, which sends its oral or signed order in round 1 and nothing afterward. */
import { type Effect, note, send, set, start } from '../../engine/effect.ts';
import type { Context } from '../../engine/rule.ts';
import type { Body, NodeId } from '../../engine/world.ts';
import { bareRulesFor } from '../kit/rule-text.ts';
import { orderIn } from './command.ts';
import { effectiveDepth, idsInContext, lieutenantsOf, wantedDepth } from './paths.ts';
import { type Signed, withSignature } from './signed-state.ts';
import type { CommanderState, Order } from './state.ts';

type Self = Context<CommanderState, Body>;

/** The differences between the OM and SM commanders. */
export interface Variant<B extends Body> {
  readonly cite: string;
  /** Builds the message for the lieutenants. */
  readonly message: (id: NodeId, order: string) => B;
  /** The notes to record when sending it. */
  readonly record: (id: NodeId, order: string) => readonly Effect<never, never>[];
  /** The number of rounds after the first. */
  readonly depth: (c: Pick<Self, 'self' | 'options' | 'idsOf' | 'isEnabled'>) => number;
}

/** Their ids follow `OM` or `SM`. */
export const commanderRules = <B extends Body>({ cite, message, record, depth }: Variant<B>) => {
  const { onTimer, onCommand } = bareRulesFor<CommanderState, B>();
  return {
    '.0c': onCommand({
      cite: 'BGP §1',
      when: ({ self, command }) => self.round === 0 && orderIn(command) !== undefined,
      then: ({ command }) => [set<CommanderState>({ order: orderIn(command)! })],
    }),

    '.0n': onCommand({
      cite: 'BGP §1',
      then: () => [note('refused', { because: 'order' })],
    }),

    '.1': onTimer('round', {
      cite,
      when: ({ self }) => self.round === 0,
      then: (c) => [
        set<CommanderState>({ round: 1 }),
        ...record(c.id, c.self.order),
        ...lieutenantsOf(idsInContext(c)).map((to) => send(to, message(c.id, c.self.order))),
        start('round'),
      ],
    }),

    '.1w': onTimer('round', {
      cite,
      then: (c) => [
        set<CommanderState>({ round: c.self.round + 1 }),
        ...(c.self.round <= depth(c) ? [start('round')] : []),
      ],
    }),
  };
};

export const ORAL: Variant<Order> = {
  cite: 'BGP §3, OM(m)(1) and OM(0)(1)',
  message: (path, value) => ({ type: 'Order', path, value }),
  record: () => [],
  depth: (c) => effectiveDepth(c.options, lieutenantsOf(idsInContext(c)).length, (rule) => c.isEnabled(rule)),
};

export const SIGNED: Variant<Signed> = {
  cite: 'BGP §4, SM(m)(1)',
  message: (id, value) => ({ type: 'Signed', ...withSignature({ value, chain: [] }, id) }),
  record: (id, order) => [note('signed', { because: `${order} ${id}` })],
  depth: ({ options }) => wantedDepth(options),
};
