/** The learner role: detecting and announcing chosen values. */
import { note, send, set, stop } from '../../engine/effect.ts';
import type { Context } from '../../engine/rule.ts';
import { learned, type Value } from './learned.ts';
import {
  firstUnchosen,
  isPreparing,
  onMessage,
  PMS,
  PSB,
  quorum,
  type Self,
  whenever,
} from './shared-steps.ts';
import { type Accept, type Heartbeat, knows, type PaxosBody, type ServerState } from './state.ts';
import { tallyOf, withAcceptances } from './tallies.ts';

/** The slots below the leader's first unchosen slot that this server can now mark as chosen. */
function confirmedByLeader(c: Context<ServerState, PaxosBody, Accept | Heartbeat>): readonly Value[] {
  const { self, message } = c;
  const values: Value[] = [];
  for (const [slot, cell] of self.log.entries(self.chosen + 1, message.firstUnchosen - 1)) {
    // A leader proposes one value per slot, so a value from its ballot is the chosen one. A value from an
    // earlier ballot may not be.
    const isOfLeader = cell.ballot === message.ballot || !c.isEnabled('PSW-KNOWN');
    if (isOfLeader && !knows(self, slot)) values.push({ slot, ...cell });
  }
  return values;
}

/** The first tally that has reached a quorum. */
function chosenTally(c: Self): Value | undefined {
  for (const tally of c.self.tallies) if (tally.by.length >= quorum(c)) return tally;
  return undefined;
}

export const learnRules = {
  // The leader announces only that a prefix is chosen, and not its values. In each slot of that prefix for
  // which it made a proposal, that proposal is the chosen one (MP.8a), so a vote in its ballot can be
  // trusted.
  'LR.3': onMessage(['Accept', 'Heartbeat'], {
    cite: `${PMS}, §2.3, §3`,
    continues: true,
    when: (c) => c.message.ballot >= c.self.np && confirmedByLeader(c).length > 0,
    then: (c) => {
      const values = confirmedByLeader(c);
      return [set<ServerState>(learned(c.self, values)), note('learned', { at: values.length })];
    },
  }),

  // The leader knows of chosen slots that LR.3 could not confirm.
  'LR.4': onMessage('Heartbeat', {
    cite: `${PSB}, reconciliation; ${PMS}, §3`,
    when: ({ self, message }) => message.ballot >= self.np && message.firstUnchosen > firstUnchosen(self),
    then: ({ self, message, from }) => {
      const to = lastUnknown(self, message.firstUnchosen - 1);
      return [
        send(from, { type: 'Learn', from: firstUnchosen(self), to }),
        note('asked', { about: from, at: to }),
      ];
    },
  }),

  'LR.4h': onMessage('Heartbeat', {
    cite: `${PMS}, §2.4`,
    then: () => [],
  }),

  'LR.5': onMessage('Learn', {
    cite: `${PSB}, reconciliation`,
    when: (c) => chosenInRange(c, c.message).length > 0,
    then: (c) => [
      send(c.from, { type: 'Decided', values: chosenInRange(c, c.message) }),
      note('told', { about: c.from }),
    ],
  }),

  // A chosen value never changes, so the sender's ballot does not matter.
  'LR.6': onMessage('Decided', {
    cite: `${PMS}, §2.3`,
    then: ({ self, message }) => {
      const news = message.values.filter(({ slot }) => !knows(self, slot));
      return news.length === 0
        ? [note('ignored', { because: 'known' })]
        : [set<ServerState>(learned(self, news)), note('learned', { at: news.length })];
    },
  }),

  'LR.1s': onMessage('Accepted', {
    cite: `${PMS}, §2.3`,
    when: ({ self, message }) =>
      knows(self, message.slot) || (tallyOf(self.tallies, message.slot)?.ballot ?? 0) > message.ballot,
    then: () => [],
  }),

  'LR.1': onMessage('Accepted', {
    cite: `${PMS}, §2.3`,
    then: ({ self, message, from }) => {
      const { ballot, slot, entry } = message;
      const tallies = withAcceptances(self.tallies, { slot, ballot, entry, by: [from] });
      return tallies === self.tallies ? [] : [set<ServerState>({ tallies })];
    },
  }),

  // A tally holds the votes of one ballot in one slot. Every higher ballot hears from one of these servers in
  // phase 1, and so proposes the same value there.
  'LR.2': whenever({
    cite: `${PMS}, §2.2, §2.3`,
    when: (c) => chosenTally(c) !== undefined,
    then: (c) => {
      const value = chosenTally(c)!;
      const patch = learned(c.self, [value]);
      const isAllDone = patch.tallies?.length === 0 && c.isRunning('resend') && !isPreparing(c.self);
      return [
        set<ServerState>(patch),
        ...(isAllDone ? [stop('resend')] : []),
        note('chosen', { at: value.slot }),
      ];
    },
  }),
};

/** The highest slot up to `to` that is not known to be chosen. One must exist. */
function lastUnknown(self: ServerState, to: number): number {
  let slot = to;
  while (knows(self, slot)) slot--;
  return slot;
}

/** The known chosen values in the requested range. */
function chosenInRange(
  c: Self,
  { from, to }: { readonly from: number; readonly to: number },
): readonly Value[] {
  const values: Value[] = [];
  for (const [slot, cell] of c.self.log.entries(from, to)) {
    if (knows(c.self, slot)) values.push({ slot, ...cell });
    if (values.length >= (c.options.batch as number)) break;
  }
  return values;
}
