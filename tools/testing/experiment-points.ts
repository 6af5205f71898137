/** The point of each move of a classic experiment, read from the nodes' states without the explanations' analysis. */
import { entryAt, leadersOf, newestOf } from '../../src/engine/facts.ts';
import { listInWords } from '../../src/engine/words.ts';
import { type NodeId, nodeOf, nodesOf, type World } from '../../src/engine/world.ts';
import { advance, forkRun, latest, type Run } from '../../src/simulator/drivers/run.ts';
import type { Moment } from '../../src/simulator/timeline/timeline.ts';
import { committedIn, givesUp } from './claims/conflicts.ts';
import { eventsAfter, factsAt, valueAt } from './claims/plain.ts';
import type { Move, MoveName } from './experiments.ts';

/** What an explanation has to say, as regular expressions. */
export interface Point {
  readonly headline: string;
  readonly reasons: readonly string[];
  /** The moment at which the figure shows it, where that is a single one. */
  readonly shownAt?: number;
  /** The same for a second clause that takes longer to show. */
  readonly completedAt?: number;
}

/** The run after a move, left alone. */
interface Sequel {
  readonly run: Run;
  readonly fork: Moment;
  readonly after: readonly Moment[];
  readonly end: World;
  /** The node that the user acted on. */
  readonly target: NodeId;
}

/** In virtual ms. */
const SEQUEL = 2000;

const leaderAt = ({ run }: Sequel, { world }: Moment): NodeId | undefined =>
  newestOf(leadersOf(run.protocol.facts, world))?.id;
const knownTo = ({ run }: Sequel, world: World, id: NodeId): number =>
  run.protocol.facts.log(nodeOf(world, id))!.committed;
const idsOf = (world: World, kind: string): readonly NodeId[] => nodesOf(world, kind).map(({ id }) => id);

const keepsCommitting = ({ run, after }: Sequel): boolean =>
  committedIn(run).through > committedIn(run, after[after.length >> 1]).through;

/** The moment at which the leader knows of the first commit after moment `index`. */
function firstCommitAfter(sequel: Sequel, index: number): number {
  const commit = eventsAfter(sequel.run, index).find(
    ({ kind }) => kind === 'committed' || kind === 'executed',
  )!;
  const leader = leaderAt(sequel, sequel.run.branch.moments[index]!)!;
  const { through } = committedIn(sequel.run, sequel.run.branch.moments[commit.index]);
  return sequel.after.find(
    (one) => one.index >= commit.index && knownTo(sequel, one.world, leader) >= through,
  )!.index;
}

function takeover(sequel: Sequel): Point | undefined {
  const old = leaderAt(sequel, sequel.fork);
  const won = sequel.after.find((one) => (leaderAt(sequel, one) ?? old) !== old);
  return (
    won && { headline: `^${leaderAt(sequel, won)} takes over from ${old}`, reasons: [], shownAt: won.index }
  );
}

function catchingUp(sequel: Sequel, id: NodeId): Point | false {
  const { through } = committedIn(sequel.run, sequel.fork);
  return (
    knownTo(sequel, sequel.fork.world, id) < through &&
    knownTo(sequel, sequel.end, id) >= through && { headline: `^${id} (catches up|recovers)`, reasons: [] }
  );
}

function healing(sequel: Sequel): Point | false {
  const { run, fork, end } = sequel;
  const stale = leadersOf(run.protocol.facts, fork.world).find(({ id }) => id !== leaderAt(sequel, fork))?.id;
  // A primary of PBFT gives up by itself while it is cut off.
  if (stale === undefined) return catchingUp(sequel, 'S1');
  if (factsAt(run, end, stale).epoch === factsAt(run, fork.world, stale).epoch) return false;
  // A request may still reach it before it hears of its successor.
  const unaware = sequel.after.findLast(
    ({ world }) =>
      factsAt(run, world, stale).epoch === factsAt(run, fork.world, stale).epoch &&
      factsAt(run, world, stale).leads,
  )!;
  const { last } = run.protocol.facts.log(nodeOf(unaware.world, stale))!;
  const positions = Array.from({ length: last }, (_, i) => i + 1).filter((at) =>
    givesUp(run, unaware.index, stale, at),
  );
  const [lost] = positions;
  if (lost === undefined) return { headline: `^${stale} steps down$`, reasons: [] };
  const values = [...new Set(positions.map((at) => valueAt(run, unaware.world, stale, at) as string))];
  return {
    headline: `^${stale} steps down, and discards .*${listInWords(values)}`,
    reasons: [`give up ${values[0]} at \\D+${lost},`],
  };
}

/** `X=1 to S2 and S4` for each story. */
const whoHeardWhat = (heard: ReadonlyMap<NodeId, unknown>): readonly string[] =>
  [...new Set(heard.values())].map(
    (story) =>
      `${String(story)} to ${listInWords([...heard.keys()].filter((id) => heard.get(id) === story).sort())}[,.]`,
  );

