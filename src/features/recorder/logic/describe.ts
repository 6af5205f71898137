/** Puts a recorded event into a sentence. */
import { listInWords } from '../../../engine/words.ts';
import { commonPrefix } from '../../../protocols/raft/lemmas/observation.ts';
import { type RecordedLogs, TreeLog } from './log-tree.ts';
import { clipped } from './reading/shapes.ts';
import {
  type RecordedCall,
  type RecordedEvent,
  type RecordedReply,
  type RecordedState,
  serverName,
} from './run.ts';

export const secondsInWords = (ms: number): string => `${(ms / 1000).toFixed(3)} s`;

/** `0.3 s`, or `40 ms` */
export const durationInWords = (ms: number): string =>
  ms < 250 ? `${Math.round(ms)} ms` : `${(ms / 1000).toFixed(1)} s`;

export const entryRange = (from: number, to: number): string =>
  from === to ? `entry ${from}` : `entries ${from}–${to}`;

const present = (parts: readonly (string | false | undefined)[]): readonly string[] =>
  parts.filter((part) => typeof part === 'string');

/** `term 2, entries 4–5, leaderCommit 3` */
export function requestContents({
  rpc,
  term,
  logIndex,
  logTerm,
  entries,
  leaderCommit,
}: RecordedCall): string {
  const placed = (index: number): string | undefined => {
    if (rpc === 'InstallSnapshot') return `through index ${index}`;
    if (rpc !== 'AppendEntries')
      return index > 0
        ? `last entry ${index}${logTerm === undefined ? '' : ` of term ${logTerm}`}`
        : 'empty log';
    return entries
      ? entryRange(index + 1, index + entries)
      : `${entries === 0 ? 'no entries, ' : ''}prevLogIndex ${index}`;
  };
  return present([
    term !== undefined && `term ${term}`,
    logIndex !== undefined && placed(logIndex),
    leaderCommit! > 0 && `leaderCommit ${leaderCommit}`,
  ]).join(', ');
}

export const answerInWords = ({ rpc }: RecordedCall, reply: RecordedReply | undefined): string =>
  reply?.isYes === undefined
    ? 'reply'
    : rpc === 'AppendEntries'
      ? reply.isYes
        ? 'acknowledgment'
        : 'rejection'
      : reply.isYes
        ? 'vote'
        : 'refusal';

function persistentState({ currentTerm, votedFor, log }: RecordedState, logs: RecordedLogs): string {
  const parts = present([
    currentTerm !== undefined && `term ${currentTerm}`,
    votedFor !== undefined && (votedFor ? `a vote for ${votedFor}` : 'no vote'),
    log !== undefined && (logs.lengthOf(log) > 0 ? entryRange(1, logs.lengthOf(log)) : 'an empty log'),
  ]);
  return listInWords(parts) || 'its state';
}

/** What a server did, each to follow its name. */
export function changesInWords(
  node: number,
  before: RecordedState,
  after: RecordedState,
  logs: RecordedLogs,
): readonly string[] {
  const { currentTerm: term, role, votedFor, commitIndex, lastIncludedIndex } = after;
  const [old, now] = [before, after].map(({ log = 0 }) => new TreeLog(logs, log)) as [TreeLog, TreeLog];
  const kept =
    before.log === undefined || after.log === undefined
      ? Infinity
      : Math.max(commonPrefix(old, now), lastIncludedIndex);
  const isNewTerm = term !== before.currentTerm;
  const matches = role === 'leader' && before.role === role ? (after.matchIndex ?? []) : [];
  return present([
    isNewTerm && `moves to term ${term}`,
    role !== before.role &&
      (role === 'follower' ? 'steps down' : role === 'leader' ? 'becomes leader' : 'becomes a candidate'),
    votedFor !== before.votedFor &&
      (votedFor ? `sets votedFor to ${votedFor}` : !isNewTerm && 'clears votedFor'),
    lastIncludedIndex !== before.lastIncludedIndex && `keeps a snapshot through index ${lastIncludedIndex}`,
    kept < old.length && `deletes ${entryRange(kept + 1, old.length)}`,
    kept < now.length && `appends ${entryRange(kept + 1, now.length)}`,
    ...matches.map(
      (index, peer) =>
        peer !== node &&
        index !== before.matchIndex?.[peer] &&
        `sets ${serverName(peer)}’s matchIndex to ${index}`,
    ),
    commitIndex !== before.commitIndex && `sets commitIndex to ${commitIndex}`,
  ]);
}

function predicateOf(event: RecordedEvent, logs: RecordedLogs): string {
  switch (event.kind) {
    case 'start':
      return event.isRestart ? 'restarts' : 'starts';
    case 'crash':
      return 'crashes';
    case 'link':
      return `${event.up ? 'can' : 'cannot'} reach ${serverName(event.to)} from now on`;
    case 'stuck':
      return event.thread.lock === undefined
        ? `enters ${event.thread.function ?? 'a function'}`
        : `takes its lock ${event.thread.lock}`;
    case 'save':
      return `saves ${event.state ? persistentState(event.state, logs) : 'its state'}`;
    case 'apply':
      return event.command === undefined
        ? `hands its service a snapshot through index ${event.index}`
        : `applies “${clipped(event.command, 24)}” at index ${event.index}`;
    case 'state':
      if (!event.before) return `begins with ${persistentState(event.state, logs)}`;
      return (
        listInWords(changesInWords(event.node, event.before, event.state, logs)) ||
        'changes only other variables'
      );
    default: {
      const { kind, call, reply } = event;
      const [from, to, contents] = [serverName(call.from), serverName(call.to), requestContents(call)];
      const request = contents ? `${call.name} (${contents})` : call.name;
      if (kind === 'send') return `sends ${request} to ${to}`;
      if (kind === 'deliver') return `receives ${request} from ${from}`;
      if (kind === 'return' && call.rpc === 'RequestVote' && call.term !== undefined)
        return `receives ${to}’s ${answerInWords(call, reply)} for term ${call.term}`;
      if (kind === 'reply') return `sends its ${answerInWords(call, reply)} to ${from}`;
      return kind === 'drop'
        ? `gets no reply from ${to} to ${request}`
        : `receives ${to}’s ${answerInWords(call, reply)} ${reply?.isYes === undefined ? 'to' : 'in answer to'} ${request}`;
    }
  }
}

export const describeEvent = (event: RecordedEvent, logs: RecordedLogs): string =>
  `${serverName(event.node)} ${predicateOf(event, logs)}.`;
