/** The log that a new VR primary adopts. In a tricky problem, it is not the longest. */
import { listInWords } from '../../../../engine/words.ts';
import type { NodeId } from '../../../../engine/world.ts';
import type { ReplicaState, VrBody } from '../../../../protocols/vr/state.ts';
import { numbered, range, without } from '../lists.ts';
import type { Generator } from '../problem.ts';
import type { Random } from '../random.ts';
import { Recorder } from '../recorder.ts';
import { CLIENTS, hasTimer, request, REQUESTS } from './clients.ts';

type VrRun = Recorder<ReplicaState, VrBody>;

const REPLICAS = numbered('S', 5);
const RULE =
  'The new primary adopts the log with the largest v′. If several have that v′, it takes the one with the largest op-number.';

const operationsOf = ({ log }: Pick<ReplicaState, 'log'>): readonly string[] =>
  log.slice(1).map(({ command }) => command);

/** Runs a few requests, each of which reaches only some backups. */
function runView(run: VrRun, random: Random, primary: NodeId): void {
  for (const client of random.shuffle(CLIENTS).slice(0, random.between(1, 3))) {
    request(run, client, primary);
    run.deliver('Prepare', random.subset(without(REPLICAS, primary), 0, 3));
    run.deliver('PrepareOK', [primary]).deliver('ClientReply', CLIENTS).drop();
  }
}

/** Takes a random quorum as far as sending DoViewChange, and returns it. Undefined if none of them can time out. */
function startViewChange(run: VrRun, random: Random, view: number): readonly NodeId[] | undefined {
  const quorum = [REPLICAS[view]!, ...random.subset(REPLICAS.toSpliced(view, 1), 2)].sort();
  const first = quorum.find((id) => run.state(id).view === view - 1 && hasTimer(run, id, 'patience'));
  if (first === undefined) return undefined;
  run
    .do(`fire view-change of ${first}`)
    .deliver('StartViewChange', quorum)
    .deliver('StartViewChange', quorum)
    .drop(quorum);
  return quorum;
}

export const vrViewChange: Generator = (protocol, random, isTricky) => {
  const run: VrRun = Recorder.start(protocol, [...REPLICAS, ...CLIENTS]);
  run.do('submit a to C1', 'settle');
  const view = random.between(2, 3);
  let quorum: readonly NodeId[] | undefined = [];
  for (const earlier of range(0, view - 1)) {
    run.deliver('DoViewChange', quorum).deliver('StartView', quorum).drop();
    runView(run, random, REPLICAS[earlier]!);
    quorum = startViewChange(run, random, earlier + 1);
    if (!quorum) return undefined;
  }
  const primary = REPLICAS[view]!;
  const reports = quorum.map((id) => ({ id, ...run.state(id) }));
  run
    .step('The DoViewChange messages', 'logs')
    .explain(`${listInWords(quorum)} report their logs to ${primary}. ${RULE}`);
  run.explain(
    'The primary compares v′ first, because a longer log from an earlier view can hold operations that a later view has replaced.',
  );
  run.step('Starting the view', 'logs').deliver('DoViewChange', [primary]);
  const started = run.inFlight('StartView')[0]!.body;
  const logs = reports.map((report) => operationsOf(report).join(' '));
  if (new Set(logs).size < 2 || (isTricky && reports.every(({ log }) => log.length <= started.log.length)))
    return undefined;

  const latest = Math.max(...reports.map(({ lastNormal }) => lastNormal));
  const recent = reports.filter(({ lastNormal }) => lastNormal === latest).map(({ id }) => id);
  const choice = `The largest v′ is ${latest}, reported by ${listInWords(recent)}. ${recent.length > 1 ? `The largest op-number among them is ${started.log.length}. ` : ''}${primary} adopts that log: \`${operationsOf(started).join(' ')}\`.`;
  const commit = `${primary} takes the largest commit-number in any of the messages, which is ${started.commit}.`;
  run.explain(choice).explain(commit);
  run.deliver('StartView', REPLICAS).explain('Each backup replaces its log with the one in the StartView.');
  return {
    statement: `Five replicas run Viewstamped Replication. ${primary}, the primary of view ${view}, has these f + 1 = 3 DoViewChange messages, including its own. Each letter is an operation, and v′ is the latest view in which the sender’s status was normal.`,
    table: {
      caption: `The DoViewChange messages for view ${view}`,
      columns: ['From', 'v′', 'Log', 'op-number', 'commit-number'],
      rows: reports.map(({ id, lastNormal, log, executed }, i) =>
        [id, lastNormal, logs[i], log.length, executed].map(String),
      ),
    },
    parts: [
      {
        prompt: `Write the log that ${primary} sends in its StartView.`,
        shape: 'sequence',
        items: REQUESTS,
        answer: operationsOf(started),
        mistake(given) {
          const source = reports.find((_, i) => logs[i] === given.join(' '));
          if (!source)
            return 'That is none of the three logs. The primary adopts one of them whole, and does not merge them.';
          return source.lastNormal < latest
            ? `You took ${source.id}’s log, ${source.log.length > started.log.length ? 'which is longer, but' : 'but'} its v′ is only ${source.lastNormal}.`
            : `You took ${source.id}’s log. Another one has the same v′ and a larger op-number.`;
        },
        hint: RULE,
        explanation: choice,
      },
      {
        prompt: 'What is the commit-number in the StartView?',
        shape: 'one',
        answer: [String(started.commit)],
        mistake: ([given]) =>
          Number(given) < started.commit
            ? `That is too low: ${reports.find(({ executed }) => executed === started.commit)!.id} knows that more is committed.`
            : `No message reports ${given} operations as committed. An operation is not committed just because it is in the adopted log.`,
        hint: 'Compare the commit-numbers of all three messages, not only the one whose log is adopted.',
        explanation: commit,
      },
    ],
    solution: run.solution,
  };
};
