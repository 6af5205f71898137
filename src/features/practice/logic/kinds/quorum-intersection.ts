/** Read and write quorums of a register. In a tricky problem, the read quorum is less than a majority. */
import { listInWords, plural } from '../../../../engine/words.ts';
import { type NodeId, nodeOf, type World } from '../../../../engine/world.ts';
import {
  type ClientState,
  FIRST,
  type RegisterBody,
  type ServerState,
} from '../../../../protocols/register/state.ts';
import { numbered, without } from '../lists.ts';
import type { Generator } from '../problem.ts';
import { Recorder } from '../recorder.ts';

type RegisterRun = Recorder<ServerState, RegisterBody>;

const isWriting = (world: World): boolean => (nodeOf(world, 'C1').state as ClientState).now !== null;

const store = (run: RegisterRun, replicas: readonly NodeId[]): RegisterRun =>
  run.deliver('Store', replicas).deliver('Stored', ['C1']);

/** The value that C2 selects when these replicas answer its query. */
function read(run: RegisterRun, quorum: readonly NodeId[]): string {
  run.do('submit X? to C2').deliver('Ask', quorum).deliver('Told', ['C2']);
  const { value } = run.inFlight('Store').find(({ from }) => from === 'C2')!.body;
  // The write-back completes the read.
  run.do('every node receive message from C2', 'C2 receives message from every node');
  return value;
}

export const quorumIntersection: Generator = (protocol, random, isTricky) => {
  const n = random.between(5, 7);
  const half = Math.floor(n / 2);
  const r = isTricky ? random.between(2, half) : random.between(half + 1, n - 1);
  const replicas = numbered('S', n);
  const order = random.shuffle(replicas);
  const run: RegisterRun = Recorder.start(protocol, [...replicas, 'C1', 'C2'], { reads: r });
  const tolerated = order.findIndex((_, i) =>
    isWriting(
      run.fork().do(...order.slice(0, i + 1).map((id) => `crash ${id}`), 'submit X=7 to C1', 'settle').world,
    ),
  );
  run.do('submit X=7 to C1').deliver('Ask', replicas).deliver('Told', ['C1']);
  const w = order.findIndex((_, i) => !isWriting(store(run.fork(), order.slice(0, i + 1)).world)) + 1;
  const reached = random.between(Math.max(1, w - 2), w - 1);
  const start = store(run, order.slice(0, reached)).fork();

  const stale = order.slice(-r).sort();
  const missed = `The old value, ${FIRST.value}, is still on ${plural(n - reached, 'replica')}, and a read quorum needs only ${r}. This read may miss the write, because the write has not completed and no earlier read has returned its value.`;
  const overlap = `Every read quorum intersects every write quorum exactly when R + W > N, so the smallest W is ${n} − ${r} + 1 = ${w}.`;
  const available = `The live replicas must include both a read quorum and a write quorum, so N − max(R, W) = ${n} − ${Math.max(r, w)} = ${tolerated} may crash.`;
  run.step('A read that misses the write', 'operations');
  run.explain(`${listInWords(stale)} answer C2’s query, so it selects ${read(run, stale)}.`).explain(missed);
  run.step('Quorums that intersect', 'operations');
  store(run, order.slice(reached, w)).explain(
    `${overlap} The write completes once ${w} replicas have acknowledged it.`,
  );
  const shared = without(stale, ...order.slice(w));
  run
    .explain(
      `The same read quorum now overlaps the write quorum in ${listInWords(shared)}, so a second read selects ${read(run, stale)}, and writes it back to the replicas.`,
    )
    .explain(available);
  return {
    statement: `A register is stored on N = ${n} replicas. A read queries R = ${r} of them and selects the value with the highest timestamp. A write completes once W replicas have stored it. A write of 7 is in progress.`,
    table: {
      caption: 'The replicas during the write',
      columns: ['Replica', ...replicas],
      rows: [
        ['Value', ...replicas.map((id) => start.state(id).held.value)],
        ['Timestamp', ...replicas.map((id) => String(start.state(id).held.t))],
      ],
    },
    parts: [
      {
        prompt: 'Give a quorum of R replicas from which a read would select the old value.',
        shape: 'set',
        items: replicas,
        answer: stale,
        accepts: (quorum) => quorum.length === r && read(start.fork(), quorum) === FIRST.value,
        mistake: (quorum) =>
          quorum.length === r
            ? `A read from ${listInWords(quorum)} selects ${read(start.fork(), quorum)}.`
            : `The quorum must have ${r} replicas, not ${quorum.length}.`,
        hint: 'One reply with the higher timestamp is enough for a read to select the new value.',
        explanation: missed,
      },
      {
        prompt: 'What is the smallest W for which every read quorum intersects every write quorum?',
        shape: 'one',
        answer: [String(w)],
        mistake: ([given]) =>
          Number(given) < w
            ? `With W = ${given}, ${plural(n - Number(given), 'replica')} miss a write, which is enough for a read quorum of ${r}.`
            : Number(given) > n
              ? `There are only ${n} replicas.`
              : `W = ${given} works, but it is not the smallest: one shared replica is enough.`,
        hint: 'The replicas outside a write quorum must be too few to form a read quorum.',
        explanation: overlap,
      },
      {
        prompt:
          'With that W, at most how many replicas can crash while both reads and writes remain possible?',
        shape: 'one',
        answer: [String(tolerated)],
        mistake([given]) {
          const left = Math.max(0, n - Number(given));
          return left >= Math.max(r, w)
            ? `More may crash: ${left} live replicas are more than either quorum needs.`
            : `That leaves ${plural(left, 'replica')}, too few for a ${left < r ? 'read' : 'write'} quorum.`;
        },
        hint: 'The larger of the two quorums determines the answer.',
        explanation: available,
      },
    ],
    solution: run.solution,
  };
};
