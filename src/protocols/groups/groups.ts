/**
 * Process groups with virtual synchrony: members agree on the views and on the multicasts delivered in each.
 */
import type { Action } from '../../engine/action.ts';
import type { NodeDisplay, Quorum, LogDisplay } from '../../engine/view-model.ts';
import { listInWords } from '../../engine/words.ts';
import type { World } from '../../engine/world.ts';
import { declaredFacts } from '../../engine/declared-facts.ts';
import { field } from '../kit/field.ts';
import { firstRunning } from '../kit/main-timer.ts';
import { claim, crashAfterReaching, each, messagesSent, verb } from '../kit/phrases.ts';
import { defineProtocol } from '../kit/protocol.ts';
import { logEntries, nodeFact } from '../kit/fact-claims.ts';
import { ofKind } from '../kit/node-groups.ts';
import { valueClaim } from '../kit/value-claim.ts';
import { messageDisplayFrom, type MessageTable } from '../kit/message-display.ts';
import { declaredLog } from '../kit/declared-display.ts';
import { BIRMAN as cite } from './context.ts';
import { member } from './member.ts';
import {
  history,
  type Member,
  membersOf,
  newLogEntries,
  properties,
  sometimes,
  waiting,
} from './properties.ts';
import { type GroupBody, idOf, type MemberState } from './state.ts';
import { keyEvent, memberFacts } from './facts.ts';

const facts = declaredFacts({ member: memberFacts });

const members = ofKind<Member>('member');

const viewInWords = ({ view }: MemberState): string => (view.n === 0 ? 'outside' : `view ${view.n}`);

function nodeDisplay({ id, up, state }: Member, world: World): Partial<NodeDisplay> {
  const { view, installed, closed, suspects } = state;
  // It may not know yet that the others have installed a view without it.
  const isExcluded = membersOf(world).some(
    ({ state: other }) => other.installed.n > view.n && !other.installed.members.includes(id),
  );
  return {
    ...(isExcluded && view.n > 0 && !closed && { role: 'excluded' }),
    isRoutine: view.n > 0 && !isExcluded && !closed && suspects.length === 0,
    ...(!up && { role: 'crashed' }),
    epoch: { word: 'view', number: view.n, ...(!up && { shown: installed.n }) },
    ...(up && suspects.length > 0 && { badge: `suspects ${suspects.join(' ')}` }),
    ...(world.held ? {} : { timer: 'patience' }),
  };
}

const MESSAGES: MessageTable<GroupBody> = {
  Alive: ({ view }) => ({ label: '♥', glyph: '♥', shape: 'heartbeat', epoch: view.n, says: 'heartbeat.' }),
  Data: ({ said }) => ({
    label: said.text,
    cells: [{ text: said.text, epoch: Number.parseInt(said.view) }],
    glyph: said.text,
    epoch: Number.parseInt(said.view),
    says: `multicast ${said.text}, sent in view ${Number.parseInt(said.view)}.`,
  }),
  Please: ({ text }) => ({
    label: `Order ${text}`,
    glyph: 'order',
    tone: 'gold',
    says: `request to order ${text}.`,
  }),
  Join: { glyph: 'join', tone: 'gold' },
  Flush: ({ next }) => ({
    label: `Flush ${next.n}`,
    glyph: 'flush',
    epoch: next.n,
    says: `Flush, proposing view ${next.n} with ${listInWords(next.members)}.`,
  }),
  FlushOK: ({ said }) => ({
    glyph: '✓',
    shape: 'success',
    says: `FlushOK, delivered ${listInWords(said.map(({ text }) => text)) || 'nothing'}.`,
  }),
  NewView: ({ view, said }) => ({
    label: `NewView ${view.n}`,
    glyph: '♛',
    shape: 'success',
    tone: 'epoch',
    epoch: view.n,
    says: `NewView ${view.n} with ${listInWords(view.members)}${said.length > 0 ? `; deliver ${listInWords(said.map(({ text }) => text))} first` : ''}.`,
  }),
};

const messageDisplay = messageDisplayFrom<GroupBody>(MESSAGES);

function logDisplay(node: Member): LogDisplay {
  const row = declaredLog(facts.log(node)!, (index) => {
    const { view, text, isView } = node.state.log[index - 1]!;
    return { text: isView && view.n > 0 ? `view ${view.n}` : text };
  });
  // A crash resets the history to its initial value, which would read as view 1.
  return node.up ? row : { ...row, cell: (index) => ({ index, epoch: 0, text: 'lost' }) };
}

/** The commands that make a member suspect one more member of its view. */
const suspicions = ({ id, up, state: { view, suspects } }: Member): readonly string[] =>
  view.members
    .filter((other) => up && other !== id && !suspects.includes(other))
    .map((other) => `suspect ${other}`);

