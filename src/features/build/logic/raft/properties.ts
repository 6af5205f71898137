/** The safety properties of Figure 3 of the Raft paper, judged from a student's documented state. */
import type { RunEvent } from '../../../../engine/event.ts';
import type { History, Property } from '../../../../engine/property.ts';
import { plural } from '../../../../engine/words.ts';
import type { Node, NodeId } from '../../../../engine/world.ts';
import { type Change, changedServer, propertyOf } from '../../../../protocols/kit/judging.ts';
import { type ExerciseFinding, finding } from '../finding.ts';
import { formatValue } from '../format-value.ts';
import { lastSent, maySend } from './clients.ts';
import {
  type RaftEntry,
  entriesOf,
  isSameEntry,
  nameOf,
  type RaftState,
  readCommand,
  STAGE,
} from './state.ts';

type Server = Node<RaftState>;

export interface RaftHistory {
  /** The first leader of each term. */
  readonly leaders: Readonly<Record<number, NodeId>>;
  /** Each entry as it was first committed, by whom, and in which term. */
  readonly committed: readonly (RaftEntry & { readonly by: NodeId; readonly inTerm: number })[];
  /** The servers that have restarted. */
  readonly restarted: readonly NodeId[];
  /** False once a client has broken the rules of this stage. No order of commands is promised after that. */
  readonly isOrderly: boolean;
}

export const historyAt = (stage: number): History<RaftHistory> => ({
  start: () => ({ leaders: {}, committed: [], restarted: [], isOrderly: true }),
  next(was, event) {
    const { action, before } = event;
    let history = was;
    if (action.kind === 'command') {
      const { client, seq } = readCommand(action.command);
      const isAllowed =
        maySend(before, action.command) && (stage >= STAGE.clients || seq > lastSent(before, client));
      if (!isAllowed) history = { ...history, isOrderly: false };
    }
    if (action.kind === 'restart' && !history.restarted.includes(action.node))
      history = { ...history, restarted: [...history.restarted, action.node] };
    const server = changedServer<Server>(event)?.is;
    if (!server?.up) return history;
    const { role, currentTerm, commitIndex } = server.state;
    if (role === 'leader' && !(currentTerm in history.leaders))
      history = { ...history, leaders: { ...history.leaders, [currentTerm]: server.id } };
    if (commitIndex <= history.committed.length) return history;
    const added = entriesOf(server.state).slice(history.committed.length, commitIndex);
    const committed = [
      ...history.committed,
      ...added.map((entry) => ({ ...entry, by: server.id, inTerm: currentTerm })),
    ];
    return { ...history, committed };
  },
});

type Judge = (change: Change<Server>, history: RaftHistory, event: RunEvent) => ExerciseFinding | undefined;

const entryInWords = ({ command, term }: RaftEntry): string => `${nameOf(command)} of term ${term}`;

const serversIn = ({ after }: RunEvent): readonly Server[] => after.nodes as readonly Server[];

const electionSafety: Judge = ({ is: { id, state } }, { leaders }) =>
  state.role === 'leader' && leaders[state.currentTerm] !== id
    ? finding(
        [leaders[state.currentTerm]!, id],
        `${leaders[state.currentTerm]} and ${id} both became leader of term ${state.currentTerm}.`,
      )
    : undefined;

const termsGrow: Judge = ({ was, is }) =>
  was.up && is.state.currentTerm < was.state.currentTerm
    ? finding(
        [is.id],
        `${is.id} went back from term ${was.state.currentTerm} to term ${is.state.currentTerm}.`,
      )
    : undefined;

const logMatching: Judge = ({ was, is }, _, event) => {
  if (was.state.log === is.state.log) return undefined;
  const mine = entriesOf(is.state);
  for (const other of serversIn(event)) {
    const theirs = entriesOf(other.state);
    const last = mine.findLastIndex(({ term }, i) => theirs[i]?.term === term);
    const first = mine.findIndex((entry, i) => i <= last && !isSameEntry(entry, theirs[i]));
    if (first < 0) continue;
    const [a, b] = [mine[first]!, theirs[first]!];
    return finding(
      [is.id, other.id, nameOf(a.command), nameOf(b.command)],
      a.term === b.term
        ? `At index ${first + 1}, ${is.id} has ${nameOf(a.command)} and ${other.id} has ${nameOf(b.command)}, both of term ${a.term}.`
        : `${is.id} and ${other.id} agree at index ${last + 1}, but not before it: at index ${first + 1}, ${is.id} has ${entryInWords(a)} and ${other.id} has ${entryInWords(b)}.`,
    );
  }
  return undefined;
};

/** Covers Leader Append-Only, and a follower that takes back what it has acknowledged. */
const entriesKept: Judge = ({ was, is }, _, event) => {
  if (was.state.log === is.state.log || !was.up) return undefined;
  const leader = (event.before.nodes as readonly Server[]).find(
    ({ up, state }) => up && state.role === 'leader' && state.currentTerm === is.state.currentTerm,
  );
  if (!leader) return undefined;
  const [old, now, leaders] = [entriesOf(was.state), entriesOf(is.state), entriesOf(leader.state)];
  const lost = old.findIndex((entry, i) => isSameEntry(entry, leaders[i]) && !isSameEntry(entry, now[i]));
  if (lost < 0) return undefined;
  const deleted = `${is.id} deleted ${nameOf(old[lost]!.command)} at index ${lost + 1}`;
  return finding(
    [is.id, leader.id, nameOf(old[lost]!.command)],
    leader.id === is.id
      ? `${deleted} while it was the leader.`
      : `${deleted}, although its leader, ${leader.id}, has the same entry there.`,
  );
};

