/** Writes a run of the built-in Raft as the lines of a recording, with the paper's names and whole states. */
import type { Message, Node, World } from '../../src/engine/world.ts';
import type { Entry, RaftBody, ServerState } from '../../src/protocols/raft/state.ts';
import type { OwnFields, RecordingLine } from '../../src/features/recorder/logic/format.ts';
import { endOf, sentBetween } from '../../src/simulator/timeline/messages.ts';
import type { Moment } from '../../src/simulator/timeline/timeline.ts';

const RPCS = ['RequestVote', 'PreVote', 'AppendEntries', 'InstallSnapshot'];

const numberOf = (id: string): number => Number(id.slice(1)) - 1;
const serversOf = ({ nodes }: World): readonly Node<ServerState>[] =>
  nodes.filter(({ kind }) => kind === 'server') as Node<ServerState>[];

function stateFields(
  { currentTerm, votedFor, role, log, commitIndex, matchIndex }: ServerState,
  world: World,
): OwnFields {
  return {
    currentTerm,
    votedFor: votedFor === null ? null : numberOf(votedFor),
    role,
    log: log.slice(1),
    lastIncludedIndex: log.base,
    commitIndex,
    matchIndex: serversOf(world).map(({ id }) => matchIndex[id] ?? 0),
  };
}

const PAPER =
  /^(term|last(Log|Included)(Index|Term)|prevLog(Index|Term)|entries|leaderCommit|voteGranted|success)$/;

const bodyFields = ({ body }: Message): OwnFields =>
  Object.fromEntries(
    Object.entries(body)
      .map(([name, value]) => [name === 'granted' ? 'voteGranted' : name, value] as const)
      .filter(([name]) => PAPER.test(name)),
  );

function* applications(node: number, was: ServerState, is: ServerState): Generator<RecordingLine> {
  const isInstalled = is.log.base > was.log.base && is.log.base > was.lastApplied;
  if (isInstalled) yield { kind: 'apply', node, index: is.log.base, snapshot: true };
  for (let index = Math.max(was.lastApplied, is.log.base) + 1; index <= is.lastApplied; index++) {
    const entry: Entry | undefined = is.log.at(index);
    if (entry && !entry.noop) yield { kind: 'apply', node, index, command: entry.command };
  }
}

function* changes(
  before: World | undefined,
  world: World,
  cause: number | undefined,
): Generator<RecordingLine> {
  const servers = serversOf(world);
  for (const [node, { up, state }] of servers.entries()) {
    const was = before && serversOf(before)[node];
    for (const to of servers.keys())
      if ((world.cuts[node]! ^ (before?.cuts[node] ?? 0)) & (1 << to))
        yield { kind: 'link', from: node, to, up: !(world.cuts[node]! & (1 << to)) };
    if (was?.up && !up) yield { kind: 'crash', node };
    if (!up || (was?.up && was.state === state)) continue;
    const set = stateFields(state, world);
    if (!was?.up) yield { kind: 'start', node, servers: servers.length };
    else if ((['currentTerm', 'votedFor', 'log'] as const).some((name) => state[name] !== was.state[name]))
      yield { kind: 'save', node, set };
    yield { kind: 'state', node, set, cause };
    if (was?.up) yield* applications(node, was.state, state);
  }
}

/** The test fails if the run violates one of the properties in the paper's Figure 3. */
export function* exported(name: string, moments: Iterable<Moment>): Generator<RecordingLine> {
  /** The call of each message. A duplicate belongs to that of its original. */
  const calls = new Map<number | undefined, number>();
  let count = 0;
  let last: Moment | undefined;

  function* linesOf(moment: Moment): Generator<RecordingLine> {
    const { world, message, action } = moment;
    const [id, end] = [calls.get(message?.id), endOf(moment)];
    if (id && end)
      yield {
        kind: end !== 'delivered' ? 'drop' : RPCS.includes(message!.body.type) ? 'deliver' : 'return',
        id,
      };
    yield* changes(last?.world, world, id);
    for (const sent of last ? (sentBetween(last.world, world) as Message<RaftBody>[]) : []) {
      const { type } = sent.body;
      if (id && action?.kind === 'duplicate') calls.set(sent.id, id);
      else if (RPCS.includes(type)) {
        calls.set(sent.id, ++count);
        yield {
          kind: 'send',
          id: count,
          from: numberOf(sent.from),
          to: numberOf(sent.to),
          type,
          body: bodyFields(sent),
        };
      } else if (id && type === `${message!.body.type}Reply`) {
        calls.set(sent.id, id);
        yield { kind: 'reply', id, body: bodyFields(sent) };
      }
    }
  }

  yield { kind: 'test', name };
  for (const moment of moments) {
    for (const line of linesOf(moment)) yield { ...line, time: Math.round(moment.world.now) };
    last = moment;
  }
  yield { kind: 'end', failed: last!.broken.some(({ property }) => /^I[1-5]$/.test(property)) };
}
