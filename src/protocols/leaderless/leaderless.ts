/**
 * Lamport's “Leaderless Byzantine Paxos” (DISC 2011), built on “Byzantizing Paxos by Refinement” (DISC 2011).
 * The README describes how the gaps in the two-page note are filled.
 */
import type { Declarations } from '../../engine/declarations.ts';
import { sizeContext } from '../../engine/quorum.ts';
import type { AgreementInstance, Quorum } from '../../engine/view-model.ts';
import { listInWords } from '../../engine/words.ts';
import { type Node, nodesOf, type World } from '../../engine/world.ts';
import { byzantineQuorum } from '../kit/byzantine-quorum.ts';
import { fieldsFrom } from '../kit/replica-view-model.ts';
import { changedNode, propertyOf } from '../kit/judging.ts';
import { toleratedFaults, someCorrectServer } from '../kit/lies.ts';
import { messagesSent, messagesWere } from '../kit/phrases.ts';
import { defineProtocol, type ProtocolSpec } from '../kit/protocol.ts';
import { adversary } from './adversary.ts';
import { quorum } from './ballot.ts';
import { scenarios } from './scenarios.ts';
import { server } from './kinds.ts';
import { type LeaderlessBody, names, unwrapRelay, type ServerState, type Vote } from './state.ts';
import { switches } from './switches.ts';
import { decision } from '../kit/key-events.ts';
import { fieldClaims } from '../kit/field-claims.ts';
import { messageDisplayFrom, type MessageTable } from '../kit/message-display.ts';
import { fields, fieldValues, vectorInWords } from './fields.ts';

const cite = 'Lamport 2011';

/** What a small figure writes on a server: its vector and pick, or the last step that it took in this ballot. */
function shortStatus(state: ServerState, world: World): string | undefined {
  const { ballot, picked, voted, proposals } = state;
  if (voted?.ballot === ballot) return `2b ${voted.value}`;
  if (proposals.length === 0) return picked === null ? undefined : `1c ${picked}`;
  const held = vectorInWords(state, world).replaceAll('·', '-').replaceAll(' ', '');
  return picked === null ? held : `${held}→${picked}`;
}

/** Labels include the value, so that equivocation is visible. */
const MESSAGES: MessageTable<LeaderlessBody> = {
  Report({ voted, backed, ballot }, _, { off }) {
    const echoed = backed.map((one) => `${one.value}@${one.ballot}`).join(' ');
    const vote = voted ? `${voted.value}@${voted.ballot}` : 'none';
    const echoes = echoed && `, ${off.includes('LSW-BACK') ? '1c' : '2av'} ${echoed}`;
    const contents = `ballot ${ballot}, ${voted ? `voted ${vote}` : 'no vote'}${echoes}`;
    return { subject: vote, glyph: '1b', tone: 'plain', contents };
  },
  Proposal({ value, ballot, shown }) {
    const senders = shown.map(({ by }) => by).sort();
    const contents = `${value} in ballot ${ballot}, with the 1b of ${senders.join(' ') || 'no server'}`;
    return { subject: value, glyph: value, tone: 'gold', contents };
  },
  Passed({ what }) {
    const { proposal, chain } = unwrapRelay(what);
    const contents = `proposal ${proposal.value}, signed by ${listInWords(chain)}`;
    return {
      subject: `${chain[0]}: ${proposal.value}`,
      glyph: `↪${proposal.value}`,
      tone: 'plain',
      contents,
    };
  },
  Back: ({ value, ballot }) => ({
    subject: value,
    glyph: '2av',
    tone: 'accent',
    contents: `${value} in ballot ${ballot}`,
  }),
  Vote: ({ value, ballot }) => ({
    subject: value,
    glyph: '2b',
    shape: 'success',
    contents: `${value} in ballot ${ballot}`,
  }),
  Decided: ({ votes: { says, by } }) => ({
    label: `✓ ${says.value}`,
    glyph: '✓',
    shape: 'success',
    contents: `${listInWords(by)} have voted for ${says.value}`,
  }),
};

const messageDisplay = messageDisplayFrom<LeaderlessBody>(MESSAGES, {
  names,
  epochOf: (body) => ('ballot' in body ? body.ballot : undefined),
});

/** The ballot that a message belongs to, and the value that it supports. */
function instanceOf(body: LeaderlessBody): AgreementInstance | undefined {
  if (body.type === 'Decided') return undefined;
  return {
    label: `ballot ${body.ballot}`,
    epoch: body.ballot,
    ...('value' in body && { value: body.value }),
  };
}

export const serverFacts: Declarations<ServerState> = {
  epoch: ({ ballot }) => ballot,
  vote: ({ voted, picked }) => voted?.value ?? picked,
  decision: ({ decided }) => decided,
};

