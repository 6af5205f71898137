/** Leadership transfer. */
import { type Effect, note, send, set, start, stop } from '../../engine/effect.ts';
import type { NodeId } from '../../engine/world.ts';
import { HAND_OVER, parseAdminCommand } from './admin-commands.ts';
import { allMembers, mayCampaign } from './configuration.ts';
import {
  batch,
  campaign,
  onCommand,
  onMessage,
  onTimer,
  replicateTo,
  type Self,
  usesLeases,
  whenever,
} from './shared-steps.ts';
import type { RaftBody, ServerState } from './state.ts';

/** The command that starts a transfer. */
export const transferCommandRules = {
  // The leader gives up its lease, because voters will not wait for it to expire.
  'LT.1': onCommand({
    cite: 'Dissertation 3.10',
    when: (c) => transferTo(c) !== undefined,
    then: (c) => {
      const to = transferTo(c)!;
      const whileLeader = { ...c.self.whileLeader, transfer: { to, sent: false } };
      const lags = c.self.matchIndex[to]! < c.self.log.length;
      return [
        set<ServerState>({ whileLeader }),
        stop('lease'),
        start('transfer'),
        ...(lags ? replicateTo(c, { ...c.self, whileLeader }, to, batch(c)) : []),
        note('hands over', { about: to }),
      ];
    },
  }),

  'LT.1n': onCommand({
    cite: 'Dissertation 3.10',
    when: ({ command }) => parseAdminCommand(command)?.what === HAND_OVER,
    then: () => [note('refused', { because: 'no transfer' })],
  }),
};

/** The target of a valid leadership transfer, if the command is one. */
function transferTo({ command, self, id }: Self): NodeId | undefined {
  const parsed = parseAdminCommand(command);
  const to = parsed?.what === HAND_OVER ? parsed.names[0]! : id;
  const isPossible = self.role === 'leader' && to !== id && self.matchIndex[to] !== undefined;
  return isPossible && allMembers(self.members).includes(to) ? to : undefined;
}

/** Rules for a transfer in progress. */
export const transferRules = {
  // This is an ordinary election that starts early, so the usual rules keep it safe.
  'LT.3': onMessage('TimeoutNow', {
    cite: 'Dissertation 3.10',
    when: ({ self, message, id }) =>
      message.term === self.currentTerm &&
      self.role === 'follower' &&
      mayCampaign(self.members, self.commitIndex, id),
    then: (c) => [stop('lull'), ...campaign(c, true)],
  }),

  'LT.3n': onMessage('TimeoutNow', {
    cite: 'Dissertation 3.10',
    then: () => [note('ignored', { because: 'stale' })],
  }),

  'LT.4': onTimer('transfer', {
    cite: 'Dissertation 3.10',
    then: ({ self }) => [set<ServerState>({ whileLeader: { ...self.whileLeader, transfer: null } })],
  }),
};

/** The leader hands over once the target has its whole log. */
export const timeoutNowRules = {
  'LT.2': whenever({
    cite: 'Dissertation 3.10',
    when: ({ self }) =>
      self.whileLeader.transfer !== null &&
      !self.whileLeader.transfer.sent &&
      self.matchIndex[self.whileLeader.transfer.to]! >= self.log.length,
    then: (c): readonly Effect<ServerState, RaftBody>[] => {
      const { self } = c;
      const { to } = self.whileLeader.transfer!;
      // Voters exempt the target's election from stickiness, however late it starts.
      const forfeit = usesLeases(c) && ({ forfeitsLease: true } as const);
      return [
        set<ServerState>({ whileLeader: { ...self.whileLeader, transfer: { to, sent: true }, ...forfeit } }),
        send(to, { type: 'TimeoutNow', term: self.currentTerm }),
      ];
    },
  }),
};
