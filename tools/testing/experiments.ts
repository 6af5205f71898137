/** Performs the lab's classic experiments at seeded random moments, as a user would. */
import { type Action, partitionLinks } from '../../src/engine/action.ts';
import { adversaryOf } from '../../src/engine/equivocation.ts';
import type { Protocol } from '../../src/engine/protocol.ts';
import { commonQuorum } from '../../src/engine/quorum.ts';
import { type NodeId, nodesOf, type World } from '../../src/engine/world.ts';
import type { OutcomeQuery } from '../../src/playback/explanation/analysis/futures.ts';
import { openRun } from '../../src/playback/lab/open-run.ts';
import { suggestedPartition } from '../../src/playback/lab/suggested-partition.ts';
import { leaderIn, workloadOf } from '../../src/playback/lab/workload.ts';
import { protocols } from '../../src/protocols/index.ts';
import { act, advance, forkRun, latest, type Run, tick } from '../../src/simulator/drivers/run.ts';
import { diceOf, type Dice, pick } from './dice.ts';

export type MoveName =
  | 'crash the leader'
  | 'lose the majority'
  | 'regain the majority'
  | 'partition'
  | 'heal'
  | 'crash a follower'
  | 'restart the follower'
  | 'outbid a proposer'
  | 'crash the coordinator'
  | 'restart the coordinator'
  | 'tell two stories';

/** The run up to one move of an experiment. */
export interface Move extends OutcomeQuery {
  readonly name: MoveName;
  /** The last moment before the move. */
  readonly fork: number;
}

interface Bench {
  readonly protocol: Protocol;
  readonly below: Dice;
  readonly world: () => World;
  /** Lets a random number of virtual ms pass. */
  readonly wait: (least: number, most: number) => void;
  readonly until: (holds: (world: World) => boolean) => void;
  readonly move: (name: MoveName, ...actions: readonly Action[]) => void;
}

export interface Experiment {
  readonly title: string;
  readonly protocols: readonly string[];
  readonly perform: (bench: Bench) => void;
}

/** Plays to a random moment of normal operation. The followers are in random order. */
function warmUp({ protocol, below, world, wait, until }: Bench): readonly [leader: NodeId, ...NodeId[]] {
  until((now) => leaderIn(protocol, now) !== undefined);
  wait(100, 900);
  const leader = leaderIn(protocol, world())!.id;
  const followers: NodeId[] = [];
  for (const { id } of nodesOf(world(), 'server'))
    if (id !== leader) followers.splice(below(followers.length + 1), 0, id);
  return [leader, ...followers];
}

const isInFlight =
  (type: string) =>
  ({ inFlight }: World): boolean =>
    inFlight.some(({ body }) => body.type === type);

const crash = (node: NodeId): Action => ({ kind: 'crash', node });
const restart = (node: NodeId): Action => ({ kind: 'restart', node });

const WITH_LOGS = ['raft', 'multi-paxos', 'vr', 'pbft', 'tangaroa'];

export const EXPERIMENTS: readonly Experiment[] = [
  {
    title: 'crash a leader',
    protocols: WITH_LOGS,
    perform: (bench) => bench.move('crash the leader', crash(warmUp(bench)[0])),
  },
  {
    title: 'lose and regain a majority',
    protocols: WITH_LOGS,
    perform(bench) {
      const { protocol, world, wait, move } = bench;
      const [, ...followers] = warmUp(bench);
      const { voters, needed } = commonQuorum(protocol, world())!;
      const nodes = followers.slice(0, voters.length - needed + 1);
      // A replica of VR has no disk, so a majority that crashes is lost for good.
      const [stop, start] =
        protocol.id === 'vr' ? (['pause', 'resume'] as const) : (['crash', 'restart'] as const);
      move('lose the majority', ...nodes.map((node) => ({ kind: stop, node })));
      wait(200, 600);
      move('regain the majority', { kind: start, node: nodes[0]! });
    },
  },
  {
    title: 'partition and heal',
    protocols: WITH_LOGS,
    perform(bench) {
      const { protocol, world, wait, until, move } = bench;
      const [leader] = warmUp(bench);
      move('partition', { kind: 'cut', links: partitionLinks(suggestedPartition(protocol, world())) });
      until((now) => (leaderIn(protocol, now)?.id ?? leader) !== leader);
      wait(200, 600);
      move('heal', { kind: 'heal' });
    },
  },
  {
    title: 'a follower falls behind and catches up',
    protocols: WITH_LOGS,
    perform(bench) {
      const follower = warmUp(bench)[1]!;
      bench.move('crash a follower', crash(follower));
      bench.wait(300, 700);
      bench.move('restart the follower', restart(follower));
    },
  },
  {
    title: 'dueling proposers',
    protocols: ['paxos'],
    perform({ until, wait, move }) {
      until(isInFlight('Prepare'));
      wait(0, 30);
      move('outbid a proposer', { kind: 'command', node: 'P2', command: 'dog' });
    },
  },
  {
    title: 'crash the coordinator',
    protocols: ['two-phase-commit'],
    perform({ until, wait, move }) {
      until(isInFlight('Yes'));
      wait(0, 15);
      move('crash the coordinator', crash('C'));
      wait(100, 600);
      move('restart the coordinator', restart('C'));
    },
  },
  {
    title: 'a traitorous commander',
    protocols: ['generals', 'signed'],
    // The commander speaks only once, at the start, so it is the lie that varies.
    perform({ world, below, move }) {
      const lieutenants = nodesOf(world(), 'lieutenant').map(({ id }) => id);
      const orders = ['ATTACK', 'RETREAT', 'EAT'];
      const [odd] = orders.splice(below(orders.length), 1);
      const way = `split ${odd} to ${pick(lieutenants, below)} else ${pick(orders, below)}`;
      move('tell two stories', { kind: 'turn', node: 'C', way });
    },
  },
  {
    title: 'a lying primary',
    protocols: ['pbft', 'tangaroa'],
    perform(bench) {
      const [node] = warmUp(bench);
      const { text: way } = adversaryOf(bench.protocol)
        .ways(node, bench.world().setup)
        .find(({ text }) => text.startsWith('equivocates'))!;
      bench.move('tell two stories', { kind: 'turn', node, way });
    },
  },
];

/** A user gives up waiting after this many events. */
const PATIENCE = 2000;

/** In the scenario that the lab's menu opens, unless another is given. */
export function movesOf(
  { title, perform }: Experiment,
  protocol: Protocol,
  seed: number,
  scenario = protocols[protocol.id]!.scenario,
): readonly Move[] {
  const { options = '' } = protocols[protocol.id]!;
  const { run, start } = openRun(protocol, { protocol: protocol.id, scenario, options, userActions: '' });
  const [workload, below] = [workloadOf(protocol), diceOf(seed, title)];
  const world = (): World => latest(run).world;
  const moves: Move[] = [];
  /** The playhead, which may be between two events. */
  let now = 0;
  perform({
    protocol,
    below,
    world,
    wait(least, most) {
      now = world().now + least + below(most - least + 1);
      advance(run, now, Infinity, workload);
    },
    until(holds) {
      for (let left = PATIENCE; left > 0 && !holds(world()); left--) tick(run, Infinity, workload);
    },
    move(name, ...actions) {
      const fork = latest(run).index;
      for (const action of actions) act(run, action, 'user', Math.max(now, world().now));
      const cause = latest(run);
      const copy: Run = forkRun(run, cause.index, moves.length + 1);
      moves.push({ name, run: copy, fork, from: cause.index, start, cause, workload });
    },
  });
  return moves;
}
