/** Runs one command in each protocol and counts its messages. */
import { latest, type Run, startRun, tick } from '../../../simulator/drivers/run.ts';
import { setupOf } from '../../../simulator/drivers/setup.ts';
import type { Protocol } from '../../../engine/protocol.ts';
import type { Message, NodeId, Options } from '../../../engine/world.ts';
import { languageOf } from '../../../course/lesson/language/script.ts';

/** No fault, a follower that is down, or a leader that crashes just after it handles the command. */
export type Fault = 'none' | 'backup' | 'leader';

/** How to run one command in a protocol. */
export interface CostScenario {
  /** Its id in the registry. */
  readonly protocol: string;
  /** The nodes and options for a cluster of size n. */
  readonly nodes: (n: number) => Readonly<Record<string, number>>;
  readonly options?: (n: number) => Options;
  /** Setup in the lesson language, which is not counted. */
  readonly before?: (n: number) => readonly string[];
  /** The command; absent if every node starts with an input value. */
  readonly command?: string;
  /** The script line that runs it to completion: `settle`, unless the protocol uses rounds. */
  readonly then?: string;
  /** How many faults n nodes tolerate. */
  readonly tolerates: (n: number) => number;
  readonly faults: 'crash' | 'lie';
}

/** A message in the diagram. `leaves` is its send time in message delays. */
export interface DrawnMessage {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly leaves: number;
}

export interface Cost {
  readonly messages: number;
  /** Sequential message delays until the last resulting message arrives. */
  readonly delays: number;
  /** The total size of the messages as JSON. */
  readonly bytes: number;
  readonly strokes: readonly DrawnMessage[];
  /** The nodes, with the requester first. */
  readonly nodeIds: readonly NodeId[];
}

/** The cost of one protocol at cluster size n. */
export interface Counted {
  readonly protocol: string;
  readonly n: number;
  readonly cost: Cost;
}

/** The range of cluster sizes. */
export const SIZES = [3, 10] as const;

/** A fixed latency in virtual ms, so that time can be counted in delays. */
const DELAY = 10;
/** The longest wait for recovery from a leader crash, in virtual ms. */
const TIMEOUT_MS = 3000;

const minority = (n: number): number => Math.floor((n - 1) / 2);
const third = (n: number): number => Math.floor((n - 1) / 3);

/** Crash-tolerant servers and a client that knows the leader. */
const replicated = {
  nodes: (n: number) => ({ server: n, client: 1 }),
  command: 'submit X=1 to C1',
  tolerates: minority,
  faults: 'crash',
} as const;
const elected = {
  ...replicated,
  before: () => ['elect S1', 'settle', 'submit X=0 to C1', 'settle'],
} as const;
const generals = {
  nodes: (n: number) => ({ commander: 1, lieutenant: n - 1 }),
  options: (n: number) => ({ m: third(n) }),
  command: 'begin',
  then: 'finish',
  tolerates: third,
  faults: 'lie',
} as const;

/** Crash-tolerant protocols, then Byzantine ones. */
export const costScenarios: readonly CostScenario[] = [
  { ...elected, protocol: 'raft' },
  { ...elected, protocol: 'multi-paxos' },
  { ...replicated, protocol: 'vr' },
  {
    ...replicated,
    protocol: 'paxos',
    nodes: (n) => ({ server: n }),
    options: () => ({ learn: 'distinguished' }),
    command: 'propose X=1 by S1',
  },
  {
    ...replicated,
    protocol: 'tangaroa',
    tolerates: third,
    faults: 'lie',
    before: (n) => [
      'fire election of S1',
      'settle',
      ...Array.from({ length: n - 1 }, (_, i) => `fire election of S${i + 2}`),
      'settle',
    ],
  },
  { ...replicated, protocol: 'pbft', tolerates: third, faults: 'lie' },
  { ...generals, protocol: 'signed' },
  { ...generals, protocol: 'generals' },
  {
    protocol: 'leaderless',
    nodes: (n) => ({ server: n }),
    options: () => ({ round: DELAY }),
    then: 'wait 200ms',
    tolerates: third,
    faults: 'lie',
  },
];

const hasClient = ({ nodes }: CostScenario): boolean => 'client' in nodes(4);

