/** A student's Raft as a protocol that can be tested, drawn and run in the lab. */
import { CodeError, type Program } from '../../../../api/handlers/program.ts';
import type { Declarations } from '../../../../engine/declarations.ts';
import type { Protocol } from '../../../../engine/protocol.ts';
import type { LogDisplay, NodeDisplay, Pointer, ViewModel } from '../../../../engine/view-model.ts';
import { listInWords } from '../../../../engine/words.ts';
import type { Node, World } from '../../../../engine/world.ts';
import { commitment, firstOf, leadership } from '../../../../protocols/kit/key-events.ts';
import { messageDisplay, verdictOf } from '../message-display.ts';
import { studentProtocol } from '../student-protocol.ts';
import { newCommand, requestsOf, sessionCommands } from './clients.ts';
import { historyAt, propertiesAt, type RaftHistory } from './properties.ts';
import {
  ELECTION,
  type RaftEntry,
  entriesOf,
  FIELDS,
  isSameEntry,
  nameOf,
  type RaftState,
  type RaftVariables,
  readCommand,
  STAGE,
  stateProblem,
} from './state.ts';

const declarations: Declarations<RaftState> = {
  role: ({ role }) => role,
  leads: ({ role }) => role === 'leader',
  // Students may add roles of their own, such as pre-candidate.
  isElecting: ({ role }) => role !== 'leader' && role !== 'follower',
  epoch: ({ currentTerm }) => currentTerm,
  log(state) {
    const entries = entriesOf(state);
    return {
      first: 1,
      last: entries.length,
      entry(index) {
        const entry = entries[index - 1];
        return entry && { value: valueOf(entry), epoch: entry.term };
      },
    };
  },
  committed: (state) => Math.min(state.commitIndex, entriesOf(state).length),
};

const valueOf = ({ command }: RaftEntry): string | null => (command ? nameOf(command) : null);

const committedEntry = commitment((_, history) => {
  const { committed } = history as RaftHistory;
  return {
    through: committed.length,
    at(index) {
      const entry = committed[index - 1];
      return entry && { command: valueOf(entry), epoch: entry.term };
    },
  };
});

function nodeDisplay({ up, state }: Node, { held }: World): Partial<NodeDisplay> {
  const { role, votedFor } = state as RaftState;
  if (!up) return { role: 'crashed' };
  if (role === 'leader') return {};
  return {
    ...(!held && { timer: ELECTION }),
    ...(typeof votedFor === 'string' && /^S\d$/.test(votedFor) && { badge: `voted ${votedFor}` }),
  };
}

const cellOf = ({ term, command }: RaftEntry) => ({
  epoch: term,
  ...(command ? { text: nameOf(command) } : { text: 'no-op', kind: 'noop' as const }),
});

function log({ state }: Node): LogDisplay {
  const entries = entriesOf(state as RaftState);
  const commit = Math.min((state as RaftState).commitIndex, entries.length);
  return {
    first: 1,
    last: entries.length,
    commit,
    commitName: 'commitIndex',
    applied: commit,
    cell: (index) => entries[index - 1] && { index, ...cellOf(entries[index - 1]!) },
  };
}

const decided: NonNullable<ViewModel['decided']> = (_, history) => {
  const { committed } = history as RaftHistory;
  return {
    word: 'committed',
    through: committed.length,
    at: (index) => committed[index - 1] && cellOf(committed[index - 1]!),
  };
};

/** The newest leader's `nextIndex`, if the student keeps one under Figure 2's name. */
function pointers({ nodes }: World): readonly Pointer[] {
  const [leader] = (nodes as readonly Node<RaftState & { readonly nextIndex?: unknown }>[])
    .filter(({ up, state }) => up && state.role === 'leader')
    .sort((a, b) => b.state.currentTerm - a.state.currentTerm);
  const next = leader?.state.nextIndex;
  const indexes = new Map<unknown, unknown>(next instanceof Map ? next : Object.entries(next ?? {}));
  return nodes.flatMap(({ id }): readonly Pointer[] => {
    const index = indexes.get(id) as number;
    const isShown = leader && id !== leader.id && Number.isInteger(index) && index > 0;
    return isShown && index <= leader.state.log.length + 1
      ? [{ kind: 'next', by: leader.id, on: id, index }]
      : [];
  });
}

/** Names up to two commands. */
const named = (commands: readonly unknown[]): string =>
  commands.length > 2 ? `${commands.length} entries` : listInWords(commands.map(nameOf));

function achievements(before: RaftState, after: RaftState): readonly string[] {
  const { role, currentTerm: term, votedFor } = after;
  const [old, now] = [entriesOf(before), entriesOf(after)];
  const differs = old.findIndex((entry, i) => !isSameEntry(entry, now[i]));
  const kept = differs < 0 ? old.length : differs;
  const commands = (entries: readonly RaftEntry[]): string => named(entries.map(({ command }) => command));
  const applied = after.$applied.slice(before.$applied.length);
  const replies = after.$replies.slice(before.$replies.length);
  const isNewTerm = term !== before.currentTerm;
  const hasVoted =
    role === 'follower' &&
    typeof votedFor === 'string' &&
    votedFor !== '' &&
    (votedFor !== before.votedFor || isNewTerm);
  return [
    role === 'leader' && (before.role !== role || isNewTerm) && `becomes leader of term ${term}`,
    role === 'candidate' && (before.role !== role || isNewTerm) && `becomes a candidate in term ${term}`,
    role === 'follower' && before.role !== role && 'steps down',
    role === 'follower' &&
      (hasVoted ? `votes for ${votedFor} in term ${term}` : isNewTerm && `moves to term ${term}`),
    kept < old.length && `deletes ${commands(old.slice(kept))}`,
    kept < now.length && `appends ${commands(now.slice(kept))}`,
    applied.length > 0
      ? `applies ${named(applied)}`
      : after.commitIndex > before.commitIndex && `commits index ${after.commitIndex}`,
    replies.length > 0 &&
      `replies to ${listInWords([...new Set(replies.map(({ command }) => nameOf(command)))].slice(0, 3))}`,
  ].filter((one) => one !== false);
}

export function raftProtocol(program: Program, stage: number): Protocol {
  if (!Object.hasOwn(program.timers, ELECTION))
    throw new CodeError({
      says: `The tests start elections with the timer "${ELECTION}". Add it to timers, or give your timer that name.`,
    });
  const commands = (world: World): readonly string[] =>
    stage < STAGE.replication ? [] : stage < STAGE.clients ? [newCommand(world)] : sessionCommands(world);
  return studentProtocol<RaftVariables>({ id: 'raft', name: 'Raft', fields: FIELDS }, program, {
    cite: 'Raft, Figure 2',
    epoch: 'term',
    server: { ...declarations, check: stateProblem, readCommand },
    achievements,
    history: historyAt(stage),
    properties: propertiesAt(stage),
    auxiliary: ['TERM', 'KEPT'],
    restarts: stage >= STAGE.crashes,
    requests: (world) => requestsOf(world, commands(world)),
    commands,
    keyEvent: stage >= STAGE.commitment ? firstOf(leadership, committedEntry) : leadership,
    isRefusal: ({ body }) => verdictOf(body) === false,
    viewModel: {
      nodeDisplay,
      log,
      pointers,
      messageDisplay: messageDisplay(program, 'term'),
      phaseOf: ({ body: { type } }) =>
        type === 'RequestVoteReply' ? 'votes' : type.endsWith('Reply') ? 'replies' : undefined,
      ...(stage >= STAGE.commitment && { decided }),
    },
  });
}
