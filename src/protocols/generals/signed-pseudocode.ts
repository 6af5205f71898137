/** SM(m), in rounds. V is the set of orders that a lieutenant has accepted. */
import { compare, type Procedure, pseudocodeFor } from '../../engine/pseudocode.ts';
import type { Signed, SignedState } from './signed-state.ts';
import type { CommanderState } from './state.ts';

const ofCommander = pseudocodeFor<CommanderState, Signed>();
const procedure = pseudocodeFor<SignedState, Signed>();

const setOf = (orders: readonly string[]): string => `V = {${orders.join(', ')}}`;

const LIEUTENANT = 'Lieutenant';

export const pseudocode: readonly Procedure[] = [
  ofCommander({
    role: 'Commander',
    header: 'in round 1:',
    lines: [
      {
        text: 'sign the order; send it to every lieutenant',
        rule: 'SM.1',
        values: ({ after }) => after.order,
      },
    ],
  }),
  procedure({
    role: LIEUTENANT,
    header: 'on an order v with k signatures:',
    on: 'Signed',
    lines: [
      { text: 'if a signature is invalid: discard it', rule: 'SM.2', switch: 'SSW-SEALS', returns: true },
      {
        text: 'if k < round: discard it',
        rule: 'SM.3',
        switch: 'SSW-DEADLINE',
        returns: true,
        condition: ({ before, message }) => compare(message.body.chain.length, '<', before.round),
      },
      {
        text: 'if v is not in V: add it',
        rule: ['SM.4', 'SM.5'],
        condition: ({ before, after, message }) => ({
          holds: !before.orders.includes(message.body.value),
          values: setOf(after.orders),
        }),
      },
      { text: 'else: ignore it', rule: 'SM.7' },
    ],
  }),
  procedure({
    role: LIEUTENANT,
    header: 'at the end of each round:',
    lines: [
      {
        text: 'if round ≤ m:',
        rule: 'SM.6',
        condition: ({ before, world }) => compare(before.round, '≤', Number(world.setup.options.m)),
      },
      {
        text: '  sign each new order; relay it to those who have not signed',
        switch: 'SSW-RELAY',
        ran: ({ fired }) => fired[0]!.notes.some(({ what }) => what === 'signed'),
        values: ({ before }) => before.toRelay.map(({ value }) => value).join(', '),
      },
      {
        text: 'else: obey the only order in V, or else RETREAT',
        rule: 'SM.8',
        switch: 'SSW-CHOICE',
        values: ({ after }) => `${setOf(after.orders)}: ${after.decision}`,
      },
    ],
  }),
];
