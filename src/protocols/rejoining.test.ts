/**
 * Once faults end, every replica takes part again. Replies to clients do not show this: a quorum can answer them
 * while the others stay out, and the cluster then tolerates fewer faults than it should.
 */
// @module-tag search
import { expect } from 'vitest';
import { RUNS, testRandomRuns } from '../../tools/testing/random-runs.ts';
import { DEADLINE, recoveredRun } from '../../tools/testing/recovery.ts';
import { act, advance, latest, type Run, tick } from '../simulator/drivers/run.ts';
import { linksBetween } from '../engine/action.ts';
import { type Node, type NodeId, nodeOf, nodesOf, type World } from '../engine/world.ts';
import { allProtocols } from './index.ts';
import { isMember } from './raft/configuration.ts';
import type { ServerState } from './raft/state.ts';
import type { ReplicaState } from './vr/state.ts';

/** Long enough for an election, or for replicas to catch up after a request, in virtual ms. */
const PAUSE = 400;

/** The servers of the newest configuration, in the protocols that keep a log under a leader. Tangaroa is not live. */
const membership: Readonly<Record<string, (servers: readonly Node[]) => readonly Node[]>> = {
  raft(servers) {
    const states = servers.map(({ state }) => state as ServerState);
    const { members } = states.reduce((a, b) => (b.commitIndex > a.commitIndex ? b : a));
    return servers.filter(({ id }) => isMember(members, id));
  },
  vr(servers) {
    const states = servers.map(({ state }) => state as ReplicaState);
    const { members } = states.reduce((a, b) => (b.epoch > a.epoch ? b : a));
    return servers.filter(({ id }) => members.includes(id));
  },
  'multi-paxos': (servers) => servers,
  pbft: (servers) => servers,
};

const worldOf = (run: Run): World => latest(run).world;
const membersOf = (run: Run): readonly Node[] =>
  membership[run.protocol.id]!(nodesOf(worldOf(run), 'server'));
const leads = (run: Run, node: Node): boolean =>
  run.protocol.viewModel.nodeDisplay(node, worldOf(run)).mark === 'crown';
const epochOf = (run: Run, node: Node): number =>
  run.protocol.viewModel.nodeDisplay(node, worldOf(run)).epoch?.number ?? 0;
const commitOf = (run: Run, node: Node): number => run.protocol.viewModel.log(node)?.commit ?? 0;

function pass(run: Run, duration: number): void {
  const until = worldOf(run).now + duration;
  advance(run, until);
  act(run, { kind: 'wait', until });
}

function completeRequests(run: Run): void {
  const deadline = worldOf(run).now + DEADLINE;
  while (run.protocol.waiting!(worldOf(run)).length > 0 && tick(run, deadline));
  pass(run, PAUSE);
}

function isolate(run: Run, id: NodeId): void {
  const others = worldOf(run).setup.cluster.ids.filter((other) => other !== id);
  act(run, { kind: 'cut', links: linksBetween([id], others) });
}

/** One server hears nothing while the others replace their leader, which random faults seldom bring about. */
function missLeaderChange(run: Run, seed: number): void {
  pass(run, PAUSE);
  const leader = membersOf(run).find((node) => leads(run, node));
  const followers = membersOf(run).filter((node) => node !== leader);
  const absent = followers[(seed >> 1) % followers.length];
  if (!leader || !absent) return;
  isolate(run, absent.id);
  isolate(run, leader.id);
  act(run, { kind: 'command', node: 'C1', command: 'X=0' });
  pass(run, PAUSE);
  // The others may need the old leader for a quorum.
  act(run, { kind: 'heal' });
  isolate(run, absent.id);
  pass(run, 3 * PAUSE);
  act(run, { kind: 'heal' });
}

/** A PBFT replica that has asked for a later view must not vote in this one, and waits for the others to follow. */
function excusedIn(run: Run): readonly NodeId[] {
  if (run.protocol.id !== 'pbft') return [];
  const view = Math.max(...membersOf(run).flatMap((node) => (leads(run, node) ? epochOf(run, node) : 0)));
  return membersOf(run).flatMap((node) => (epochOf(run, node) > view ? node.id : []));
}

/** Makes two writes, and lists the servers that are in another epoch, commit neither, or send nothing to a server. */
function absentees(run: Run, excused: readonly NodeId[]): readonly string[] {
  const before = worldOf(run);
  const committed = Math.max(...membersOf(run).map((node) => commitOf(run, node)));
  for (const command of ['X=1', 'X=2']) {
    act(run, { kind: 'command', node: 'C1', command });
    completeRequests(run);
  }
  const expected = membersOf(run).filter(({ id }) => !excused.includes(id));
  const hasSpoken = ({ id, sent }: Node): boolean =>
    before.nodes.some(({ kind }, i) => kind === 'server' && sent[i] !== nodeOf(before, id).sent[i]);
  return expected.flatMap((node) => {
    const epoch = epochOf(run, node);
    if (expected.some((other) => epochOf(run, other) > epoch))
      return `${node.id} stays in ${run.protocol.epoch} ${epoch}`;
    if (commitOf(run, node) <= committed) return `${node.id} commits nothing`;
    return expected.length === 1 || hasSpoken(node) ? [] : `${node.id} is silent`;
  });
}

for (const protocol of Object.values(await allProtocols()).filter(({ id }) => id in membership))
  testRandomRuns(
    `${protocol.title} brings every replica back within ${DEADLINE / 1000} s`,
    RUNS.liveness,
    ({ first, last, count }) => {
      const failures: string[] = [];
      let excuses = 0;
      for (let seed = first; seed <= last; seed++) {
        const searchClusters = protocol.searchClusters.filter(({ client }) => client);
        const run = recoveredRun({ ...protocol, searchClusters }, seed, false);
        if (seed % 2 === 1) missLeaderChange(run, seed);
        completeRequests(run);
        const excused = excusedIn(run);
        excuses += excused.length;
        const deadline = worldOf(run).now + DEADLINE;
        let absent = absentees(run, excused);
        while (absent.length > 0 && worldOf(run).now < deadline) absent = absentees(run, excused);
        failures.push(...absent.map((reason) => `seed ${seed}: ${reason}`));
      }
      expect(failures).toEqual([]);
      // Excusing most replicas would make the test vacuous.
      expect(excuses).toBeLessThan(count);
    },
  );
