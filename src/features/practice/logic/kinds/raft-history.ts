/** Produces divergent Raft logs by running a few terms, so every state in a problem is reachable. */
import type { Protocol } from '../../../../engine/protocol.ts';
import type { NodeId } from '../../../../engine/world.ts';
import type { RaftBody, ServerState } from '../../../../protocols/raft/state.ts';
import { numbered, range, without } from '../lists.ts';
import type { DataTable } from '../problem.ts';
import type { Random } from '../random.ts';
import { Recorder } from '../recorder.ts';

export type RaftRun = Recorder<ServerState, RaftBody>;

export const SERVERS = numbered('S', 5);

export const termsOf = (run: RaftRun, id: NodeId): readonly number[] =>
  run
    .state(id)
    .log.slice(1)
    .map(({ term }) => term);

export const canWin = (run: RaftRun, id: NodeId): boolean =>
  run.fork().do(`elect ${id}`).state(id).role === 'leader';

/** Elects a random server among those that can win. Its first heartbeats are lost. */
export function electAny(run: RaftRun, random: Random): NodeId {
  const leader = random.shuffle(SERVERS).find((id) => canWin(run, id))!;
  run.do(`elect ${leader}`).drop();
  return leader;
}

/** Appends an entry to the leader's log only. */
export function append(run: RaftRun, leader: NodeId): void {
  const { log, currentTerm } = run.state(leader);
  run.do(`write ${'XYZ'[log.length % 3]}=${currentTerm} to ${leader}`).drop();
}

export function replicate(run: RaftRun, leader: NodeId, followers: readonly NodeId[]): void {
  for (const id of followers) run.do(`replicate ${leader} -> ${id}`).drop();
}

/** Each leader restarts at the end of its term, which leaves five followers with nonempty logs. */
export function raftHistory(protocol: Protocol, random: Random, terms: number): RaftRun {
  const run: RaftRun = Recorder.start(protocol, SERVERS);
  for (const term of range(1, terms)) {
    const leader = electAny(run, random);
    const followers = without(SERVERS, leader);
    for (const entry of range(1, random.between(1, 3))) {
      append(run, leader);
      replicate(
        run,
        leader,
        term === 1 && entry === 1 ? followers : random.subset(followers, 0, entry === 1 ? 2 : 1),
      );
    }
    run.do(`crash ${leader}`, `restart ${leader}`);
  }
  return run;
}

export function logTable(run: RaftRun, ids: readonly NodeId[]): DataTable {
  const indexes = range(1, Math.max(...ids.map((id) => run.state(id).log.length)));
  return {
    caption: 'The term of the entry at each log index',
    columns: ['Server', ...indexes.map(String)],
    rows: ids.map((id) => [id, ...indexes.map((index) => String(termsOf(run, id)[index - 1] ?? ''))]),
    termsFrom: 1,
  };
}
