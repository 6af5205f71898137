/** Translates one test from its author's names into the terms of Figure 2. */
import type { RecordedEntry } from '../log-tree.ts';
import type { OwnEvent, OwnRequest, OwnTest } from '../reading/reader.ts';
import { clipped } from '../reading/shapes.ts';
import type { RecordedCall, RecordedEvent, RecordedReply, RecordedRun, RecordedState } from '../run.ts';
import { changeByCompaction } from './compaction.ts';
import { NONE_SENT, type RaftDialect } from './dialect.ts';
import type { RaftField } from './names.ts';
import { commandText, entryIn, listIn, numberIn, valueIn } from './own-server.ts';
import { StateTranslator } from './states.ts';

const STATE_FIELDS = ['currentTerm', 'votedFor', 'role', 'log', 'commitIndex', 'matchIndex'] as const;

function callOf(
  { from, to, type, body }: OwnRequest,
  sent: number,
  { mapping, shift, first, isPreVote }: RaftDialect,
): RecordedCall {
  const number = (field: RaftField, plus = 0): number | undefined => numberIn(body, mapping[field], plus);
  if (type === mapping.AppendEntries.name) {
    const list = mapping['AppendEntries.entries'];
    const previous = number('AppendEntries.prevLogIndex', shift.index);
    return {
      sent,
      from,
      to,
      rpc: 'AppendEntries',
      name: 'AppendEntries',
      term: number('AppendEntries.term'),
      // Some programs write -1 for "none". With a placeholder, the request then carries that too.
      logIndex: previous === -1 && first === 1 ? 0 : previous,
      logTerm: number('AppendEntries.prevLogTerm'),
      entries: list.name === undefined ? undefined : listIn(body, list).length,
      leaderCommit: number('AppendEntries.leaderCommit', shift.commitIndex),
    };
  }
  if (type === mapping.RequestVote.name) {
    const rpc = isPreVote(body) ? undefined : 'RequestVote';
    const [logIndex, logTerm] = [
      number('RequestVote.lastLogIndex', shift.lastLogIndex),
      number('RequestVote.lastLogTerm'),
    ];
    return {
      sent,
      from,
      to,
      rpc,
      name: rpc ?? 'PreVote',
      term: number('RequestVote.term'),
      logIndex,
      logTerm,
    };
  }
  if (type !== mapping.InstallSnapshot.name)
    return { sent, from, to, rpc: undefined, name: clipped(type.split('.').at(-1)!, 30) };
  const [term, logIndex] = [
    number('InstallSnapshot.term'),
    number('InstallSnapshot.lastIncludedIndex', shift.index),
  ];
  return { sent, from, to, rpc: 'InstallSnapshot', name: 'InstallSnapshot', term, logIndex };
}

/** Earlier versions ignored a `source` in messages, so it may be of any kind. */
const sourceIn = ({ source }: { readonly source?: unknown }): string | undefined =>
  typeof source === 'string' && source !== '' ? clipped(source) : undefined;

function replyOf(
  { type }: OwnRequest,
  { rpc }: RecordedCall,
  event: Extract<OwnEvent, { kind: 'reply' }>,
  { mapping, shift }: RaftDialect,
): RecordedReply {
  const { body } = event;
  const field =
    type === mapping.AppendEntries.name
      ? mapping['AppendEntriesReply.success']
      : type === mapping.RequestVote.name
        ? mapping['RequestVoteReply.voteGranted']
        : undefined;
  return {
    isYes: field?.name === undefined ? undefined : Boolean(valueIn(body, field)),
    term: rpc && numberIn(body, mapping[`${rpc}Reply.term`]),
    source: sourceIn(event),
    matchIndex: numberIn(body, mapping['AppendEntriesReply.matchIndex'], shift.index),
  };
}

