/** A heartbeat failure detector, which suspects a silent node and may be wrong. */
import { set, send, start } from '../../engine/effect.ts';
import { type Kind, rulesFor } from '../../engine/rule.ts';
import { type Node, type NodeId, nodesOf, type World } from '../../engine/world.ts';
import { changedNode, propertyOf } from '../kit/judging.ts';
import { verb } from '../kit/phrases.ts';
import { defineProtocol } from '../kit/protocol.ts';

interface Watched {
  /** The number of heartbeats sent. */
  readonly beats: number;
}
interface Watcher {
  readonly suspects: boolean;
  /** The heartbeat timeout in virtual ms. */
  readonly patience: number;
  /** The number of false suspicions. */
  readonly mistakes: number;
}
type Beat = { readonly type: 'Heartbeat' };

const cite = 'Chandra and Toueg 1996';
const beats = rulesFor<Watched, Beat>();
const { onBoot, onMessage, onTimer } = rulesFor<Watcher, Beat>();

const beat: Parameters<typeof beats.onBoot>[0] = {
  cite,
  says: 'The monitored process sends heartbeats at a fixed interval.',
  then: (c) => [
    set<Watched>({ beats: c.self.beats + 1 }),
    ...c.idsOf('watcher').map((to) => send(to, { type: 'Heartbeat' } as const)),
    start('beat'),
  ],
  narrate: ({ id }) => `${id} sends a heartbeat.`,
};

const watched: Kind<Watched, Beat> = {
  letter: 'P',
  single: true,
  initial: () => ({ beats: 0 }),
  durable: () => [],
  timers: ({ every }) => ({ beat: Number(every) }),
  rules: { 'FD.1b': beats.onBoot(beat), 'FD.1': beats.onTimer('beat', beat) },
};

const watcher: Kind<Watcher, Beat> = {
  role: ({ suspects }) => (suspects ? 'suspecting' : 'trusting'),
  letter: 'W',
  initial: (_id, _peers, { patience }) => ({ suspects: false, patience: Number(patience), mistakes: 0 }),
  durable: () => ['patience'],
  timers: ({ patience }) => ({ patience: Number(patience) }),
  rules: {
    'FD.0': onBoot({
      cite,
      says: 'A watcher starts its timer.',
      then: ({ self, options }) => [start('patience', self.patience / Number(options.patience))],
      narrate: ({ id }) => `${id} starts to monitor P.`,
    }),
    'FD.2': onMessage('Heartbeat', {
      cite,
      says: 'A heartbeat restarts the timer. If its sender was suspected, withdraw the suspicion and increase the timeout.',
      then: (c) => {
        const { options, self } = c;
        const isMistake = self.suspects;
        const patience = self.patience + (isMistake && c.isEnabled('DSW-GROW') ? Number(options.more) : 0);
        return [
          set<Watcher>({
            suspects: isMistake && !c.isEnabled('DSW-FORGIVE'),
            patience,
            mistakes: self.mistakes + Number(isMistake),
          }),
          start('patience', patience / Number(options.patience)),
        ];
      },
      narrate: ({ id, before, after, message }) =>
        !before.suspects
          ? `${id} receives a heartbeat from ${message.from}.`
          : after.suspects
            ? `${id} receives a heartbeat, but still suspects ${message.from}.`
            : `${id} stops suspecting ${message.from} and ${after.patience > before.patience ? 'raises its timeout to' : 'keeps its timeout at'} ${after.patience} ms.`,
    }),
    'FD.3': onTimer('patience', {
      cite,
      says: 'When the timer expires, suspect the process.',
      then: () => [set<Watcher>({ suspects: true })],
      narrate: ({ id, before }) =>
        `${id}’s timeout, which is set to ${before.patience} ms, expires, and it suspects P.`,
    }),
  },
};

const watchersOf = (world: World) => nodesOf(world, 'watcher') as readonly Node<Watcher>[];
const isUp = ({ nodes }: World): boolean => nodes.some(({ kind, up }) => kind === 'watched' && up);

/** The detectors whose verdict is currently wrong. */
const mistaken = (world: World): readonly NodeId[] =>
  watchersOf(world)
    .filter(({ up, state }) => up && state.suspects === isUp(world))
    .map(({ id }) => id);

