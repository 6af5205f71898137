/** Which logs can exist beside a leader's. In a tricky problem, an impossible one passes the Log Matching test. */
import { plural } from '../../../../engine/words.ts';
import type { NodeId } from '../../../../engine/world.ts';
import { range } from '../lists.ts';
import { setMistake } from '../mistakes.ts';
import type { Generator } from '../problem.ts';
import type { Random } from '../random.ts';
import { Recorder } from '../recorder.ts';
import { append, type RaftRun, replicate, SERVERS, termsOf } from './raft-history.ts';

/** The term of each entry. */
type Log = readonly number[];

const NAMES = ['A', 'B', 'C', 'D'];
const RULES =
  'Terms never decrease along a log. A term has one leader, which only appends, so its entries start at the same index in every log, and logs that share an entry are identical up to it.';

interface Obstacle {
  readonly index: number;
  readonly rule: 'order' | 'matching' | 'leader';
  readonly reason: string;
}

/** The first entry of `log` that cannot exist while S1 leads the last term of `leader`. */
function obstacleIn(log: Log, leader: Log): Obstacle | undefined {
  const common = range(0, log.length).find((i) => i === log.length || log[i] !== leader[i])!;
  for (let i = common; i < log.length; i++) {
    const [index, term] = [i + 1, log[i]!];
    const start = leader.indexOf(term);
    if (term < (log[i - 1] ?? 0))
      return {
        index,
        rule: 'order',
        reason: `Its entry ${index} is from term ${term}, but follows one from term ${log[i - 1]}, and terms never decrease along a log.`,
      };
    if (term === leader[i])
      return {
        index,
        rule: 'matching',
        reason: `Its entry ${index} has the same term as S1’s, so the logs would be identical up to there, but they differ at index ${common + 1}.`,
      };
    if (start >= 0 && start !== log.indexOf(term))
      return {
        index,
        rule: 'leader',
        reason: `Its entries from term ${term} start at index ${index}, but S1’s start at index ${start + 1}. That term had one leader, which cannot have done both.`,
      };
    if (term === leader.at(-1))
      return {
        index,
        rule: 'leader',
        reason: `Its entry ${index} is from term ${term}, so S1 created it. But S1 lacks it, and a leader never deletes its entries.`,
      };
  }
  return undefined;
}

/** A prefix of the leader's log, followed by a few other entries. */
function drawLog(random: Random, leader: Log): Log {
  const log = leader.slice(0, random.between(1, leader.length - 1));
  for (const _ of range(1, Math.min(random.between(0, 3), 7 - log.length))) {
    const step = random.pick([-1, 0, 0, 0, 1, 1, 1, 2]);
    log.push(Math.min(leader.at(-1)!, Math.max(1, log.at(-1)! + step)));
  }
  return log;
}

/** Plays a run that gives S1 and S2 these logs. S3 and S4 only vote, so their empty logs never stand in the way. */
function produce(run: RaftRun, logs: Readonly<Record<'S1' | 'S2', Log>>): void {
  const last = logs.S1.at(-1)!;
  for (const term of range(1, last)) {
    const countAt = (id: NodeId): number => logs[id as 'S1'].filter((one) => one === term).length;
    const [leader, other] = countAt('S2') > countAt('S1') ? ['S2', 'S1'] : ['S1', 'S2'];
    const [all, shared] = [countAt(leader), countAt(other)];
    if (all === 0) continue;
    while (run.state(leader).currentTerm < term - 1) run.do(`timeout ${leader}`).drop();
    run.do(`elect ${leader} with S3 S4`).drop();
    for (const entry of range(1, all)) {
      append(run, leader);
      if (entry === shared) replicate(run, leader, [other]);
    }
    if (term < last) run.do(`crash ${leader}`, `restart ${leader}`);
    const sent = shared === 0 ? 'none' : shared < all ? `only ${shared}` : all > 1 ? 'all of them' : 'it';
    run.explain(
      `${leader} wins term ${term} with votes from S3 and S4. It appends ${plural(all, 'entry', 'entries')}, and ${other} receives ${sent}.`,
    );
  }
  if (termsOf(run, 'S2').join() !== logs.S2.join())
    throw new Error(`no run leads to the log ${logs.S2.join(' ')}`);
}