export const groups = defineProtocol({
  id: 'groups',
  title: 'Process groups',
  epoch: 'view',
  cite,
  kinds: { member: { ...member, ...memberFacts } },
  options: {
    order: {
      label: 'Delivery order',
      says: 'FIFO per sender, causal order or total order.',
      value: 'sender',
      oneOf: ['sender', 'causal', 'total'],
    },
  },
  network: { latencyMin: 10, latencyMax: 30, loss: 0, duplication: 0 },
  switches: {
    'RSW-FLUSH': {
      says: 'A new view is installed without flushing the old view’s multicasts.',
      rules: ['G.8'],
      breaks: ['VSYNC'],
    },
    'RSW-VIEW': {
      says: 'A multicast from an old view is delivered in the new one.',
      rules: ['G.3'],
      breaks: ['SENDVIEW', 'VSYNC', 'TOTAL'],
    },
    'RSW-PRIMARY': {
      says: 'A minority may install a view.',
      rules: ['G.6', 'G.6n', 'G.7', 'G.7n'],
      breaks: ['PRIMARY'],
    },
  },
  history,
  properties,
  sometimes,
  waiting,
  keyEvent,
  viewModel: {
    names: { Alive: 'Heartbeat', Please: 'Order', patience: 'suspicion', beat: 'heartbeat' },
    nodeDisplay: (node, world) => nodeDisplay(node as Member, world),
    messageDisplay,
    log: (node) => logDisplay(node as Member),
    quorums: (event): readonly Quorum[] =>
      (newLogEntries(event)?.lines ?? []).flatMap(({ view, isView }) =>
        isView && view.n > 0 ? [{ members: view.members, says: `view ${view.n}`, decides: true }] : [],
      ),
    fields: (node) => {
      const { view, closed, suspects, said, holdBackQueue, installed, accepted } = (node as Member).state;
      return [
        field(
          'view',
          view.n === 0 ? '' : `${idOf(view)}: ${view.members.join(' ')}`,
          false,
          'The view’s number, coordinator and members.',
        ),
        field('installed', idOf(installed), true, 'The last view that it installed.'),
        field(
          'accepted',
          accepted.map(idOf).join(' '),
          true,
          'The later proposals that it has answered with FlushOK.',
        ),
        field('blocked', closed ? 'yes' : 'no', false, 'Whether it is blocked until the next view.'),
        field('suspects', suspects.join(' '), false, 'The members that it suspects.'),
        field(
          'delivered',
          said.map(({ text }) => text).join(' '),
          false,
          'The multicasts delivered in this view.',
        ),
        field(
          'held back',
          holdBackQueue.map(({ text }) => text).join(' '),
          false,
          'The multicasts that it is holding back.',
        ),
      ];
    },
  },
  claims: [
    valueClaim(members, 'view of {nodes} is {number}', 'view of P1 P2 is 2', nodeFact('epoch')),
    valueClaim(
      members,
      'members of {node} are {text}',
      'members of P1 are P1 P2',
      ({ state }) => state.view.members,
    ),
    valueClaim(members, 'history of {nodes} is {text}', 'history of P1 P2 is 1 M 2', logEntries('value')),
    claim<{ nodes: unknown }>('{nodes} is|are blocked', 'P4 P5 are blocked', ({ world }, { nodes }) =>
      each(
        members.named(world, nodes),
        ({ state }) => state.closed,
        ({ id, state }) => `${id} is active in ${viewInWords(state)}`,
      ),
    ),
    messagesSent,
  ],
  verbs: [
    verb<{ node: string; text: string }>(
      '{node} multicasts {text}',
      'It multicasts this to its view; the messages stay in flight.',
      (driver, { node, text }) => driver.perform({ kind: 'command', node, command: text.trim() }),
    ),
    verb<{ nodes: unknown; nodes2: unknown }>(
      '{nodes} suspects|suspect {nodes}',
      'Their failure detectors suspect these processes.',
      (driver, { nodes, nodes2 }) => {
        const names = members.named(driver.world, nodes2).map(({ id }) => id);
        for (const { id: node } of members.named(driver.world, nodes))
          driver.perform({ kind: 'command', node, command: `suspect ${names.join(' ')}` });
      },
    ),
    crashAfterReaching,
  ],
  commands: (world, id) => ['hello', ...suspicions(members.at(world, id))],
  requests: (world) =>
    membersOf(world).flatMap(({ id: node, up, state }) =>
      up && !state.closed ? [{ kind: 'command', node, command: `${node}.${state.log.length}` } as const] : [],
    ),
  // The failure detector may be wrong about anyone at any time.
  adminCommands: (world) =>
    membersOf(world).flatMap((one) =>
      suspicions(one).map((command): Action => ({ kind: 'command', node: one.id, command })),
    ),
  ruleGroups: { G: 'Process groups' },
  sizes: [{ member: [2, 7] }],
  searchClusters: [{ member: 3 }, { member: 5 }, { member: 4 }],
  teaching: async () => (await import('./teaching.ts')).teaching,
  workload: { next: ({ highest }) => `m${highest + 1}` },
  // A majority of the newest view. Without that rule, each part of the group goes on alone.
  quorum({ nodes, off }, { id }) {
    const { members } = nodes.map(({ state }) => state.view).reduce((a, b) => (b.n > a.n ? b : a));
    if (off.includes('RSW-PRIMARY') || !members.includes(id)) return undefined;
    return { voters: members, needed: Math.floor(members.length / 2) + 1 };
  },
  mainTimer: firstRunning('patience'),
  scenarios: [
    {
      id: 'five',
      title: 'Five members',
      says: 'Multicast a message. Then crash one member after another and watch the view change.',
      nodes: { member: 5 },
    },
  ],
});