export const detector = defineProtocol({
  id: 'detector',
  title: 'Failure detector',
  cite,
  kinds: { watched, watcher },
  options: {
    every: {
      label: 'Heartbeat interval',
      says: 'Simulated ms between heartbeats.',
      value: 10,
      min: 5,
      max: 500,
    },
    patience: {
      spelling: 'timeout',
      label: 'Initial timeout',
      says: 'Simulated ms without a heartbeat before P is suspected.',
      value: 25,
      min: 5,
      max: 2000,
    },
    more: {
      label: 'Timeout increase',
      says: 'Simulated ms added after each false suspicion.',
      value: 10,
      min: 1,
      max: 500,
    },
  },
  network: { latencyMin: 5, latencyMax: 5, loss: 0, duplication: 0 },
  switches: {
    'DSW-GROW': {
      says: 'The timeout does not grow after a false suspicion.',
      rules: ['FD.2'],
      breaks: [],
      stalls:
        'If heartbeats can take longer than the timeout, a correct process is suspected again and again.',
    },
    'DSW-FORGIVE': {
      says: 'A suspicion is never withdrawn.',
      rules: ['FD.2'],
      breaks: ['TRUST'],
    },
  },
  properties: {
    TRUST: propertyOf(
      'TRUST',
      {
        name: 'Suspicions are withdrawn',
        cite,
        says: 'A process is not suspected just after its heartbeat arrives.',
      },
      (event) => {
        const { is } = changedNode(event) ?? {};
        const hears = event.fired.some(({ rule }) => rule === 'FD.2');
        return is && hears && (is.state as Watcher).suspects
          ? { says: `${is.id} receives a heartbeat but still suspects P.`, nodes: [is.id] }
          : undefined;
      },
    ),
  },
  sometimes: {
    WRONG: {
      says: 'a running process is suspected',
      test: (world) => isUp(world) && mistaken(world).length > 0,
    },
  },
  fields: {
    suspects: 'Whether it suspects that P has crashed.',
    patience: 'Simulated ms that it waits for a heartbeat.',
    mistakes: 'How often a heartbeat arrived while it suspected P.',
    beats: 'Heartbeats sent since its last start.',
  },
  fieldNames: { patience: 'timeout' },
  keyEvent({ before, after }) {
    const changed = after.nodes.find(
      ({ up, state }, i) =>
        up && (state as Watcher).suspects !== (before.nodes[i]!.state as Watcher).suspects,
    );
    return (
      changed && {
        kind: (changed.state as Watcher).suspects ? 'suspected' : 'trusted',
        subject: 'P',
        by: changed.id,
      }
    );
  },
  viewModel: {
    names: { patience: 'suspicion', beat: 'heartbeat' },
    nodeDisplay: ({ id, up, state, timers, faults }, { held }) => {
      if (id === 'P')
        return {
          role: up ? 'process' : 'crashed',
          mark: 'none',
          card: [
            { text: up ? (faults?.pausedAt === undefined ? 'running' : 'alive') : 'crashed', strong: true },
          ],
        };
      const { suspects, patience } = state as Watcher;
      return {
        role: up ? 'watcher' : 'crashed',
        mark: up && suspects ? 'question' : 'none',
        epoch: { word: '', number: 0, hue: suspects ? 'amber' : 'accent' },
        card: [
          { text: `${patience} ms` },
          { text: up ? (suspects ? 'suspects P' : 'trusts P') : 'down', strong: true },
        ],
        ...(timers.patience && !held && { timer: 'patience' }),
      };
    },
    messageDisplay: ({ from, to }) => ({
      label: '♥',
      glyph: '♥',
      shape: 'heartbeat',
      tone: 'ok',
      says: `${from} to ${to}: heartbeat.`,
    }),
    rows: ({ nodes }) => [['P'], nodes.flatMap(({ id }) => (id === 'P' ? [] : [id]))],
  },
  verbs: [
    verb<{ duration: number }>(
      'messages take {duration}',
      'Sets the one-way message delay.',
      (driver, { duration: ms }) => driver.perform({ kind: 'network', latencyMin: ms, latencyMax: ms }),
    ),
  ],
  ruleGroups: { FD: 'Heartbeats and timeouts' },
  waiting: mistaken,
  sizes: [{ watched: [1, 1], watcher: [1, 6] }],
  teaching: async () => (await import('./teaching.ts')).teaching,
  workload: null,
  scenarios: [
    {
      id: 'one',
      title: 'One watcher',
      says: 'P sends a heartbeat every 10 ms. Crash P, or delay its heartbeats.',
      nodes: { watched: 1, watcher: 1 },
    },
    {
      id: 'three',
      title: 'Three watchers',
      says: 'Messages take 5 to 30 ms. P is running; do all three watchers think so?',
      nodes: { watched: 1, watcher: 3 },
      network: { latencyMin: 5, latencyMax: 30 },
    },
  ],
});
