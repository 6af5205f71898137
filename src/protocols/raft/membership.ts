/** Membership changes. */
import { note, set, start } from '../../engine/effect.ts';
import type { NodeId } from '../../engine/world.ts';
import { membersInShort } from '../kit/members.ts';
import { HAND_OVER, parseAdminCommand } from './admin-commands.ts';
import { allMembers, setsOf } from './configuration.ts';
import {
  appendEntry,
  batch,
  hasCommittedInItsTerm,
  onCommand,
  others,
  type Plan,
  replicateToAll,
  resign,
  type Self,
  whenever,
} from './shared-steps.ts';
import type { Configuration, Members, ServerState } from './state.ts';

/** The most catch-up rounds for new servers. */
const MAX_CATCH_UP_ROUNDS = 10;

/** The membership that a command requests; undefined for other commands. */
function wantedBy({ command, self }: Self): readonly NodeId[] | undefined {
  const parsed = parseAdminCommand(command);
  if (!parsed || parsed.what === HAND_OVER) return undefined;
  const now = self.members.next ?? self.members.voters;
  if (parsed.what === 'add') return [...now, ...parsed.names.filter((id) => !now.includes(id))];
  if (parsed.what === 'remove') return now.filter((id) => !parsed.names.includes(id));
  return [...new Set(parsed.names)];
}

const isSame = (a: readonly NodeId[], b: readonly NodeId[]): boolean =>
  a.length === b.length && a.every((id) => b.includes(id));

const differences = (a: readonly NodeId[], b: readonly NodeId[]): number =>
  a.filter((id) => !b.includes(id)).length + b.filter((id) => !a.includes(id)).length;

/** Why the leader rejects this membership change; undefined if it accepts it. */
function changeRejection(c: Self): string | undefined {
  const wanted = wantedBy(c);
  if (wanted === undefined) return undefined;
  const { role, members, commitIndex, whileLeader } = c.self;
  const names = parseAdminCommand(c.command)!.names;
  if (names.some((id) => !c.idsOf('server').includes(id))) return 'no such server';
  if (role !== 'leader') return 'not leader';
  // A new entry would leave the transfer's target behind, and could cost it the election.
  if (whileLeader.transfer !== null) return 'handing over';
  if (wanted.length === 0) return 'nobody left';
  if (isSame(wanted, members.voters) && members.next === undefined) return 'no change';
  const single = c.options.membership === 'single';
  if (single && differences(wanted, members.voters) > 1) return 'one at a time';
  // Overlapping changes could create disjoint quorums. A change that is still catching up has written
  // nothing, so it can be replaced.
  const isOpen = members.next !== undefined || members.at > commitIndex;
  if (isOpen && c.isEnabled('SW-SS2')) return 'busy';
  if (single && c.isEnabled('SW-SS3') && !hasCommittedInItsTerm(c.self)) return 'own term';
  return undefined;
}

/** Appends a configuration, which takes effect immediately. */
function appendMembers(c: Self, members: Members): Plan {
  const { self } = c;
  const at = self.log.length + 1;
  const configuration: Configuration = { ...members, at };
  const whileLeader = { ...self.whileLeader, change: null };
  const known = others(c, { ...self, members: configuration, whileLeader });
  const nextIndex = Object.fromEntries(known.map((id) => [id, self.nextIndex[id] ?? at]));
  const matchIndex = Object.fromEntries(known.map((id) => [id, self.matchIndex[id] ?? 0]));
  const changes = { members: configuration, whileLeader, nextIndex, matchIndex };
  const entry = { term: self.currentTerm, command: membersInShort(setsOf(members)), members };
  // The quorum check must give a new member time to answer.
  const mustWait = c.options.checkQuorum === true && known.some((id) => self.nextIndex[id] === undefined);
  return [
    set<ServerState>(changes),
    ...appendEntry(c, entry, { ...self, ...changes }),
    ...(mustWait ? [start('quorum')] : []),
  ];
}

/** Whether all learners have reached this catch-up round's target. */
function hasCaughtUp({ self }: Self): boolean {
  const { change } = self.whileLeader;
  return change?.learners.every((id) => (self.matchIndex[id] ?? 0) >= change.until) ?? false;
}

