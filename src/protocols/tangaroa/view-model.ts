/** The view model of Tangaroa: like Raft's, with lazy votes and log hashes. */
import { needsOf } from '../../engine/quorum.ts';
import type { NodeDisplay, Quorum, ViewModel } from '../../engine/view-model.ts';
import { listInWords } from '../../engine/words.ts';
import { type Node, nodeOf, type World } from '../../engine/world.ts';
import { declaredFacts } from '../../engine/declared-facts.ts';
import type { ClientState } from '../kit/client.ts';
import { clientDisplay, clientMessages } from '../kit/client-view-model.ts';
import { clientFields } from '../kit/client-fields.ts';
import { committedRow } from '../kit/committed.ts';
import { fieldsFrom, noopsIn } from '../kit/replica-view-model.ts';
import type { ServiceHistory } from '../kit/service.ts';
import { type Entry, names, type ServerState, type TangaroaBody } from './state.ts';
import type { OwnViewModel } from '../kit/definition.ts';
import { messageDisplayFrom, type MessageTable } from '../kit/message-display.ts';
import { declaredLog } from '../kit/declared-display.ts';
import { fields, fieldValues, shortHash } from './fields.ts';
import { isRefusal, quorum, serverFacts } from './facts.ts';

/** An entry's label. */
const entryLabel = ({ command, noop }: Entry): string => (noop ? 'nothing' : command);

const facts = declaredFacts({ server: serverFacts });

type Server = Node<ServerState>;
const isServer = (node: Node): node is Server => node.kind === 'server';
/** Whether it has executed an entry at an index where another server had already executed a different one. */
const hasDiverged = ({ state }: Server, { disputed, requests }: ServiceHistory): boolean =>
  disputed.some((n) => n <= state.executed && state.log.at(n)?.command !== requests.at(n)?.command);

/** The signed votes that a candidate holds for its term. */
function votesOf(server: Server, world: World): Pick<NodeDisplay, 'tally' | 'badge'> {
  const { id, state, heard = [] } = server;
  const { needed, voters } = needsOf({ quorum }, world, server)[0]!;
  const had = heard.flatMap(({ by, body }) => {
    const vote = body as TangaroaBody;
    return vote.type === 'Vote' && vote.term === state.term && vote.candidate === id ? [by] : [];
  });
  return { tally: { had, needed }, badge: `${had.length} of ${voters.length} votes` };
}

/** The Acks for an index whose hash matches that of the server's own. */
const acksOf: NonNullable<ViewModel['votes']> = (node, index, world) => {
  const acks = (node.heard ?? []).flatMap(({ by, body }) => {
    const ack = body as TangaroaBody;
    return ack.type === 'Stored' && ack.n === index ? { by, print: ack.print } : [];
  });
  const own = acks.findLast(({ by }) => by === node.id);
  const had = new Set(acks.flatMap(({ by, print }) => (print === own?.print ? by : []))).size;
  return own && { had, needed: needsOf({ quorum }, world, node)[0]!.needed, name: 'Acks' };
};

function serverDisplay(server: Server, world: World): Partial<NodeDisplay> {
  const { up, state } = server;
  const { role, lazyVote, ignored, leader } = state;
  if (!up) return { role: 'crashed' };
  const tag = lazyVote
    ? { tag: `lazy: ${lazyVote.candidate}` }
    : ignored !== null && ignored === leader
      ? { tag: `ignores ${ignored}` }
      : {};
  return {
    ...(world.held || role === 'leader' ? {} : { timer: 'election' }),
    ...(role === 'candidate' && votesOf(server, world)),
    isRoutine: role === 'follower',
    ...tag,
  };
}

/** The characters that fit on a message's disc. */
const GLYPH_LENGTH = 3;

/** A single entry, or else its value, is the glyph, so that a small figure shows what a Byzantine leader has altered. */
function glyphOf(entries: readonly Entry[]): string {
  const words = entries.length === 1 ? entries.map(entryLabel) : [];
  return (
    words.flatMap((word) => [word, word.replace(/.*=/, '')]).find(({ length }) => length <= GLYPH_LENGTH) ??
    'append'
  );
}