export const raftLogs: Generator = (protocol, random, isTricky) => {
  const terms = [1, ...random.subset([2, 3, 4, 5], 2)];
  const leader = terms.flatMap((term) => range(1, random.between(1, 2)).map(() => term));
  const logs = NAMES.map((name) => {
    const log = drawLog(random, leader);
    return { name, log, obstacle: obstacleIn(log, leader) };
  });
  const possible = logs.filter(({ obstacle }) => !obstacle);
  const asked = logs.find(({ obstacle }) => obstacle);
  const diverges = (log: Log): boolean => log.some((term, i) => term !== leader[i]);
  if (
    leader.length < 4 ||
    !asked?.obstacle ||
    (asked.obstacle.rule === 'leader') !== isTricky ||
    new Set(logs.map(({ log }) => log.join())).size < logs.length ||
    !possible.some(({ log }) => diverges(log))
  )
    return undefined;

  const run: RaftRun = Recorder.start(protocol, SERVERS);
  run.step('What rules a log out', 'logs', true).explain(RULES);
  run.explain('Any other log can occur. The next steps build each one on S2, as far as that is possible.');
  for (const { name, log, obstacle } of logs) {
    run.do('reset').step(`Log ${name}: ${log.join(' ')}`, 'logs', true);
    produce(run, { S1: leader, S2: log.slice(0, (obstacle?.index ?? Infinity) - 1) });
    run.explain(
      obstacle
        ? `Log ${name} can get no further. ${obstacle.reason}`
        : `S2 now holds log ${name}, so it can occur.`,
    );
  }
  const logOf = (name: string): (typeof logs)[number] => logs.find((one) => one.name === name)!;
  const { index, reason } = asked.obstacle;
  const indexes = range(1, Math.max(leader.length, ...logs.map(({ log }) => log.length)));
  const row = (name: string, log: Log): readonly string[] => [
    name,
    ...indexes.map((at) => String(log[at - 1] ?? '')),
  ];
  const answer = possible.map(({ name }) => name);
  return {
    statement: `S1 is the leader of term ${leader.at(-1)} in a cluster of five Raft servers, and no later term has begun. Consider each of the logs A to D by itself, as the log of one other server.`,
    table: {
      caption: 'The term of the entry at each log index',
      columns: ['Log', ...indexes.map(String)],
      rows: [row('S1', leader), ...logs.map(({ name, log }) => row(name, log))],
      termsFrom: 1,
    },
    parts: [
      {
        prompt: 'Which of these logs can occur?',
        shape: 'set',
        items: NAMES,
        answer,
        mistake: setMistake(
          answer,
          (name) => `Log ${name} cannot occur. ${logOf(name).obstacle!.reason}`,
          (name) =>
            diverges(logOf(name).log)
              ? `You ruled out log ${name}, but a log may differ from the leader’s: an earlier leader can have appended entries that S1 never received.`
              : `You ruled out log ${name}, but it is a prefix of S1’s: its server is only behind.`,
        ),
        hint: RULES,
        explanation: logs
          .flatMap(({ name, obstacle }) => (obstacle ? [`Log ${name} cannot. ${obstacle.reason}`] : []))
          .join(' '),
      },
      {
        prompt: 'Take the first log that cannot occur. At which index is its first impossible entry?',
        shape: 'one',
        answer: [String(index)],
        mistake: ([given]) =>
          Number(given) < index
            ? `Up to index ${given}, that log can occur. An entry is not impossible just because S1 has another one there.`
            : `That log already breaks a rule before index ${given}.`,
        hint: 'Find the longest prefix that breaks no rule.',
        explanation: `It is log ${asked.name}. ${reason}`,
      },
    ],
    solution: run.solution,
  };
};
