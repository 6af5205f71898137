/** Client requests at a server: appending and applying them, with sessions and deduplication. */
import { type Effect, note, send, set } from '../../engine/effect.ts';
import type { ClientReply } from '../kit/client.ts';
import { execution, type Session } from '../kit/machine.ts';
import { appendEntry, FIG2, onCommand, onMessage, type Self, whenever } from './shared-steps.ts';
import type { Entry, RaftBody, ServerState } from './state.ts';

/** The request number of a registration. Ordinary requests start at 1. */
export const REGISTRATION = 0;

/** The state change and reply from applying an entry. */
interface Outcome {
  readonly patch: Partial<ServerState>;
  readonly response: string;
  readonly status: ClientReply['status'];
  readonly what: 'executed' | 'repeated' | 'expired' | 'registered';
  /** The id of the session that a registration opened. */
  readonly session?: number;
}

const nothing: Outcome = { patch: {}, response: '', status: 'ok', what: 'executed' };

/**
 * Adds or updates a session, evicting the least recently used if there are too many. Use is measured by log
 * index, so all servers evict the same one.
 */
function withSession(
  sessions: ServerState['sessions'],
  client: string,
  session: Session,
  most: number,
): ServerState['sessions'] {
  const all = { ...sessions, [client]: session };
  const names = Object.keys(all);
  if (names.length <= most) return all;
  const oldest = names.reduce((a, b) => ((all[a]!.used ?? 0) <= (all[b]!.used ?? 0) ? a : b));
  const { [oldest]: _, ...rest } = all;
  return rest;
}

/** Applies a log entry, checking the client's session if sessions are enabled. */
export function outcomeOf(entry: Entry, index: number, c: Self): Outcome {
  if (entry.noop || entry.members) return nothing;
  const { self } = c;
  const most = c.options.sessions as number;
  const session = entry.client === undefined ? undefined : self.sessions[entry.client];
  if (most > 0 && entry.client !== undefined) {
    if (entry.seq === REGISTRATION) {
      // A repeated registration finds its session open, and must not make it forget a request.
      const opened = { id: index, seq: 0, response: '', ...session, used: index };
      const sessions = withSession(self.sessions, entry.client, opened, most);
      return {
        ...nothing,
        patch: { sessions },
        response: 'registered',
        what: 'registered',
        session: opened.id,
      };
    }
    // A late registration may have opened another session, which cannot know what the expired one executed.
    if (!session || session.id !== entry.session)
      return { ...nothing, status: 'session expired', what: 'expired' };
  }
  const once = c.isEnabled('SW-DEDUP') && c.isEnabled('SW-SESSION');
  const { patch, response, fresh } = execution(entry, self, once, c.options.fencing === true);
  const what = fresh ? 'executed' : 'repeated';
  if (most === 0 || entry.client === undefined) return { ...nothing, patch, response, what };
  const now = { ...session!, ...patch.sessions?.[entry.client], used: index };
  const sessions = withSession(self.sessions, entry.client, now, most);
  return { ...nothing, patch: { ...patch, sessions }, response, what };
}

/** The index of a request in the uncompacted log; 0 if absent. */
function indexOfRequest({ log }: ServerState, client: string, seq: number): number {
  for (let i = log.length; i > log.base; i--) {
    const entry = log.at(i)!;
    if (entry.client === client && entry.seq === seq) return i;
  }
  return 0;
}

/** The index at which the leader has appended a request in its own term and not yet applied it; 0 if there is none. */
function pendingIndex(self: ServerState, client: string, seq: number): number {
  const index = indexOfRequest(self, client, seq);
  return index > self.lastApplied && self.log.at(index)!.term === self.currentTerm ? index : 0;
}

/** Requests during a leadership transfer. */
export const duringTransferRules = {
  'CL.1t': onMessage('ClientRequest', {
    cite: 'Dissertation 3.10',
    when: ({ self }) => self.role === 'leader' && self.whileLeader.transfer !== null,
    then: ({ message, from }) => [
      send(from, {
        type: 'ClientReply',
        seq: message.seq,
        status: 'not leader',
        response: '',
        leaderHint: null,
      }),
      note('refused', { about: from, because: 'handing over' }),
    ],
  }),
};

