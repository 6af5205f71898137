/** The contents of a NEW-VIEW. In a tricky problem, two certificates for one sequence number disagree. */
import { listInWords } from '../../../../engine/words.ts';
import type { NodeId } from '../../../../engine/world.ts';
import { nameOf } from '../../../../protocols/pbft/messages.ts';
import type { Order, PbftBody, ReplicaState } from '../../../../protocols/pbft/state.ts';
import { numbered, range, without } from '../lists.ts';
import { firstDifference } from '../mistakes.ts';
import type { Generator } from '../problem.ts';
import type { Random } from '../random.ts';
import { Recorder } from '../recorder.ts';
import { CLIENTS, hasTimer, request, REQUESTS } from './clients.ts';

type PbftRun = Recorder<ReplicaState, PbftBody>;

const REPLICAS = numbered('S', 4);
const CHECKPOINT_PERIOD = 2;
const RULE =
  'For each sequence number after the latest stable checkpoint, up to the highest one in any certificate, the new primary takes the request that was prepared in the highest view. If there is no certificate, it uses the null request.';

/** Commits requests up to a checkpoint, which becomes stable at only some replicas. */
function reachCheckpoint(run: PbftRun, random: Random): void {
  for (const _ of range(1, CHECKPOINT_PERIOD)) {
    request(run, 'C1', 'S1');
    for (const type of ['PrePrepare', 'Prepare', 'Commit'] as const) run.deliver(type, REPLICAS);
    run.deliver('ClientReply', CLIENTS);
  }
  run.deliver('Checkpoint', random.subset(REPLICAS, 3, 4)).drop();
}

/** Runs a few requests. Each prepares at some replicas or none, and none commits. */
function runView(run: PbftRun, random: Random, primary: NodeId, reached: readonly NodeId[]): void {
  for (const client of random.shuffle(CLIENTS).slice(0, random.between(2, 3))) {
    request(run, client, primary);
    run
      .deliver('PrePrepare', REPLICAS)
      .deliver('Prepare', random.subset(reached, 0, 2))
      .drop();
  }
}

/** All replicas but one time out and send VIEW-CHANGE. Returns false if one of them has no timer running. */
function startViewChange(run: PbftRun, view: number, absent: NodeId): boolean {
  const quorum = without(REPLICAS, absent);
  if (!quorum.every((id) => hasTimer(run, id, 'patience'))) return false;
  run.do(...quorum.map((id) => `fire view-change of ${id}`)).drop([REPLICAS[view]!]);
  return true;
}

const rivalsOf = ({ n, request }: Order, certified: readonly Order[]): readonly Order[] =>
  certified.filter((other) => other.n === n && other.request.command !== request.command);