const MESSAGES: MessageTable<TangaroaBody> = {
  Relay: ({ request: { command, client } }) => ({
    label: `Request ${command}`,
    cells: [{ text: command }],
    glyph: '↪',
    tone: 'gold',
    contents: `${command} from ${client}`,
  }),
  RequestVote: ({ term, lastIndex, lastTerm }) => ({
    subject: `t${term}`,
    glyph: 'vote?',
    contents: `term ${term}, lastLogIndex ${lastIndex}, lastLogTerm ${lastTerm}`,
  }),
  Vote: ({ candidate, term }) => ({
    label: '✓ Vote',
    glyph: 'vote',
    shape: 'success',
    contents: `for ${candidate} in term ${term}`,
  }),
  AppendEntries({ term, election, entries, after }) {
    const list = entries.map(entryLabel).join(' ');
    const votes = election ? `the votes of ${election.by.toSorted().join(' ')}` : 'no votes';
    const contents = `term ${term}, with ${votes}, ${list ? `${list} after index ${after}` : 'heartbeat'}`;
    const cells = entries.map((entry, i) => ({
      index: after + 1 + i,
      epoch: entry.term,
      text: entry.command,
    }));
    return list
      ? { label: `Append ${list}`, glyph: glyphOf(entries), cells, contents }
      : { label: '♥', glyph: '♥', shape: 'heartbeat', contents };
  },
  Mismatch: {
    label: 'log mismatch',
    glyph: 'no match',
    contents: 'the hash of the preceding entries differs',
  },
  Stored: ({ n, print }) => ({
    label: `Ack #${shortHash(print)}`,
    glyph: '#',
    isAllToAll: true,
    shape: 'success',
    tone: 'plain',
    contents: `index ${n}, hash ${shortHash(print)}`,
  }),
  ...clientMessages,
};

const messageDisplay = messageDisplayFrom<TangaroaBody>(MESSAGES, {
  names,
  isRefusal,
  epochOf: (body) => ('term' in body ? body.term : undefined),
});

const quorumsOf: ViewModel['quorums'] = ({ fired, after }, history) =>
  fired.flatMap(({ node, rule, proof }): readonly Quorum[] => {
    if (!proof || !['CM.1', 'RV.5', 'CL.2'].includes(rule)) return [];
    const members = proof.map(({ by }) => by).sort();
    const who = listInWords(members);
    const says = {
      'CM.1': `${who} acknowledge the same ${after.off.includes('TSW-PRINT') ? 'index' : 'hash'}: ${node} executes`,
      'RV.5': `${who} vote for ${node}`,
      'CL.2': `${who} sent matching replies`,
    };
    const executors = rule === 'CM.1' ? [node] : rule === 'CL.2' ? members : [];
    const isUnsafe =
      history !== undefined &&
      executors.some(
        (id) =>
          !(id in after.byzantine) && hasDiverged(nodeOf(after, id) as Server, history as ServiceHistory),
      );
    return [{ members, says: says[rule as 'CM.1'], decides: true, ...(isUnsafe && { tone: 'bad' }) }];
  });

export const viewModel = {
  names,
  nodeDisplay: (node, world) =>
    isServer(node) ? serverDisplay(node, world) : clientDisplay(node.state as ClientState),
  messageDisplay,
  log: (node) =>
    isServer(node)
      ? { ...declaredLog(facts.log(node)!, noopsIn(node.state.log)), commitName: 'commitIndex' }
      : undefined,
  decided: committedRow,
  votes: acksOf,
  fields: (node) =>
    isServer(node) ? fieldsFrom(fields, fieldValues(node)) : clientFields(node.state as ClientState),
  machine: (node) => (isServer(node) ? Object.entries(node.state.machine) : []),
  quorums: quorumsOf,
} satisfies OwnViewModel;
