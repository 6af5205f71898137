/**
 * Ben-Or’s randomized consensus, which needs no timeouts and no leader. Without its coin it may never
 * terminate, like every deterministic asynchronous algorithm (Fischer, Lynch and Paterson 1985).
 */
import type { Declarations } from '../../engine/declarations.ts';
import { sizeContext } from '../../engine/quorum.ts';
import type { Node, World } from '../../engine/world.ts';
import { field } from '../kit/field.ts';
import { claim, crashAfterReaching, unless } from '../kit/phrases.ts';
import { defineProtocol } from '../kit/protocol.ts';
import { allNodes } from '../kit/node-groups.ts';
import { valueClaim } from '../kit/value-claim.ts';
import { maxCrashes, cite, type BenOrBody, type BenOrState, OPEN, needed } from './ben-or-process.ts';
import { benOrProcess } from './ben-or-kind.ts';
import { benOrHistory, oneProposal } from './one-proposal.ts';
import { viewModel } from './view-model.ts';
import { properties } from './properties.ts';
import { sometimes } from './sometimes.ts';
import { decisionOf } from './state.ts';
import { valency } from './valency.ts';
import { valueDisplay } from './values.ts';
import { claims, crashFaults } from './vocabulary.ts';

type BenOrNode = Node<BenOrState>;
const processesOf = ({ nodes }: World): readonly BenOrNode[] => nodes as readonly BenOrNode[];

const facts: Declarations<BenOrState> = {
  role: ({ hasMissedRounds }) => (hasMissedRounds ? 'inactive' : 'process'),
  epoch: ({ round }) => round,
  vote: ({ says }) => says,
  decision: decisionOf,
};

export const benOr = defineProtocol({
  id: 'ben-or',
  title: 'Ben-Or’s algorithm',
  cite,
  kinds: { process: { ...benOrProcess, ...facts } },
  options: {
    inputs: {
      label: 'Inputs',
      says: 'Assigned to P1, P2, … in order.',
      value: '0 1 1',
      oneOf: ['0 0 0', '0 0 1', '0 1 0', '0 1 1', '1 0 0', '1 0 1', '1 1 0', '1 1 1'],
    },
  },
  network: { latencyMin: 20, latencyMax: 60, loss: 0, duplication: 0 },
  switches: {
    'OSW-COIN': {
      says: 'Instead of flipping a coin, a process adopts the report of the lowest-numbered process.',
      rules: ['BO.2'],
      breaks: [],
      stalls:
        'A deterministic choice lets a hostile schedule keep the processes divided in every round, as the FLP theorem predicts.',
    },
    'OSW-WAIT': {
      says: 'Each process decides without waiting for the others.',
      rules: ['BO.1', 'BO.2'],
      breaks: ['AGREE'],
    },
    'OSW-MOST': {
      says: 'Each process proposes its own value, whatever was reported.',
      rules: ['BO.1'],
      breaks: ['ONEPROP', 'AGREE'],
    },
  },
  history: benOrHistory,
  properties: { ...properties, ONEPROP: oneProposal },
  sometimes,
  viewModel: {
    ...viewModel,
    nodeDisplay: (node, world) => {
      const { up, state: now } = node as BenOrNode;
      const decided = decisionOf(now);
      const { text, tone } = valueDisplay(decided ?? now.says, world);
      return {
        role: up ? (now.hasMissedRounds ? 'inactive' : 'process') : 'crashed',
        mark: 'none',
        epoch: { word: 'round', isRound: true, number: now.round, hue: decided === undefined ? 0 : 'ok' },
        card: [
          { text: `prefers ${text}` },
          { text: decided === undefined ? 'undecided' : `decided ${decided}`, strong: true },
        ],
        ...(decided === undefined ? { preference: { text, tone } } : { decision: { text, tone } }),
        badge: `round ${now.round}`,
      };
    },
    messageDisplay: ({ from, to, body }, world) => {
      const { type, round, value } = body as BenOrBody;
      const isOpen = value === OPEN;
      const word = isOpen ? { text: '?', tone: 'plain' as const } : valueDisplay(value, world);
      return {
        label: `${type} ${value}`,
        glyph: `${type === 'Report' ? 'Rep' : 'Prop'} ${word.text}`,
        shape: type === 'Report' ? 'request' : 'success',
        tone: word.tone,
        value: word,
        says: `${from} to ${to}, round ${round}: ${type} ${isOpen ? 'with no value' : value}.`,
      };
    },
    phaseOf: ({ body }) => {
      const { type, round } = body as BenOrBody;
      return type === 'Report' ? `round ${round}: reports` : 'proposals';
    },
    scenery: 'valency',
    valency,
    fields: (node) => {
      const { input, decisions, says, proposed, round } = (node as BenOrNode).state;
      return [
        field('input', input, true, 'Its input.'),
        field('decided', decisions.join(', '), true, 'Its decision.'),
        field('preference', says, false, 'The value that it currently prefers.'),
        field('proposal', proposed, false, 'Its latest proposal; ? if no value had a majority.'),
        field('round', round, false, 'Its current round.'),
      ];
    },
    received: () => undefined,
    faultBound: () => undefined,
  },
  faults: (world) => crashFaults(world, maxCrashes(world.nodes.length)),
  waiting: (world) =>
    processesOf(world).flatMap(({ id, state: { decisions, hasMissedRounds } }) =>
      decisions.length === 0 && !hasMissedRounds ? [id] : [],
    ),
  claims: [
    ...claims.filter(({ pattern }) => !/knows|received/.test(pattern)),
    valueClaim(
      allNodes,
      '{node} proposes {word}',
      'P3 proposes 1',
      (node) => (node as BenOrNode).state.proposed,
    ),
    claim<{ text: string }>('preferences are {text}', 'preferences are 0 1 1', ({ world }, { text }) => {
      const now = processesOf(world)
        .map(({ state: { says } }) => says)
        .join(' ');
      return unless(now === text.trim(), `they are ${now}`);
    }),
    claim('configuration is bivalent', 'configuration is bivalent', ({ world }) =>
      unless(valency(world)?.reachable.length === 2, 'it is not known to be bivalent'),
    ),
  ],
  verbs: [crashAfterReaching],
  ruleGroups: { BO: 'Ben-Or' },
  sizes: [{ process: [3, 3] }],
  teaching: async () => (await import('./teaching.ts')).benOr,
  workload: null,
  quorum: (world) => ({
    voters: world.setup.cluster.ids,
    needed: needed(sizeContext(world, 'process')),
    isBroadcast: true,
  }),
  scenarios: [
    {
      id: 'post',
      title: 'Adversarial scheduler',
      says: 'Three processes must agree on 0 or 1. You choose the delivery order. How long can you prevent a decision?',
      nodes: { process: 3 },
      script: ['switch off OSW-COIN'],
    },
    {
      id: 'coin',
      title: 'With a coin',
      says: 'Three processes must agree on 0 or 1, and one may crash. Coin flips break ties.',
      nodes: { process: 3 },
    },
  ],
});