function reasonFor(order: Order, certified: readonly Order[]): string {
  const views = certified.filter(({ n }) => n === order.n).map(({ view }) => view);
  if (views.length === 0)
    return `Sequence number ${order.n} has no certificate, so it gets the null request.`;
  const [rival] = rivalsOf(order, certified);
  return `Sequence number ${order.n} gets \`${nameOf(order.request)}\`, prepared in view ${Math.max(...views)}${rival ? `, rather than \`${nameOf(rival.request)}\` from view ${rival.view}` : ''}.`;
}

export const pbftNewView: Generator = (protocol, random, isTricky) => {
  const run: PbftRun = Recorder.start(protocol, [...REPLICAS, ...CLIENTS], { checkpoint: CHECKPOINT_PERIOD });
  if (random.chance(0.6)) reachCheckpoint(run, random);
  const view = isTricky ? 2 : random.between(1, 2);
  for (const earlier of range(0, view - 1)) {
    run.deliver('ViewChange', REPLICAS).deliver('NewView', REPLICAS);
    run.deliver('Prepare', random.subset(REPLICAS, 0, 1)).drop();
    const absent = random.pick(REPLICAS.toSpliced(earlier + 1, 1));
    // Certificates can disagree only if view 1 starts without those of view 0.
    runView(
      run,
      random,
      REPLICAS[earlier]!,
      isTricky && earlier === 0 ? [absent] : random.subset(REPLICAS, 1, 2),
    );
    if (!startViewChange(run, earlier + 1, absent)) return undefined;
  }
  const primary = REPLICAS[view]!;
  const { changes, orders } = run.fork().deliver('ViewChange', [primary]).inFlight('NewView')[0]!.body;
  const certified = changes.flatMap(({ body }) => body.prepared.map(({ says }) => says));
  if (orders.length < 2 || (isTricky && orders.every((order) => rivalsOf(order, certified).length === 0)))
    return undefined;

  const minS = orders[0]!.n - 1;
  const start = `The latest stable checkpoint in the three messages, min-s, is ${minS}, so the set O of new PRE-PREPAREs starts at sequence number ${minS + 1}.`;
  const reasons = orders.map((order) => reasonFor(order, certified)).join(' ');
  run.step('The VIEW-CHANGE messages', 'messages');
  run
    .explain(`${listInWords(changes.map(({ by }) => by).sort())} have asked for view ${view}. ${start}`)
    .explain(RULE);
  run.step('The NEW-VIEW', 'messages').deliver('ViewChange', [primary]).explain(reasons);
  run.step('The backups check it', 'certificates').deliver('NewView', REPLICAS);
  run.explain(
    'Each backup recomputes O from the VIEW-CHANGE messages, finds that it matches, and sends a PREPARE for each PRE-PREPARE in it.',
  );
  const numbers = range(
    Math.min(...changes.map(({ body }) => body.stable?.says.n ?? 0)) + 1,
    orders.at(-1)!.n + random.between(0, 1),
  );
  return {
    statement: `Four replicas run PBFT. ${primary}, the primary of view ${view}, builds its NEW-VIEW from these 2f + 1 = 3 valid VIEW-CHANGE messages. Each letter is a request.`,
    table: {
      caption: 'Each sender’s stable checkpoint, and its prepared certificate for each sequence number',
      columns: ['From', 'Checkpoint', ...numbers.map(String)],
      rows: changes
        .toSorted((a, b) => a.by.localeCompare(b.by, 'en'))
        .map(({ by, body: { stable, prepared } }) => [
          by,
          String(stable?.says.n ?? 0),
          ...numbers.map((n) => {
            const order = prepared.find(({ says }) => says.n === n)?.says;
            return order ? `${nameOf(order.request)}, view ${order.view}` : '';
          }),
        ]),
    },
    parts: [
      {
        prompt:
          'The NEW-VIEW contains a set O of PRE-PREPAREs. List their sequence numbers in increasing order.',
        shape: 'sequence',
        answer: orders.map(({ n }) => String(n)),
        mistake(given) {
          const [first, last] = [Number(given[0]), Number(given.at(-1))];
          if (first <= minS)
            return `Sequence number ${first} is covered by a stable checkpoint, so it needs no PRE-PREPARE.`;
          if (last > orders.at(-1)!.n) return `No certificate has a sequence number as high as ${last}.`;
          const missing = orders.find(({ n }) => !given.includes(String(n)));
          if (!missing) return 'List each sequence number once, in increasing order.';
          return `You left out ${missing.n}. ${certified.some(({ n }) => n === missing.n) ? 'One certificate is enough, because its request may have committed.' : 'It has no certificate, but a gap would block the requests after it.'}`;
        },
        hint: 'O has no gaps. It starts after min-s, the latest stable checkpoint, and ends at max-s, the highest sequence number in a certificate.',
        explanation: `${start} It ends at ${orders.at(-1)!.n}, the highest sequence number in a certificate.`,
      },
      {
        prompt: 'List their requests in the same order. Write `null` for a null request.',
        shape: 'sequence',
        items: [...REQUESTS, 'null'],
        answer: orders.map((order) => nameOf(order.request)),
        mistake(given) {
          if (given.length !== orders.length)
            return `You listed ${given.length}, but O has ${orders.length} sequence numbers.`;
          const at = firstDifference(
            given,
            orders.map((order) => nameOf(order.request)),
          );
          const { n } = orders[at]!;
          const certificates = certified.filter((order) => order.n === n);
          const chosen = certificates.find((order) => nameOf(order.request) === given[at]);
          if (chosen)
            return `For sequence number ${n} you took the certificate from view ${chosen.view}, but there is one from a higher view.`;
          return given[at] === 'null'
            ? `You gave sequence number ${n} the null request, but it has a certificate, and one is enough.`
            : `No certificate puts \`${given[at]}\` at sequence number ${n}, and requests are never renumbered.`;
        },
        hint: RULE,
        explanation: reasons,
      },
    ],
    solution: run.solution,
  };
};