/** Commands that change the membership. */
export const changeCommandRules = {
  // A request for the present membership cancels a change that is still catching up.
  'CF.1c': onCommand({
    cite: 'Dissertation 4.2.1',
    when: (c) => c.self.whileLeader.change !== null && changeRejection(c) === 'no change',
    then: ({ self }) => [
      set<ServerState>({ whileLeader: { ...self.whileLeader, change: null } }),
      note('gave up'),
    ],
  }),

  'CF.1n': onCommand({
    cite: 'Raft §6; dissertation 4.1',
    when: (c) => changeRejection(c) !== undefined,
    then: (c) => [
      note('refused', {
        because: changeRejection(c)!,
        ...(c.self.role !== 'leader' && c.self.leaderId !== null && { about: c.self.leaderId }),
      }),
    ],
  }),

  // Learners receive the log but count toward no quorum, so adding them changes nothing about safety.
  'CF.1': onCommand({
    cite: 'Raft §6; dissertation 4.2.1',
    when: (c) => wantedBy(c) !== undefined,
    then: (c) => {
      const { self } = c;
      const to = wantedBy(c)!;
      const learners =
        c.options.catchUp === true ? to.filter((id) => !allMembers(self.members).includes(id)) : [];
      const next = self.log.length + 1;
      const fresh = learners.filter((id) => self.nextIndex[id] === undefined);
      const changes = {
        nextIndex: { ...self.nextIndex, ...Object.fromEntries(fresh.map((id) => [id, next])) },
        matchIndex: { ...self.matchIndex, ...Object.fromEntries(fresh.map((id) => [id, 0])) },
        whileLeader: {
          ...self.whileLeader,
          change: { to, learners, round: 1, until: self.log.length, startedAt: c.now },
        },
      };
      return [
        set<ServerState>(changes),
        ...replicateToAll(c, { ...self, ...changes }, learners, batch(c)),
        note('asked to change', { at: self.log.length }),
      ];
    },
  }),
};

/** Condition-triggered rules that advance a membership change. */
export const membershipRules = {
  // A round of catching up took longer than an election timeout, so the learners get another.
  'CF.2': whenever({
    cite: 'Dissertation 4.2.1',
    when: (c) =>
      hasCaughtUp(c) &&
      c.self.whileLeader.change!.learners.length > 0 &&
      c.now - c.self.whileLeader.change!.startedAt >= (c.options.electionMin as number) &&
      c.self.log.length > c.self.whileLeader.change!.until,
    then: (c) => {
      const change = c.self.whileLeader.change!;
      const isLast = change.round >= MAX_CATCH_UP_ROUNDS;
      return [
        set<ServerState>({
          whileLeader: {
            ...c.self.whileLeader,
            change: isLast
              ? null
              : { ...change, round: change.round + 1, until: c.self.log.length, startedAt: c.now },
          },
        }),
        note(isLast ? 'gave up' : 'another round', { at: change.round }),
      ];
    },
  }),

  // Servers switch at different times, so the quorums of consecutive configurations must intersect. A joint
  // quorum contains a majority of each set. Majorities of two sets that differ by one server also overlap.
  'CF.3': whenever({
    cite: 'Raft §6; dissertation 4.1',
    when: (c) => hasCaughtUp(c) && c.self.whileLeader.transfer === null,
    then: (c) => {
      const { to } = c.self.whileLeader.change!;
      const { voters } = c.self.members;
      const isDirect = c.options.membership === 'single' || !c.isEnabled('SW-JOINT');
      return appendMembers(c, isDirect ? { voters: to } : { voters, next: to });
    },
  }),

  // C_old,new is committed, so only a server that has it can be elected, and C_old can no longer decide
  // alone.
  'CF.4': whenever({
    cite: 'Raft §6',
    when: ({ self }) =>
      self.role === 'leader' &&
      self.members.next !== undefined &&
      self.commitIndex >= self.members.at &&
      self.whileLeader.transfer === null,
    then: (c) => appendMembers(c, { voters: c.self.members.next! }),
  }),

  // A removed leader stays until C_new is committed, because only then is it certain that the new members can
  // elect a leader without it.
  'CF.5': whenever({
    cite: 'Raft §6; dissertation 4.2.2',
    when: (c) =>
      c.self.role === 'leader' &&
      !allMembers(c.self.members).includes(c.id) &&
      (c.self.commitIndex >= c.self.members.at || !c.isEnabled('SW-STEPDOWN-EARLY')),
    then: (c) => [...resign(c), note('deposed', { because: 'not a member' })],
  }),
};