function conflictingOrders({ run, after, end, target }: Sequel): Point | false {
  const orders = after.flatMap(({ message }) => (message?.from === target ? message : []));
  const stories = whoHeardWhat(new Map(orders.map(({ to, body }) => [to, 'value' in body && body.value])));
  const [decision, other] = new Set(orders.map(({ to }) => factsAt(run, end, to).decision as string));
  return (
    stories.length > 1 &&
    other === undefined && {
      headline: `^${target} tells two stories, but .* decide ${decision}`,
      reasons: [...stories, 'the same orders'],
    }
  );
}

/** The first position at which the backups store different proposals, or else one that some never get. */
function conflictingEntries(sequel: Sequel): Point | false {
  const { run, fork, after, end, target } = sequel;
  const { epoch } = factsAt(run, fork.world, target);
  const backups = idsOf(end, 'server').filter((id) => id !== target);
  const heardAt = (position: number): ReadonlyMap<NodeId, unknown> =>
    new Map(
      backups.flatMap((id) => {
        const entry = after
          .map(({ world }) => entryAt(run.protocol.facts.log(nodeOf(world, id)), position))
          .find((one) => one?.epoch === epoch);
        return entry ? [[id, entry.value] as const] : [];
      }),
    );
  const positions = [1, 2, 3, 4].map((ahead) => committedIn(run, fork).through + ahead);
  const disputed = positions.find((at) => whoHeardWhat(heardAt(at)).length > 1);
  if (disputed !== undefined)
    return {
      headline: `^${target} tells two stories, but only ${committedIn(run).at(disputed)?.value as string} `,
      reasons: [...whoHeardWhat(heardAt(disputed)), 'only if a correct replica supported both'],
    };
  const withheld = positions.map(heardAt).find(({ size }) => size === 1);
  return (
    withheld !== undefined &&
    takeover(sequel) !== undefined && {
      headline: `^${target} keeps .* takes over`,
      reasons: [...whoHeardWhat(withheld), 'nothing to'],
    }
  );
}

const POINTS: Readonly<Record<MoveName, (sequel: Sequel) => Point | false | undefined>> = {
  'crash the leader': takeover,
  'lose the majority': (sequel) =>
    !keepsCommitting(sequel) && {
      headline: '^(Nothing new can be committed|No new view can start)',
      reasons: [String.raw`needs \d of the \d`],
    },
  'regain the majority': (sequel) =>
    keepsCommitting(sequel) && {
      headline: 'commits resume|becomes the (leader|primary)',
      reasons: ['a quorum again'],
    },
  partition(sequel) {
    const point = keepsCommitting(sequel) && takeover(sequel);
    return (
      point && {
        ...point,
        headline: `${point.headline}, and only S.’s side can commit`,
        reasons: ['side has only'],
        completedAt: firstCommitAfter(sequel, point.shownAt!),
      }
    );
  },
  heal: healing,
  'crash a follower': (sequel) =>
    keepsCommitting(sequel) && {
      headline: `carries on without ${sequel.target}`,
      reasons: [`${sequel.target} misses`],
    },
  'restart the follower': (sequel) => catchingUp(sequel, sequel.target),
  'outbid a proposer': ({ run, after, end }) =>
    after.some(({ message }) => message?.body.type === 'Nack' && message.to === 'P1') && {
      headline: `^${factsAt(run, end, 'L1').decision as string} is chosen.*P2 preempts P1`,
      reasons: ['promised P2’s higher ballot'],
    },
  'crash the coordinator': ({ run, end }) =>
    idsOf(end, 'participant').every((id) => factsAt(run, end, id).decision === undefined) && {
      headline: 'are blocked',
      reasons: ['voted yes may not decide alone'],
    },
  'restart the coordinator': ({ run, end, after }) => {
    const last = after.find(({ world }) => world.nodes.every(({ id }) => factsAt(run, world, id).decision));
    return (
      last && {
        headline: `P3 decide ${factsAt(run, end, 'C').decision as string}`,
        reasons: [],
        shownAt: last.index,
      }
    );
  },
  'tell two stories': (sequel) =>
    sequel.run.protocol.inRounds ? conflictingOrders(sequel) : conflictingEntries(sequel),
};

/** Undefined if the run does not contain it. */
export function pointOf({ name, run: recorded, fork, from, cause, workload }: Move): Point | undefined {
  const run = forkRun(recorded, from, 0);
  advance(run, cause!.world.now + SEQUEL, Infinity, workload);
  const { moments } = run.branch;
  const target = ('node' in cause!.action! ? cause!.action.node : undefined) ?? '';
  const point = POINTS[name]({
    run,
    fork: moments[fork]!,
    after: moments.slice(from),
    end: latest(run).world,
    target,
  });
  return point === false ? undefined : point;
}