export function translate(test: OwnTest, dialect: RaftDialect): RecordedRun {
  const states = new StateTranslator(dialect, test.servers);
  const latest: (RecordedState | undefined)[] = [];
  const calls = new Map<OwnRequest | undefined, { readonly call: RecordedCall; reply?: RecordedReply }>();
  const unreliable = new Map<RaftField, string>();
  const doubt = (field: RaftField, why: string): void => {
    if (!unreliable.has(field)) unreliable.set(field, `${dialect.mapping[field].name} ${why}`);
  };
  for (const { field, name, remark } of Object.values(dialect.mapping))
    if (name === undefined) {
      const rpc = /^(RequestVote|AppendEntries)/.exec(field)?.[0];
      unreliable.set(
        field,
        rpc && !dialect.mapping[rpc as RaftField].name
          ? dialect.mapping[rpc as RaftField].remark === NONE_SENT
            ? `no server sent ${rpc}`
            : `no request was recognized as ${rpc}`
          : remark && !/^(not found|switched off|it could be|none)/.test(remark)
            ? `your field ${remark}`
            : `${field} is not mapped`,
      );
    }

  let hasMoved = false;

  function translated(event: OwnEvent, at: number): RecordedEvent {
    const { kind, line, time } = event;
    switch (kind) {
      case 'start':
        latest[event.node] = undefined;
        return { kind, line, time, node: event.node, isRestart: states.start(event.node) };
      case 'crash':
        return { kind, line, time, node: event.node };
      case 'link':
        return { kind, line, time, node: event.from, to: event.to, up: event.up };
      case 'stuck':
        return { kind, line, time, node: event.node, thread: event };
      case 'apply':
        return {
          kind,
          line,
          time,
          node: event.node,
          index: event.index,
          command: event.snapshot ? undefined : commandText(event.command),
        };
      case 'save':
        return {
          kind,
          line,
          time,
          node: event.node,
          state: event.set ? states.update(event.node, event.set, line, false) : undefined,
        };
      case 'state': {
        const { node, set, unlocked, request } = event;
        const before = latest[node];
        const state = (latest[node] = states.update(node, set, line, true));
        const changed =
          before && request?.to !== node ? changeByCompaction(before, state, states.logs) : undefined;
        const moved = dialect.offset?.isConfirmed ? changed?.moved : undefined;
        hasMoved ||= moved !== undefined;
        if (changed && !hasMoved) doubt('log', 'holds other entries after a snapshot than before it');
        for (const field of STATE_FIELDS) {
          if (state[field] === undefined && field !== 'matchIndex')
            doubt(field, 'cannot be read in some states');
          else if (unlocked && before && state[field] !== before[field])
            doubt(field, 'changes outside the server’s lock');
        }
        return {
          kind,
          line,
          time,
          node,
          before,
          state,
          cause: calls.get(request)?.call,
          moved,
          source: sourceIn(event),
        };
      }
      case 'send': {
        const call = Object.assign(callOf(event, at, dialect), { source: sourceIn(event) });
        calls.set(event, { call });
        return { kind, line, time, node: call.from, call, reply: undefined };
      }
      default: {
        const known = calls.get(event.request)!;
        const { call } = known;
        const reply = kind === 'reply' ? replyOf(event.request!, call, event, dialect) : known.reply;
        // Of the replies to a duplicated request, the caller may get any.
        if (reply && !known.reply?.isYes) known.reply = reply;
        return {
          kind,
          line,
          time,
          node: kind === 'deliver' || kind === 'reply' ? call.to : call.from,
          call,
          reply,
        };
      }
    }
  }

  const own = test.events.filter(
    (event) => event.kind !== 'link' || Math.max(event.from, event.to) < test.servers,
  );

  function entriesOf({ sent }: RecordedCall, most: number): readonly RecordedEntry[] {
    const { mapping } = dialect;
    const entries = listIn((own[sent] as OwnRequest).body, mapping['AppendEntries.entries']).take(most);
    const isComparable = entries.every((entry) => valueIn(entry, mapping['entry.term']) !== undefined);
    return isComparable ? entries.map((entry) => entryIn(entry, mapping)) : [];
  }

  return { ...test, events: own.map(translated), logs: states.logs, entriesOf, unreliable };
}
