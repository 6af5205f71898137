/** What explanations and the lab say about this protocol. */
import type { Teaching } from '../../engine/teaching.ts';
import { limitation } from './limitation.ts';

export const teaching: Teaching = {
  firstRoles: 'Only an election makes a leader, so every server starts as a follower.',
  electionRule: 'SRV.C2w',
  commitRule: 'SRV.L4',
  majorityIsNotEnough: [
    'raft-figure-8/why',
    'It reached that majority only after its own term had ended, so a server with a later last term could still be elected and overwrite it. It is committed once a majority stores an entry of the current term.',
  ],
  rules: {
    'SRV.BOOT': [
      'raft-one-leader/start',
      'Only an election makes a leader, so every server starts as a follower.',
    ],
    'SRV.F2 SRV.C1': [
      'raft-one-leader/candidate',
      'Silence is the only sign of a failed leader, so a server that hears from none tries to replace it.',
    ],
    'SRV.C4': [
      'raft-one-leader/again',
      'Votes cannot be taken back, so an election without a winner can only be repeated in a new term.',
    ],
    'SRV.C2w': [
      'raft-one-leader/majority',
      'Each server votes once per term and any two majorities overlap, so nobody else can win this term.',
    ],
    'SRV.A2': [
      'raft-one-leader/mended',
      'A higher term shows that a newer election has begun, so whatever a server was in the old term no longer counts.',
    ],
    'SRV.C3': [
      'raft-one-leader/rules',
      'A term has at most one leader, so a candidate that hears from it has lost.',
    ],
    'RV.2': [
      'raft-one-leader/candidate',
      'The voter supports nobody else in this term, and the candidate’s log is at least as up to date as its own, so voting is safe.',
    ],
    'RV.2a': [
      'raft-one-leader/rivals',
      'If a server could vote twice, two candidates could each collect a majority in one term.',
    ],
    'RV.2b': [
      'raft-best-leader/s2',
      'A candidate whose log is less up to date may lack a committed entry, which it would overwrite as leader.',
    ],
    'RV.1': [
      'raft-one-leader/mended',
      'The candidate’s term is already over for this voter, and the refusal tells the candidate about the newer one.',
    ],
    'AE.1 IS.1': [
      'raft-one-leader/mended',
      'The sender has missed a newer election, and obeying an outdated leader could undo the work of a later one.',
    ],
    'AE.2': [
      'raft-log-repair/probe',
      'A follower appends only where its log matches the leader’s, so the leader must go back until it finds that place.',
    ],
    'AE.3': [
      'raft-log-repair/conflict',
      'A leader holds every entry that was committed in earlier terms, so an entry that conflicts with its log is not one of those.',
    ],
    'AE.4': [
      'raft-log-repair/induction',
      'The consistency check has shown that the two logs match up to these entries, so they still match once the follower appends them.',
    ],
    'AE.5': [
      'raft-replication/knows',
      'The leader has committed these entries, and the consistency check has shown that the follower’s copies are the same.',
    ],
    'SRV.L2 SRV.L2h': [
      'raft-replication/command',
      'Only the leader appends new entries, which puts all commands in one order.',
    ],
    'SRV.L4': [
      'raft-replication/enough',
      'Once a majority stores an entry in that entry’s own term, no candidate without it can win, so every later leader has it and all before it.',
    ],
    'SRV.L6': [
      'raft-partial-partition/check-quorum',
      'A leader without a majority can commit nothing, and would only keep clients waiting.',
    ],
    'PV.1 PV.2n PV.3w': [
      'raft-partial-partition/pre-vote',
      'Asking first keeps a server that cannot win from raising the term and deposing a working leader.',
    ],
    'IS.6': [
      'raft-snapshots/late',
      'The log holds the snapshot’s last entry, so the two agree up to there, and the later entries may still be needed.',
    ],
    'IS.7': [
      'raft-snapshots/quarrel',
      'The log does not hold the snapshot’s last entry, so all of it is either covered by the snapshot or in conflict with committed entries.',
    ],
    'IS.8': [
      'raft-snapshots/chunks',
      'A snapshot is the result of committed entries, so loading it is as good as applying them.',
    ],
    'CF.5': [
      'raft-membership/exit',
      'Once the new configuration is committed, its members can elect a leader without the old servers.',
    ],
    'CL.1 CL.1s CL.1h': [
      'raft-clients/redirect',
      'Only the leader may append a command, so a request must go there.',
    ],
    'CL.2': [
      'raft-replication/along',
      'A reply reflects only committed entries, so no later election can undo the result.',
    ],
    'RV.3': [
      'raft-partial-partition/stickiness',
      'A leader may still be active, so a server that is cut off or removed must not be able to depose it by asking for votes.',
    ],
    'SRV.A3': [
      'raft-one-leader/mended',
      'A reply holds only for the term and the request that it answers, so counting it later could complete a majority that never existed.',
    ],
    'SRV.C2': [
      'raft-one-leader/majority',
      'A candidate counts voters and not replies, so a duplicated reply cannot complete a majority.',
    ],
    'PV.2': [
      'raft-partial-partition/pre-vote',
      'A pre-vote binds nobody and changes no term, so granting one cannot harm a leader or a later election.',
    ],
    'AE.0': [
      'raft-one-leader/beats',
      'A message from the leader of the current term shows that no election is needed yet.',
    ],
    'AE.6': [
      'raft-replication/enough',
      'The leader may count a follower toward a majority only for entries that the follower has confirmed.',
    ],
    'SRV.L1': [
      'raft-one-leader/beats',
      'Followers take silence for a failed leader, so the leader keeps sending, which also makes up for lost messages.',
    ],
    'SRV.L3': [
      'raft-log-repair/short',
      'The leader keeps sending a follower what it lacks, so catching up needs no separate procedure.',
    ],
    'SRV.L3a': [
      'raft-replication/enough',
      'A successful reply shows how far the follower’s log matches, which is what the leader counts in order to commit.',
    ],
    'SRV.L3b': [
      'raft-log-repair/probe',
      'The leader only guesses where a follower’s log matches its own, so after a rejection it tries an earlier index.',
    ],
    'SRV.L3c': [
      'raft-lost-write/power',
      'A follower that has lost an entry must no longer count toward a majority for that entry.',
    ],
    'SRV.L3d': [
      'raft-replication/late',
      'Messages can be reordered, so a rejection may be older than the acknowledgment that the leader already has.',
    ],
    'SRV.L7': [
      'raft-figure-8/noop',
      'A leader can commit entries of earlier terms only through one of its own term, so it does not wait for a client to supply one.',
    ],
    'SRV.A1': [
      'raft-replication/knows',
      'Committed entries are the same on every server, so applying them in log order gives every server the same state.',
    ],
    'CMP.1 CMP.1h': [
      'raft-snapshots/fold',
      'Applied entries are committed and never change, so their result can take their place.',
    ],
    'CF.1': [
      'raft-membership/school',
      'A new voter with an empty log could hold up commits, so the leader can let new servers catch up before they vote.',
    ],
    'CF.3': [
      'raft-membership/overlap',
      'Servers switch configurations at different times, so every quorum of the next configuration must overlap every quorum of the last.',
    ],
    'CF.4': [
      'raft-membership/new',
      'Once the joint configuration is committed, the old servers can no longer decide alone, so the new ones may take over.',
    ],
    'CF.6': [
      'raft-one-at-a-time/removed',
      'A server is not needed as leader before it joins or after its removal is committed, and its elections would only disturb the members.',
    ],
    'LT.2 LT.3': [
      'raft-one-at-a-time/hand',
      'A transfer is an ordinary election that starts early, so the usual voting rules keep it safe.',
    ],
    'LT.4': [
      'raft-one-at-a-time/hand',
      'The target may have failed, and the leader accepts no requests while a transfer is under way.',
    ],
    'CL.1t': [
      'raft-one-at-a-time/hand',
      'A new entry would leave the target of the transfer behind, and could cost it the election.',
    ],
    'RD.1 RD.1c': [
      'raft-reading/confirm',
      'A leader may have been replaced without knowing, so it must be sure that it still leads before it answers a read.',
    ],
    'RD.1f': [
      'raft-reading/confirm',
      'The read index covers every write that completed before the read began, and the state machine has reached that index.',
    ],
    'RD.2': [
      'raft-reading/follower',
      'A follower may be behind, so it must learn from the leader how far to apply the log before it answers.',
    ],
    'RD.3': [
      'raft-reading/lease',
      'As long as clock drift stays within its bound, no other leader can be elected during the lease.',
    ],
    'CL.3': [
      'raft-clients/silence',
      'A client cannot tell a lost message from a failed server, so it asks again, under the same number so that a duplicate can be recognized.',
    ],
    'ST.1': [
      'raft-clients/silence',
      'A client may send a request twice, and executing it again could undo a later write.',
    ],
    'ST.2': [
      'raft-fencing/fencing',
      'Tokens rise with each grant of the lock, so a request without the highest one may come from a former holder.',
    ],
    'ST.3 ST.4 ST.6': [
      'raft-fencing/fencing',
      'The storage never asks the lock service, so it knows only the tokens that clients show it.',
    ],
    'ST.5': [
      'raft-fencing/lock',
      'Only the storage has the data, so no server of the lock service can answer in its place.',
    ],
    'CL.6': [
      'raft-clients/expired',
      'Without the session, the servers cannot tell whether the request was already executed, so a retry could execute it twice.',
    ],
  },
  lab: {
    scenarios: ['five', 'two-clients', 'three'],
    prompts: [
      { text: 'Crash the leader. Who takes over, and is any committed entry lost?', steps: ['crash leader'] },
      {
        text: 'Cut the leader and a client off from the majority. Can it still commit? Once the others have a new leader, heal the network and watch its log.',
        steps: ['cut', 'heal'],
      },
      {
        text: 'Crash a follower, wait for a few commands and restart it. How does it catch up?',
        steps: ['crash follower', 'restart'],
      },
      {
        text: 'Crash one follower after another. When does the cluster stop committing? Then restart one.',
        steps: ['crash follower', 'crash follower', 'restart'],
      },
      {
        text: 'Pause the leader, and resume it after the next election. What does it believe at first?',
        steps: ['pause leader', 'resume'],
      },
      {
        text: 'Select a follower, choose More, and make its clock 10 times too fast. Can the leader stay?',
        steps: ['clock'],
      },
      {
        text: 'Select a follower, choose More, and let its disk reply before fsync. Wait, and crash it. What is lost?',
        steps: ['disk', 'crash'],
      },
    ],
  },
  limitation,
};