/** The leaderless definition, which byzantine-paxos.ts extends. */
export const spec = {
  id: 'leaderless',
  title: 'Leaderless Byzantine Paxos',
  epoch: 'ballot',
  cite,
  kinds: { server: { ...server, ...serverFacts } },
  keyEvent: decision,
  options: {
    round: {
      label: 'Round timeout',
      says: 'Milliseconds allowed for a message to arrive. It doubles after each of the first three failed ballots.',
      value: 60,
      min: 10,
      max: 5000,
    },
  },
  switches,
  properties: {
    AGREE: propertyOf(
      'AGREE',
      { name: 'Agreement', cite, says: 'No two correct servers decide different values.' },
      (event) => {
        const change = changedNode(event);
        const { byzantine } = event.after;
        if (!change || change.is.id in byzantine) return undefined;
        const { id, state } = change.is as Node<ServerState>;
        if (state.decided === null) return undefined;
        const other = (nodesOf(event.after, 'server') as readonly Node<ServerState>[]).find(
          (node) =>
            !(node.id in byzantine) && node.state.decided !== null && node.state.decided !== state.decided,
        );
        return (
          other && {
            says: `${id} decides ${state.decided}, and ${other.id} has decided ${other.state.decided}.`,
            nodes: [id, other.id],
          }
        );
      },
    ),
  },
  viewModel: {
    firstEpoch: 0,
    names,
    phases: [
      { title: '1b', types: ['Report'] },
      { title: '1c', types: ['Proposal'] },
      { title: 'relay', types: ['Passed'] },
      { title: '2av', types: ['Back'] },
      { title: '2b', types: ['Vote'] },
    ],
    instanceOf: ({ body }) => instanceOf(body as LeaderlessBody),
    messageDisplay,
    nodeDisplay({ id, up, state }, world) {
      const own = state as ServerState;
      const { input, decided, picked, voted, proposals } = own;
      const progress =
        decided !== null
          ? `decided ${decided}`
          : voted
            ? `voted ${voted.value}@${voted.ballot}`
            : `input ${input}`;
      const badge =
        proposals.length > 0
          ? `[${vectorInWords(own, world).replaceAll('·', '–')}]${picked === null ? '' : ` → ${picked}`}`
          : decided === null && picked !== null && `1c: ${picked}`;
      // A Byzantine server's state need not match what it sends.
      const result = id in world.byzantine ? undefined : shortStatus(own, world);
      return {
        role: !up ? 'crashed' : id in world.byzantine ? 'server' : progress,
        ...(world.held || decided !== null ? {} : { timer: 'round' }),
        ...(decided !== null && { decision: { text: decided, tone: 'ok' } }),
        ...(badge && { badge }),
        ...(result && { result }),
      };
    },
    fields: (node, world) => fieldsFrom(fields, fieldValues(node as Node<ServerState>, world)),
    quorums: ({ fired }) =>
      fired.flatMap(({ rule, proof }): readonly Quorum[] => {
        const says = { 'LP.7': 'sent 2av for', 'LP.8': 'sent 2b for' }[rule];
        if (!proof || !says) return [];
        const members = proof.map(({ by }) => by).sort();
        const { value } = proof[0]!.body as Vote;
        return [
          {
            members,
            says: `${listInWords(members)} ${says} ${value}`,
            decides: true,
            ...(rule === 'LP.7' && { tone: 'accent' }),
          },
        ];
      }),
  },
  teaching: async () => (await import('./teaching.ts')).leaderless,
  workload: null,
  quorum: (world: World) => byzantineQuorum(sizeContext(world), quorum(sizeContext(world))),
  scenarios,
  adversary,
  sometimes: {
    DECIDED: someCorrectServer<ServerState>('a correct server decides', ({ decided }) => decided !== null),
    CARRIED: someCorrectServer<ServerState>(
      'a value with a vote is echoed again in a later ballot',
      ({ voted, backed }) =>
        backed.some(({ value, ballot }) => value === voted?.value && ballot > voted.ballot),
    ),
  },
  waiting: ({ nodes, byzantine }) =>
    nodes.flatMap(({ id, state }) =>
      id in byzantine || (state as ServerState).decided !== null ? [] : [id],
    ),
  tolerates: ({ cluster }) => toleratedFaults(cluster.ids.length),
  claims: [messagesSent, messagesWere('Back'), ...fieldClaims(fields, fieldValues)],
  ruleGroups: { LP: 'Ballots' },
  sizes: [{ server: [4, 7] }],
  searchClusters: [{ server: 4 }, { server: 5 }],
} satisfies ProtocolSpec;

export const leaderless = defineProtocol(spec);