/** Requests that go through the log. */
export const requestRules = {
  // Only with SW-SESSION off: it looks for duplicates in the log, which fails once that is compacted.
  'CL.5f': onMessage('ClientRequest', {
    cite: 'Variant of Raft §8',
    when: (c) =>
      c.self.role === 'leader' &&
      !c.isEnabled('SW-SESSION') &&
      c.message.seq !== REGISTRATION &&
      indexOfRequest(c.self, c.from, c.message.seq) > 0,
    then: ({ self, from, message, id }) => [
      ...(indexOfRequest(self, from, message.seq) > self.lastApplied
        ? []
        : [
            send(from, {
              type: 'ClientReply' as const,
              seq: message.seq,
              status: 'ok' as const,
              response: self.sessions[from]?.response ?? '',
              leaderHint: id,
            }),
          ]),
      note('found', { about: from, at: indexOfRequest(self, from, message.seq) }),
    ],
  }),

  // The leader replies once it applies that entry. One from an earlier term does not count, because only a new entry can commit it.
  'CL.5r': onMessage('ClientRequest', {
    cite: 'Variant of Raft §8',
    when: ({ self, options, from, message }) =>
      options.skipRetries === true && self.role === 'leader' && pendingIndex(self, from, message.seq) > 0,
    then: ({ self, from, message }) => [
      note('found', { about: from, at: pendingIndex(self, from, message.seq) }),
    ],
  }),

  // Leader Append-Only: a leader never changes an entry, so an index and a term identify one command.
  'SRV.L2': onMessage('ClientRequest', {
    cite: `${FIG2}, Leaders 2; §8`,
    when: ({ self }) => self.role === 'leader',
    then: (c) =>
      appendEntry(c, {
        term: c.self.currentTerm,
        command: c.message.command,
        client: c.from,
        seq: c.message.seq,
        ...(c.message.session !== undefined && { session: c.message.session }),
      }),
  }),

  'CL.1s': onMessage('ClientRequest', {
    cite: 'Raft §8',
    then: ({ self, message, from }) => [
      send(from, {
        type: 'ClientReply',
        seq: message.seq,
        status: 'not leader',
        response: '',
        leaderHint: self.leaderId,
      }),
      note('refused', { about: from, because: 'not leader' }),
    ],
  }),
};

/** Commands submitted directly to a server. */
export const manualRules = {
  'SRV.L2h': onCommand({
    cite: `${FIG2}, Leaders 2`,
    when: ({ self }) => self.role === 'leader' && self.whileLeader.transfer === null,
    then: (c) => appendEntry(c, { term: c.self.currentTerm, command: c.command }),
  }),

  'CL.1h': onCommand({
    cite: 'Raft §8',
    then: ({ self }) => [
      note('refused', { because: 'not leader', ...(self.leaderId && { about: self.leaderId }) }),
    ],
  }),
};

/** Applying committed entries. */
export const applyRules = {
  // State Machine Safety: committed entries are the same everywhere, and every server applies them in index
  // order. A retried request may be in the log twice. Sessions are part of the replicated state, so all
  // servers skip the same copy.
  'SRV.A1': whenever({
    cite: `${FIG2}, All Servers 1; §5.3`,
    when: ({ self }) => self.commitIndex > self.lastApplied,
    then: (c) => {
      const index = c.self.lastApplied + 1;
      const entry = c.self.log.at(index);
      if (!entry) return [set<ServerState>({ lastApplied: index })];
      const { patch, response, status, what, session } = outcomeOf(entry, index, c);
      const plan: Effect<ServerState, RaftBody>[] = [set<ServerState>({ ...patch, lastApplied: index })];
      plan.push(note(what, { at: index, ...(entry.client && { about: entry.client }) }));
      if (c.self.role === 'leader' && entry.client !== undefined) {
        plan.push(
          send(entry.client, {
            type: 'ClientReply',
            seq: entry.seq!,
            status,
            response,
            leaderHint: c.id,
            ...(session !== undefined && { session }),
          }),
        );
        if (status === 'ok') plan.push(note('answered', { about: entry.client, at: index }));
      }
      return plan;
    },
  }),
};
