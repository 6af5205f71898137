/** Reads that bypass the log: ReadIndex, follower reads and leases. */
import { type Effect, note, send, set } from '../../engine/effect.ts';
import { answerTo, isQuery } from '../kit/machine.ts';
import { readNote } from '../kit/reads.ts';
import {
  hasCommittedInItsTerm,
  isConfirmed,
  onMessage,
  type Plan,
  readsByLog,
  type Self,
  sendHeartbeats,
  whenever,
} from './shared-steps.ts';
import type { RaftBody, Read, ServerState } from './state.ts';

/**
 * The reads that can get a read index. Until a leader commits an entry of its term, its commitIndex may be
 * stale.
 */
const startableReads = (c: Self): readonly Read[] =>
  c.self.role === 'leader' && (hasCommittedInItsTerm(c.self) || !c.isEnabled('SW-READ-NOOP'))
    ? c.self.reads.filter(({ index }) => index === null)
    : [];

/** The first read whose index is applied and whose heartbeat round has confirmed the leadership. */
const servableRead = (c: Self): Read | undefined =>
  c.self.reads.find(
    ({ index, round }) =>
      index !== null && c.self.lastApplied >= index && (round === 0 || isConfirmed(c, round)),
  );

/** Gives new reads the current commitIndex, to be confirmed by heartbeat `round`. */
const withReadIndex = (c: Self, round: number): readonly Read[] =>
  c.self.reads.map((read) => (read.index === null ? { ...read, index: c.self.commitIndex, round } : read));

/**
 * Queues a read in place of the client's earlier ones. A repeated read keeps its index and round, or retries could
 * postpone it for ever, and a late one does not displace its successor.
 */
function queueRead({ reads }: ServerState, read: Omit<Read, 'index' | 'round'>): Plan {
  const isFromSame = ({ client, via }: Read): boolean => client === read.client && via === read.via;
  return reads.some((other) => isFromSame(other) && other.seq >= read.seq)
    ? []
    : [
        set<ServerState>({
          reads: [...reads.filter((other) => !isFromSame(other)), { ...read, index: null, round: 0 }],
        }),
      ];
}

/** The arrival of a read, and the ReadIndex exchange of a follower. */
export const readRequestRules = {
  'RD.1': onMessage('ClientRequest', {
    cite: 'Dissertation 6.4',
    when: (c) => c.self.role === 'leader' && !readsByLog(c) && isQuery(c.message.command),
    then: ({ self, message, from }) =>
      queueRead(self, { client: from, seq: message.seq, query: message.command }),
  }),

  // A follower read: the leader supplies the read index, and the follower answers from its own state.
  'RD.2': onMessage('ClientRequest', {
    cite: 'Dissertation 6.4',
    when: (c) =>
      c.self.role === 'follower' &&
      c.self.leaderId !== null &&
      c.options.followerReads === true &&
      !readsByLog(c) &&
      isQuery(c.message.command),
    then: ({ self, message, from }) => [
      ...queueRead(self, { client: from, seq: message.seq, query: message.command }),
      send(self.leaderId!, {
        type: 'ReadIndex',
        term: self.currentTerm,
        client: from,
        seq: message.seq,
      }),
    ],
  }),

  'RD.2a': onMessage('ReadIndex', {
    cite: 'Dissertation 6.4',
    when: ({ self, message }) => self.role === 'leader' && message.term === self.currentTerm,
    then: ({ self, message: { client, seq }, from }) =>
      queueRead(self, { client, seq, query: '', via: from }),
  }),

  'RD.2n': onMessage('ReadIndex', {
    cite: 'Dissertation 6.4',
    then: () => [note('ignored', { because: 'not leader' })],
  }),

  'RD.2r': onMessage('ReadIndexReply', {
    cite: 'Dissertation 6.4',
    then: ({ self, message }) => [
      set<ServerState>({
        reads: self.reads.map((read) =>
          read.client === message.client && read.seq === message.seq && read.index === null
            ? { ...read, index: message.index }
            : read,
        ),
      }),
    ],
  }),
};

/** Condition-triggered rules that confirm and serve reads. */
export const readRules = {
  // No other leader can be elected while the lease runs (RD.3l), so the read needs no round of heartbeats.
  'RD.3': whenever({
    cite: 'Dissertation 6.4.1',
    when: (c) => c.isRunning('lease') && startableReads(c).length > 0,
    then: (c) => [
      set<ServerState>({ reads: withReadIndex(c, 0) }),
      note('reads at', { at: c.self.commitIndex }),
    ],
  }),

  // Linearizability: a deposed leader's commitIndex misses its successor's writes. A majority that answers a
  // round begun after the read arrived includes a voter of any successor, so there was none at that time.
  'RD.1c': whenever({
    cite: 'Dissertation 6.4',
    when: (c) => startableReads(c).length > 0,
    then: (c): Plan => {
      const isChecked = c.isEnabled('SW-READ-CONFIRM');
      const self = { ...c.self, reads: withReadIndex(c, isChecked ? c.self.whileLeader.round + 1 : 0) };
      return [
        set<ServerState>({ reads: self.reads }),
        note('reads at', { at: c.self.commitIndex }),
        ...(isChecked ? sendHeartbeats(c, self) : []),
      ];
    },
  }),

  // The read index covers every write that finished before the read began, and the state machine has reached
  // it.
  'RD.1f': whenever({
    cite: 'Dissertation 6.4',
    when: (c) => servableRead(c) !== undefined,
    then: (c): readonly Effect<ServerState, RaftBody>[] => {
      const read = servableRead(c)!;
      const { self, id } = c;
      const reads = self.reads.filter((other) => other !== read);
      if (read.via !== undefined) {
        return [
          set<ServerState>({ reads }),
          send(read.via, {
            type: 'ReadIndexReply',
            term: self.currentTerm,
            client: read.client,
            seq: read.seq,
            index: read.index!,
          }),
        ];
      }
      const response = answerTo(read.query, self.machine);
      return [
        set<ServerState>({ reads }),
        send(read.client, {
          type: 'ClientReply',
          seq: read.seq,
          status: 'ok',
          response,
          leaderHint: self.role === 'leader' ? id : self.leaderId,
        }),
        readNote(read.client, read.seq, self.lastApplied, response),
      ];
    },
  }),
};
