/** Bugs that Parley’s Raft once had, put back as mutations. */
import type { Mutation } from '../mutation.ts';

export const mutations: readonly Mutation[] = [
  {
    id: 'raft-late-registration-reopens-session',
    protocol: 'raft',
    kind: 'stale message',
    says: 'Sessions have no ids, so a late registration reopens an evicted session at its old request number.',
    replacements: [
      {
        file: 'client-requests.ts',
        from: '...session, used: index };',
        to: "...session, seq: Math.max(session?.seq ?? 0, Number(entry.command.split(' ')[1]) - 1), used: index };",
      },
      { file: 'client-requests.ts', from: '!session || session.id !== entry.session', to: '!session' },
    ],
    witness: {
      nodes: { server: 3, client: 2 },
      options: { sessions: 1 },
      violates: 'I12',
      script: `
        elect S1
        settle
        slow C1 -> S1 by 2s
        ask C1 to write n at S1
        heal
        fire retry of C1
        run until S1 has a session for C1
        slow C1 -> S1 by 2s
        C1 receives ClientReply from S1
        heal
        fire retry of C1
        run until reply to C1 is n=1
        ask C2 to write Y=1 at S1
        settle
      `,
    },
  },
  {
    id: 'raft-removed-leader-ignores-pre-votes',
    protocol: 'raft',
    kind: 'wrong comparison',
    says: 'A server outside its own configuration starts with an empty list of pre-votes, which also means that no pre-vote is running.',
    replacements: [
      {
        file: 'election.ts',
        from: 'preVotesFrom: [id],',
        to: 'preVotesFrom: isMember(self.members, id) ? [id] : [],',
      },
      { file: 'election.ts', from: 'mayCampaign }', to: 'isMember, mayCampaign }' },
    ],
    witness: {
      nodes: { server: 2, client: 1 },
      options: { noop: true, preVote: true },
      completesWithin: 2000,
      script: `
        elect S1
        settle
        change members to S2 at S1
        run until members of S1 are S2
        drop all
        crash S1
        restart S1
        submit X=1 to C1
      `,
    },
  },
  {
    id: 'raft-snapshot-without-members',
    protocol: 'raft',
    kind: 'state not restored',
    says: 'A new server that takes a snapshot from before its first configuration entry records no members in it.',
    replacements: [
      { file: 'snapshots.ts', from: 'firstConfiguration,', to: 'configurationBefore,' },
      {
        file: 'snapshots.ts',
        from: 'snapshot?.members ?? firstConfiguration(c)',
        to: 'configurationBefore(c)',
      },
    ],
    witness: {
      nodes: { server: 4 },
      options: { voters: 3 },
      violates: 'I15',
      script: `
        elect S1
        settle
        partition S3 | S1 S2 S4
        write A=1 to S1
        settle
        partition S1 S4 | S2 | S3
        add S4 at S1
        settle
        snapshot S4
      `,
    },
  },
  {
    id: 'raft-traffic-grows',
    protocol: 'raft',
    kind: 'repeated message',
    says: 'A leader answers every reply of a lagging follower with more entries, so each write and heartbeat starts another lasting exchange.',
    replacements: [
      {
        file: 'replication.ts',
        from: 'lacksEntries(self, from) && acknowledgedBy(message) <= self.matchIndex[from]!',
        to: 'false',
      },
    ],
    witness: {
      nodes: { server: 3 },
      maxInFlight: 20,
      script: `
        elect S1
        settle
        release timers
        slow S1 - S3 by 50ms
        ${'write a to S1\nwait 100ms\n'.repeat(30)}
      `,
    },
  },
];
