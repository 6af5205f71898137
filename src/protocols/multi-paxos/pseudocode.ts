/** Multi-Paxos as in section 3 of "Paxos Made Simple", without client sessions and catching up. */
import { atLeast, type CodeInput, compare, type Procedure, pseudocodeFor } from '../../engine/pseudocode.ts';
import { plural } from '../../engine/words.ts';
import type { World } from '../../engine/world.ts';
import { knows, majority, type PaxosBody, type ServerState } from './state.ts';

const procedure = pseudocodeFor<ServerState, PaxosBody>();

const majorityIn = ({ setup }: World): number => majority(setup.cluster.byKind.get('server')!.length);

/** The slots in which the event made the leader propose, among those that pass the filter. */
function proposed({ before, after }: CodeInput<ServerState>, isMeant: (slot: number) => boolean): string {
  const slots = [...after.log.entries(1)].filter(
    ([slot, cell]) => cell.ballot === after.ballot && before.log.at(slot) !== cell && isMeant(slot),
  );
  const shown = slots.slice(0, 3).map(([slot, { entry }]) => `${slot}: ${entry.command}`);
  return [...shown, ...(slots.length > 3 ? ['…'] : [])].join(', ');
}

const isAdopted = ({ leading }: ServerState, slot: number): boolean => leading?.forced[slot] !== undefined;

const LEADER = 'Leader';
const ACCEPTOR = 'Every server';

export const pseudocode: readonly Procedure[] = [
  procedure({
    role: LEADER,
    header: 'on election timeout:',
    lines: [
      {
        text: 'n ← an unused ballot, above any seen',
        rule: 'MP.1',
        values: ({ after }) => `${after.ballot}`,
      },
      {
        text: 'send Prepare(n) for all open slots',
        values: ({ before }) => `from slot ${before.chosen + 1}`,
      },
    ],
  }),
  procedure({
    role: LEADER,
    header: 'on Promise(n, reports):',
    on: 'Promise',
    lines: [
      {
        text: 'record the reports',
        rule: 'MP.2',
        values: ({ message: { from, body } }) => `${plural(body.reports.length, 'slot')} from ${from}`,
      },
      {
        text: 'if a majority has promised:',
        rule: ['MP.3', 'MP.3q'],
        switch: 'PSW-MAJ',
        condition: ({ before, world }) => atLeast(before.promises.length + 1, majorityIn(world)),
      },
      { text: '  become the leader', rule: 'MP.3' },
      {
        text: '  in each reported slot, propose the value with the highest ballot',
        rule: 'MP.4',
        switch: ['PSW-VALUE', 'PSW-LARGEST', 'PSW-TAIL'],
        values: (input) => proposed(input, (slot) => isAdopted(input.after, slot)),
      },
      {
        text: '  in each gap, propose a no-op',
        rule: 'MP.5',
        switch: 'PSW-NOOP',
        values: (input) => proposed(input, (slot) => !isAdopted(input.after, slot)),
      },
    ],
  }),
  procedure({
    role: LEADER,
    header: 'for each command from a client:',
    lines: [
      {
        text: 'take the next free slot',
        rule: 'MP.6',
        values: (input) => proposed(input, (slot) => slot > (input.after.leading?.horizon ?? 0)),
      },
      { text: 'send Accept(n, slot, command)', values: ({ after }) => `n = ${after.ballot}` },
    ],
  }),
  procedure({
    role: LEADER,
    header: 'on Accepted(n, slot):',
    on: 'Accepted',
    lines: [
      { text: 'count the server', rule: 'LR.1', values: ({ message }) => message.from },
      {
        text: 'if a majority has accepted ballot n:',
        rule: 'LR.2',
        switch: 'PSW-MAJ',
        condition: ({ before, message: { from, body }, world }) => {
          const tally = before.tallies.find(
            ({ slot, ballot }) => slot === body.slot && ballot === body.ballot,
          );
          return atLeast(new Set([...(tally?.by ?? []), from]).size, majorityIn(world));
        },
      },
      {
        text: '  the value is chosen',
        values: ({ message: { body } }) => `${body.slot}: ${body.entry.command}`,
      },
    ],
  }),
  procedure({
    role: LEADER,
    header: 'on a rejection with a higher ballot:',
    on: 'Nack',
    lines: [
      { text: 'step down', rule: 'MP.8', values: ({ message: { body } }) => `${body.np} > ${body.ballot}` },
    ],
  }),
  procedure({
    role: ACCEPTOR,
    header: 'on Prepare(n):',
    on: 'Prepare',
    lines: [
      {
        text: 'if n < np: reject',
        rule: 'AC.1n',
        returns: true,
        condition: ({ message, before }) => compare(message.body.ballot, '<', before.np),
      },
      {
        text: 'np ← n, for all slots',
        rule: 'AC.1',
        switch: 'PSW-PROMISE',
        values: ({ before, after }) => `${before.np} → ${after.np}`,
      },
      { text: 'write np to disk', switch: 'PSW-DISK' },
      {
        text: 'reply Promise(n, accepted values)',
        switch: 'PSW-REPORT',
        values: ({ before, message }) => plural([...before.log.entries(message.body.from)].length, 'slot'),
      },
    ],
  }),
  procedure({
    role: ACCEPTOR,
    header: 'on Accept(n, slot, v):',
    on: 'Accept',
    lines: [
      {
        text: 'if n < np: reject',
        rule: 'AC.2n',
        switch: 'PSW-CHECK',
        returns: true,
        condition: ({ message, before }) => compare(message.body.ballot, '<', before.np),
      },
      { text: 'np ← n', rule: 'AC.2', switch: 'PSW-NP-ON-ACCEPT' },
      {
        text: 'log[slot] ← (n, v)',
        values: ({ message: { body } }) => `${body.slot}: (${body.ballot}, ${body.entry.command})`,
      },
      { text: 'write both to disk', switch: 'PSW-DISK' },
      { text: 'reply Accepted(n, slot)' },
    ],
  }),
  procedure({
    role: ACCEPTOR,
    header: 'when the leader of ballot n reports a slot as chosen:',
    lines: [
      {
        text: 'learn its value, if accepted in ballot n',
        rule: 'LR.3',
        switch: 'PSW-KNOWN',
        values: ({ before, after }) =>
          plural(
            [...after.log.entries(1)].filter(([slot]) => knows(after, slot) && !knows(before, slot)).length,
            'slot',
          ),
      },
    ],
  }),
  procedure({
    role: ACCEPTOR,
    header: 'when a slot and all before it are chosen:',
    switch: 'PSW-ORDER',
    isRoutine: true,
    lines: [
      { text: 'execute its command', rule: 'SM.1', values: ({ after }) => `through slot ${after.executed}` },
    ],
  }),
];
