/** The view model of Tangaroa: like Raft's, with lazy votes and log hashes. */
import type { MessageDisplay, NodeDisplay, ViewModel, Quorum } from '../../engine/view-model.ts';
import { listInWords } from '../../engine/words.ts';
import { type Message, type Node, nodeOf, type World } from '../../engine/world.ts';
import type { ClientState } from '../kit/client.ts';
import { clientMessageDisplay, clientDisplay } from '../kit/client-view-model.ts';
import { clientFields } from '../kit/client-fields.ts';
import { committedRow } from '../kit/committed.ts';
import { describedMessages } from '../kit/described-messages.ts';
import { fieldsFrom, logDisplay } from '../kit/replica-view-model.ts';
import type { ServiceHistory } from '../kit/service.ts';
import { quorum } from './checks.ts';
import { entryLabel } from './words.ts';
import { type Entry, names, type ServerState, type TangaroaBody } from './state.ts';
import type { OwnViewModel } from '../kit/definition.ts';
import { fields, fieldValues, shortHash } from './fields.ts';

type Server = Node<ServerState>;
const isServer = (node: Node): node is Server => node.kind === 'server';
const termOf = ({ term }: Entry): number => term;
/** Whether it has executed an entry at an index where another server had already executed a different one. */
const hasDiverged = ({ state }: Server, { disputed, tasks }: ServiceHistory): boolean =>
  disputed.some((n) => n <= state.executed && state.log.at(n)?.command !== tasks.at(n)?.command);

/** The signed votes that a candidate holds for its term. */
function votesOf({ id, state, heard = [] }: Server, { setup }: World): Pick<NodeDisplay, 'tally' | 'badge'> {
  const size = setup.cluster.byKind.get('server')!.length;
  const had = heard.flatMap(({ by, body }) => {
    const vote = body as TangaroaBody;
    return vote.type === 'Vote' && vote.term === state.term && vote.candidate === id ? [by] : [];
  });
  return { tally: { had, needed: quorum({ size }) }, badge: `${had.length} of ${size} votes` };
}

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
    'AE'
  );
}

function messageDisplay(message: Message<TangaroaBody>): MessageDisplay {
  const { from, to, body } = message;
  const made = describedMessages(message, viewModel);
  switch (body.type) {
    case 'Relay':
      return made(
        `Request ${body.request.command}`,
        '↪',
        'request',
        'gold',
        `${body.request.command} from ${body.request.client}`,
      );
    case 'RequestVote':
      return made(
        `RequestVote t${body.term}`,
        'RV',
        'request',
        'epoch',
        `term ${body.term}, lastLogIndex ${body.lastIndex}, lastLogTerm ${body.lastTerm}`,
        body.term,
      );
    case 'Vote':
      return made('✓ Vote', 'V✓', 'success', 'ok', `for ${body.candidate} in term ${body.term}`, body.term);
    case 'AppendEntries': {
      const entries = body.entries.map(entryLabel).join(' ');
      const votes = body.election ? `the votes of ${body.election.by.toSorted().join(' ')}` : 'no votes';
      const says = `term ${body.term}, with ${votes}, ${entries ? `${entries} after index ${body.after}` : 'heartbeat'}`;
      return entries
        ? made(`Append ${entries}`, glyphOf(body.entries), 'request', 'epoch', says, body.term)
        : made('♥', '♥', 'heartbeat', 'epoch', says, body.term);
    }
    case 'Mismatch':
      return made(
        'log mismatch',
        'A✕',
        'refusal',
        'bad',
        'the hash of the preceding entries differs',
        body.term,
      );
    case 'Stored':
      return made(
        `Ack #${shortHash(body.print)}`,
        '#',
        'success',
        'plain',
        `index ${body.n}, hash ${shortHash(body.print)}`,
      );
    default:
      return clientMessageDisplay({ from, to, body });
  }
}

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
  messageDisplay: (message) => messageDisplay(message as Message<TangaroaBody>),
  log: (node) =>
    isServer(node)
      ? { ...logDisplay(node.state.log, node.state.executed, termOf), commitName: 'commitIndex' }
      : undefined,
  decided: committedRow,
  pointers: () => [],
  fields: (node) =>
    isServer(node) ? fieldsFrom(fields, fieldValues(node)) : clientFields(node.state as ClientState),
  machine: (node) => (isServer(node) ? Object.entries(node.state.machine) : []),
  quorums: quorumsOf,
} satisfies OwnViewModel;