/** Whether the case applies: n must tolerate a fault, and a leader crash needs a waiting client. */
export const isCounted = (scenario: CostScenario, n: number, fault: Fault): boolean =>
  scenario.tolerates(n) > 0 && (fault !== 'leader' || hasClient(scenario));

function play(run: Run, text: string): void {
  const line = languageOf(run.protocol).action(text, { nodes: latest(run).world.setup.cluster.ids });
  if (!line.ok) throw new Error(`${run.protocol.id}: "${text}": ${line.message}`);
  line.play(run, latest(run).index);
}

/** Measures one command on n nodes. */
export function costOf(protocol: Protocol, scenario: CostScenario, n: number, fault: Fault): Cost {
  const run = startRun(
    protocol,
    setupOf(protocol, {
      nodes: scenario.nodes(n),
      options: scenario.options?.(n) ?? {},
      network: { latencyMin: DELAY, latencyMax: DELAY },
      held: scenario.command !== undefined,
    }),
  );
  for (const line of scenario.before?.(n) ?? []) play(run, line);
  const { ids, kinds } = latest(run).world.setup.cluster;
  if (fault === 'backup') play(run, `crash ${ids.findLast((_, i) => kinds[i] !== 'client')}`);
  const since = latest(run);
  if (scenario.command) play(run, scenario.command);
  if (fault === 'leader') {
    play(run, `wait ${DELAY}ms`);
    play(run, `crash ${ids[0]}`);
    play(run, 'release timers');
    const isWaiting = (): boolean => {
      const { now, nodes } = latest(run).world;
      const client = nodes.find(({ kind }) => kind === 'client')!.state as { readonly pending: unknown };
      return client.pending !== null && now < since.world.now + TIMEOUT_MS;
    };
    while (isWaiting() && tick(run));
  } else play(run, scenario.then ?? 'settle');
  const said = new Map<number, Message>();
  for (const { world } of run.branch.moments.slice(since.index))
    for (const message of world.inFlight) said.set(message.id, message);
  if (scenario.command) for (const { id } of since.world.inFlight) said.delete(id);
  // Messages still in flight at the end are not counted.
  const end = latest(run).world.now;
  const messages = [...said.values()].filter(({ endsAt }) => endsAt <= end);
  const { onWire = (body) => body } = protocol;
  const begun = Math.min(...messages.map(({ sentAt }) => sentAt));

  return {
    messages: messages.length,
    delays: Math.round((Math.max(...messages.map(({ endsAt }) => endsAt)) - begun) / DELAY),
    bytes: messages.reduce((sum, { body }) => sum + JSON.stringify(onWire(body)).length, 0),
    strokes: messages.map(({ from, to, sentAt }) => ({
      from,
      to,
      leaves: (sentAt - begun) / DELAY,
    })),
    nodeIds: [...ids.filter((_, i) => kinds[i] === 'client'), ...ids.filter((_, i) => kinds[i] !== 'client')],
  };
}

const UNITS = ['', 'n', 'n²', 'n³'] as const;

/**
 * Fits a polynomial of degree at most 3 to the counts for `first`, `first` + 1, … by Newton's forward
 * differences: `2n² − n + 1`. Undefined if none fits or there are too few counts.
 */
export function formulaOf(first: number, counts: readonly number[]): string | undefined {
  const factors = [0, 0, 0, 0];
  let [row, product] = [counts, [1]];
  for (let k = 0; row.some((each) => each !== 0); k++) {
    if (k >= UNITS.length || row.length < 2) return undefined;
    product.forEach((factor, i) => (factors[i]! += row[0]! * factor));
    // Times (n − first − k) / (k + 1).
    product = [0, ...product].map((factor, i) => (factor - (product[i] ?? 0) * (first + k)) / (k + 1));
    row = row.slice(1).map((each, i) => each - row[i]!);
  }
  const terms = UNITS.map((unit, i) => [Math.round(factors[i]! * 12) / 12, unit] as const).filter(
    ([factor]) => factor !== 0,
  );
  return terms
    .toReversed()
    .map(([factor, unit], i) => {
      const size = Math.abs(factor) === 1 && unit !== '' ? '' : String(Math.abs(factor));
      return `${factor < 0 ? (i > 0 ? ' − ' : '−') : i > 0 ? ' + ' : ''}${size}${unit}`;
    })
    .join('');
}
