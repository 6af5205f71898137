/** The rules that a recording is checked against, with the fields that each needs and the lesson that explains it. */
import { coreLemmas } from '../../../../protocols/raft/lemmas/core.ts';
import type { RecordingCheck } from './check.ts';
import { DUTIES } from './duties.ts';
import { ELECTION, LOST_WRITE, REPAIR, REPLICATION, RESTRICTION, SNAPSHOTS } from './lessons.ts';

const GRANTS = ['RequestVote.term', 'RequestVoteReply.voteGranted'] as const;
const LOGS = ['currentTerm', 'log', 'AppendEntries.term'] as const;
const REQUESTS = [...LOGS, 'AppendEntries.prevLogIndex', 'AppendEntries.prevLogTerm'] as const;
const ACKNOWLEDGMENTS = [...REQUESTS, 'AppendEntries.entries', 'AppendEntriesReply.success'] as const;

const CHECKS = {
  'term-grows': {
    label: 'returns to an earlier term',
    hint: 'Does a late request or reply overwrite currentTerm without comparing the terms?',
    lesson: { ...ELECTION, step: 'mended' },
    needs: ['currentTerm'],
  },
  'vote-is-kept': {
    label: 'changes its vote',
    hint: 'Is votedFor cleared only when the term grows, and not whenever the server becomes a follower?',
    lesson: { ...ELECTION, step: 'two' },
    needs: GRANTS,
  },
  'vote-is-recorded': {
    label: 'does not record its vote',
    hint: 'Does the handler refuse an earlier term, adopt a later one, and set votedFor before it grants the vote?',
    lesson: { ...ELECTION, step: 'candidate' },
    needs: [...GRANTS, 'currentTerm', 'votedFor'],
  },
  'vote-is-saved': {
    label: 'does not save its vote',
    hint: 'Does every change of currentTerm or votedFor lead to a save, and are both encoded and read back?',
    lesson: { ...ELECTION, step: 'disk' },
    needs: [...GRANTS, 'currentTerm', 'votedFor'],
  },
  'candidate-reports-log': {
    label: 'overstates its log',
    hint: 'Is lastLogTerm the term of the last entry, and not the current term?',
    lesson: { ...RESTRICTION, step: 's1' },
    needs: ['currentTerm', 'log', 'RequestVote.term', 'RequestVote.lastLogIndex', 'RequestVote.lastLogTerm'],
  },
  'vote-is-for-current-log': {
    label: 'votes for an outdated log',
    hint: 'Are the last entries’ terms compared first and their indexes second, also after a snapshot?',
    lesson: { ...RESTRICTION, step: 'longest' },
    needs: [...GRANTS, 'currentTerm', 'log'],
  },
  'leader-has-quorum': {
    label: 'leads without a majority',
    hint: 'After each wait, does the server check that it still has the term and role that it had before?',
    lesson: { ...ELECTION, step: 'majority' },
    needs: GRANTS,
  },
  'leader-appends': {
    label: 'rewrites its log as leader',
    hint: 'Are the role and the term read under the same lock as the change to the log, and are earlier terms refused?',
    lesson: { ...REPLICATION, step: 'command' },
    needs: LOGS,
  },
  'request-shows-log': {
    label: 'misstates its log',
    hint: 'Do the entries begin right after prevLogIndex, also after a snapshot? Are they copied, and all fields read at once, while the server still leads?',
    lesson: { ...REPAIR, step: 'probe' },
    needs: REQUESTS,
  },
  'only-conflicts-are-deleted': {
    label: 'deletes matching entries',
    hint: 'Is the log cut only at an entry whose term differs? A late request or snapshot can be shorter than the log.',
    lesson: { ...REPLICATION, step: 'late' },
    needs: LOGS,
  },
  'follower-copies-leader': {
    label: 'departs from its leader’s log',
    hint: 'Does the handler adopt a later term, refuse an earlier one and compare prevLogTerm before it stores anything?',
    lesson: { ...REPAIR, step: 'conflict' },
    needs: LOGS,
  },
  'acknowledgment-is-true': {
    label: 'acknowledges wrongly',
    hint: 'Can the handler reply with success before it has checked the request and stored all of its entries?',
    lesson: { ...REPLICATION, step: 'previous' },
    needs: ACKNOWLEDGMENTS,
  },
  'entries-are-saved': {
    label: 'does not save its log',
    hint: 'Does every change of the log or the term lead to a save, and are both encoded and read back?',
    lesson: { ...LOST_WRITE, step: 'sync' },
    needs: ACKNOWLEDGMENTS,
  },
  'match-was-acknowledged': {
    label: 'counts a missing copy',
    hint: 'Is matchIndex computed from the request that was answered, and only if that request is from the current term?',
    lesson: { ...REPLICATION, step: 'enough' },
    needs: [...LOGS, 'matchIndex', 'commitIndex'],
  },
  'commit-has-quorum': {
    label: 'commits too early',
    hint: 'Does the leader require both a majority of saved copies and an entry of its current term?',
    lesson: { ...REPLICATION, step: 'enough' },
    needs: [...LOGS, 'commitIndex'],
  },
  'commit-is-known': {
    label: 'commits too far',
    hint: 'Does commitIndex advance only after the consistency check, and no further than the request’s last entry?',
    lesson: { ...REPLICATION, step: 'knows' },
    needs: [...LOGS, 'commitIndex'],
  },
  'snapshot-keeps-entries': {
    label: 'moves entries in a snapshot',
    name: 'A snapshot moves no entry',
    says: 'After a snapshot, every remaining entry has the index that it had before.',
    cite: 'Raft §7',
    hint: 'Is the position of the cut computed from the old offset, before that offset changes?',
    lesson: { ...SNAPSHOTS, step: 'fold' },
    needs: ['log'],
  },
  'applied-commands-agree': {
    label: 'applies a different command',
    name: 'State Machine Safety',
    says: 'All servers apply the same command at each index.',
    cite: 'Raft Fig. 3',
    hint: 'Is each command read from the log under the lock, and only up to commitIndex?',
    lesson: { ...REPLICATION, step: 'knows' },
    needs: [],
  },
  'applied-in-order': {
    label: 'applies out of order',
    name: 'Commands are applied in order',
    says: 'A server applies each committed command once, in the order of its log.',
    cite: 'Raft Fig. 2, All Servers',
    hint: 'Does a single thread hand over all commands and snapshots, and wait until each is taken? Can commitIndex or lastApplied fall?',
    lesson: { ...REPLICATION, step: 'knows' },
    needs: [],
  },
  ...DUTIES,
} satisfies Readonly<Record<string, Partial<RecordingCheck>>>;

export type CheckId = keyof typeof CHECKS;

export const CHECK_IDS = Object.keys(CHECKS) as readonly CheckId[];

export const checkOf = (id: CheckId): RecordingCheck => ({ ...coreLemmas[id]!, ...CHECKS[id] });