const leaderCompleteness: Judge = ({ was, is }, { committed, restarted }, event) => {
  if (was.state.role === is.state.role && was.state.commitIndex === is.state.commitIndex) return undefined;
  for (const { id, up, state } of serversIn(event)) {
    if (!up || state.role !== 'leader') continue;
    const entries = entriesOf(state);
    const lost = committed.findIndex(
      (one, i) => one.inTerm < state.currentTerm && !isSameEntry(one, entries[i]),
    );
    if (lost < 0) continue;
    const commit = `${committed[lost]!.by} committed ${nameOf(committed[lost]!.command)} at index ${lost + 1}`;
    return finding(
      [id, committed[lost]!.by, nameOf(committed[lost]!.command)],
      id === is.id
        ? `${commit}. Later ${id}${restarted.includes(id) ? ', which had restarted,' : ''} became leader of term ${state.currentTerm} without it.`
        : `${commit}, but ${id} already leads term ${state.currentTerm} without it.`,
    );
  }
  return undefined;
};

const committedAgree: Judge = ({ was, is: { id, state } }, { committed }) => {
  if (was.state.log === state.log && was.state.commitIndex === state.commitIndex) return undefined;
  const entries = entriesOf(state);
  if (state.commitIndex > entries.length)
    return finding(
      [id],
      `${id} has commitIndex ${state.commitIndex}, but its log has ${plural(entries.length, 'entry')}.`,
    );
  const i = committed.findIndex((one, at) => at < state.commitIndex && !isSameEntry(one, entries[at]));
  if (i < 0) return undefined;
  return finding(
    [id, committed[i]!.by, nameOf(committed[i]!.command), nameOf(entries[i]!.command)],
    `${committed[i]!.by} committed ${entryInWords(committed[i]!)} at index ${i + 1}, but ${id} counts ${entryInWords(entries[i]!)} as committed there.`,
  );
};

/** The committed commands in the order in which they take effect. */
const commandOrder = ({ committed }: RaftHistory): readonly string[] => [
  ...new Set(committed.flatMap(({ command }) => (command ? [nameOf(command)] : []))),
];

const stateMachineSafety: Judge = ({ was, is: { id, state } }, history) => {
  if (was.state.$applied === state.$applied || !history.isOrderly) return undefined;
  const [applied, order] = [state.$applied.map(nameOf), commandOrder(history)];
  const i = applied.findIndex((name, at) => name !== order[at]);
  const name = applied[i];
  if (name === undefined) return undefined;
  if (applied.indexOf(name) < i) return finding([id, name], `${id} applied ${name} twice.`);
  if (order.includes(name))
    return finding(
      [id, name, order[i]!],
      `${id} applied ${name} without applying ${order[i]}, which comes before it.${
        history.restarted.includes(id) ? ' Its restart had emptied its state machine.' : ''
      }`,
    );
  return finding(
    [id, name],
    name.startsWith('{')
      ? `${id} applied ${name}, which is not a command. Give node.apply the command of the entry.`
      : `${id} applied ${name} before it was committed.`,
  );
};

const repliesTrue: Judge = ({ was, is: { id, state } }, history, { after }) => {
  if (was.state.$replies === state.$replies || !history.isOrderly) return undefined;
  const order = commandOrder(history);
  for (const { command, result } of state.$replies.slice(was.state.$replies.length)) {
    const name = nameOf(command);
    const { client, seq } = readCommand(name);
    // The client has moved on, and ignores the reply.
    if (seq < lastSent(after, client)) continue;
    const ticket = order.indexOf(name) + 1;
    if (ticket === 0)
      return finding([id, name], `${id} replied to ${name} before that command was committed.`);
    if (result !== ticket)
      return finding(
        [id, name],
        `${id} told client ${client} that ${name} got ticket ${formatValue(result)}, but it got ticket ${ticket}.`,
      );
  }
  return undefined;
};

const PROPERTIES: readonly (readonly [id: string, from: number, name: string, says: string, judge: Judge])[] =
  [
    ['LEADER', 1, 'Election Safety', 'At most one leader is elected in a term.', electionSafety],
    ['TERM', 1, 'Terms only grow', 'A running server never lowers its term.', termsGrow],
    [
      'KEPT',
      STAGE.replication,
      'Entries are kept',
      'No server deletes an entry that its leader has.',
      entriesKept,
    ],
    [
      'MATCH',
      STAGE.replication,
      'Log Matching',
      'Logs with the same term at an index agree up to that index.',
      logMatching,
    ],
    [
      'COMPLETE',
      STAGE.commitment,
      'Leader Completeness',
      'Every later leader has every committed entry.',
      leaderCompleteness,
    ],
    [
      'AGREE',
      STAGE.commitment,
      'Committed entries agree',
      'Only one entry is ever committed at an index.',
      committedAgree,
    ],
    [
      'APPLY',
      STAGE.commitment,
      'State Machine Safety',
      'Servers apply the committed commands in order, each once.',
      stateMachineSafety,
    ],
    [
      'REPLY',
      STAGE.clients,
      'Replies are true',
      'A reply carries the ticket that its command got.',
      repliesTrue,
    ],
  ];

export const propertiesAt = (stage: number): Readonly<Record<string, Property<RaftHistory>>> =>
  Object.fromEntries(
    PROPERTIES.filter(([, from]) => from <= stage).map(([id, , name, says, judge]) => [
      id,
      propertyOf<RaftHistory>(id, { name, says, cite: 'Raft, Figure 3' }, (event, history) => {
        const change = changedServer<Server>(event);
        const found = change?.is.up && change.was.state !== change.is.state && judge(change, history, event);
        return found ? { ...found, nodes: [change.is.id] } : undefined;
      }),
    ]),
  );
