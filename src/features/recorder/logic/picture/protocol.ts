/** A recorded Raft as a protocol that has no rules, and only tells the views how to draw its states and messages. */
import type { Protocol } from '../../../../engine/protocol.ts';
import type { Kind } from '../../../../engine/rule.ts';
import type { LogDisplay, MessageDisplay, NodeDisplay } from '../../../../engine/view-model.ts';
import type { Body, Message, Node } from '../../../../engine/world.ts';
import { buildProtocol } from '../../../../protocols/kit/protocol.ts';
import { answerInWords, entryRange, requestContents } from '../describe.ts';
import type { RecordedLogs } from '../log-tree.ts';
import { type RecordedCall, type RecordedReply, serverName } from '../run.ts';
import type { ServerSnapshot } from './excerpt.ts';

const PHASES = { RequestVote: 'election', AppendEntries: 'entries', InstallSnapshot: 'snapshot' };

export interface RecordedBody extends Body {
  readonly call: RecordedCall;
  readonly reply: RecordedReply | undefined;
}

function messageDisplay({ from, to, body }: Message): MessageDisplay {
  const { call, reply } = body as RecordedBody;
  const { name, rpc, term, logIndex, entries } = call;
  if (reply) {
    const answer = answerInWords(call, reply);
    const says = `${from} to ${to}: ${answer}.`;
    if (reply.isYes === undefined)
      return { says, label: answer, glyph: '·', shape: 'success', tone: 'plain' };
    if (!reply.isYes) return { says, label: '✕ no', glyph: '✕', shape: 'refusal', tone: 'bad' };
    const through = Math.min(logIndex! + entries!, reply.matchIndex ?? Infinity);
    const label =
      rpc !== 'AppendEntries'
        ? `✓ vote${term === undefined ? '' : `, term ${term}`}`
        : through > 0
          ? `✓ through ${through}`
          : '✓';
    return { says, label, glyph: '✓', shape: 'success', tone: 'ok' };
  }
  const common = {
    says: `${from} to ${to}: ${[name, requestContents(call)].filter(Boolean).join(', ')}.`,
    ...(term === undefined ? { tone: 'accent' as const } : { tone: 'epoch' as const, epoch: term }),
  };
  if (entries === 0)
    return {
      ...common,
      label: logIndex! > 0 ? `heartbeat after ${logIndex}` : 'heartbeat',
      glyph: '♥',
      shape: 'heartbeat',
    };
  const label =
    entries && logIndex !== undefined
      ? entryRange(logIndex + 1, logIndex + entries)
      : term === undefined
        ? name
        : `${name}, term ${term}`;
  return { ...common, label, glyph: name, shape: 'request' };
}

function nodeDisplay({ state: snapshot }: Node): Partial<NodeDisplay> {
  const {
    state: { role, votedFor, currentTerm },
    disk,
  } = snapshot as ServerSnapshot;
  if (!votedFor || role === 'leader') return {};
  const isUnsaved = disk && (disk.votedFor !== votedFor || disk.currentTerm !== currentTerm);
  return { badge: `voted ${votedFor}${isUnsaved ? ', unsaved' : ''}` };
}

function logDisplay({ state }: ServerSnapshot, logs: RecordedLogs): LogDisplay {
  const { log = 0, lastIncludedIndex, commitIndex = 0 } = state;
  const last = logs.lengthOf(log);
  const commit = Math.min(commitIndex, last);
  const folded = logs.entryAt(log, lastIncludedIndex);
  return {
    first: folded ? lastIncludedIndex + 1 : 1,
    last,
    commit,
    commitName: 'commitIndex',
    applied: commit,
    ...(folded && {
      snapshot: { index: lastIncludedIndex, epoch: folded.term, values: [], sessions: [], members: [] },
    }),
    cell(index) {
      const entry = logs.entryAt(log, index);
      return (
        entry && {
          index,
          epoch: entry.term,
          text: entry.command.length > 5 ? `…${entry.command.slice(-3)}` : entry.command,
        }
      );
    },
  };
}

export function recordedRaft(logs: RecordedLogs, servers: number): Protocol {
  const server: Kind<ServerSnapshot> = {
    letter: 'S',
    names: Array.from({ length: servers }, (_, node) => serverName(node)),
    initial: () => ({ up: true, state: { lastIncludedIndex: 0 }, disk: undefined, cuts: 0 }),
    durable: () => [],
    timers: () => ({}),
    rules: {},
    role: ({ state }) => state.role ?? 'server',
    epoch: ({ state }) => state.currentTerm,
    committed: ({ state }) => state.commitIndex ?? 0,
    log: ({ state: { log = 0, lastIncludedIndex } }) => ({
      first: lastIncludedIndex + 1,
      last: logs.lengthOf(log),
      entry(index) {
        const entry = logs.entryAt(log, index);
        return entry && { value: entry.command, epoch: entry.term };
      },
    }),
  };
  return buildProtocol({
    id: 'recorded-raft',
    title: 'A recorded Raft',
    cite: 'Raft, Figure 2',
    epoch: 'term',
    kinds: { server },
    properties: {},
    scenarios: [],
    viewModel: {
      nodeDisplay,
      messageDisplay,
      log: ({ state }) => logDisplay(state as ServerSnapshot, logs),
      phaseOf({ body }) {
        const { call, reply } = body as RecordedBody;
        if (reply) return call.rpc === 'RequestVote' ? 'votes' : 'replies';
        // The names of the RPCs are too long for a phone.
        return call.entries === 0 || !call.rpc ? undefined : PHASES[call.rpc];
      },
    },
  });
}
