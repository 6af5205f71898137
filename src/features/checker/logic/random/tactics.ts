/** Ways to go on from a snapshot. Each tests one thing that every protocol must survive. */
import type { Protocol } from '../../../../engine/protocol.ts';
import { findInFlight, type Message, type NodeId, nodeOf } from '../../../../engine/world.ts';
import type { Moment } from '../../../../simulator/timeline/timeline.ts';
import { corrupt } from './byzantine.ts';
import {
  requestAtOutsider,
  depose,
  elect,
  leaderFor,
  leadersIn,
  deliverMissed,
  exerciseFollower,
  reconnectAll,
  serve,
  withholdQuorum,
} from './moves.ts';
import { groupWithout, highestCommit, holdersOf, leadersByEpoch, replicasOf } from './phase-groups.ts';
import { drawCalmRates, drawRates } from './phase-rates.ts';
import type { PhasedRun } from './phased-run.ts';
import type { Rng } from '../rng.ts';
import { receivedBy } from './trace.ts';
import { nextMessageId, type Trial } from './trial.ts';

/** The most messages that a Byzantine node constructs in a row. */
const MAX_FORGERIES = 4;

/** `last` is the moment of the snapshot. */
export type Tactic = (run: PhasedRun, last: Moment) => void;

/** Usually the server that acted last, and otherwise the one that has committed most. */
function mostAdvanced(protocol: Protocol, { world, fired }: Moment, rng: Rng): NodeId | undefined {
  const actor = fired.at(-1)?.node;
  if (actor === undefined || (nodeOf(world, actor).kind !== 'client' && rng.chance(0.8))) return actor;
  return highestCommit(protocol, world).node;
}

/** The nodes most likely to know what this one knows: those that store its last commit, or else those it has heard from last. */
function informedBy({ protocol, world, trace }: Trial, node: NodeId): readonly NodeId[] {
  const holders = holdersOf(protocol, world, node);
  const heard = receivedBy(trace, node)
    .map(({ from }) => from)
    .reverse();
  return [...heard.filter((id) => holders.includes(id)), ...holders, ...heard];
}

export const fewRandomPhases: Tactic = (run) => run.play(drawRates(run.rng), 1 + run.rng.below(5));

/** Cuts off the node that acted last, to see whether the others respect what it did, even if they restart. */
export const isolate: Tactic = (run, last) => {
  const { trial, rng } = run;
  const { protocol } = trial;
  const isolated = mostAdvanced(protocol, last, rng);
  const informed = isolated !== undefined && rng.chance(0.7) ? informedBy(trial, isolated) : [];
  run.group = groupWithout([isolated, ...informed], trial.world, rng);
  if (rng.chance(protocol.mayCrash ? 0.5 : 0.1)) run.phase().reboot();
  else if (!protocol.mayCrash && rng.chance(0.2))
    for (const node of replicasOf(trial.world).filter((id) => run.group.includes(id))) {
      if (nodeOf(trial.world, node).up) trial.take({ kind: 'crash', node });
      trial.take({ kind: 'restart', node });
    }
  // What must survive one change of leader must also survive a change that fails halfway.
  if (rng.chance(0.25)) run.play({ ...drawCalmRates(rng), interrupt: 1 }, 1);
  if (leadersByEpoch(protocol, last.world).length > 0 && rng.chance(0.7)) {
    elect(run);
    serve(run, rng.below(3));
    run.requestAtDeposed();
    if (rng.chance(0.2)) requestAtOutsider(run);
  } else run.play(drawCalmRates(rng), rng.pick([2, 3, 5, 10])!);
  if (rng.chance(0.4)) deliverMissed(run);
  if (rng.chance(0.2)) reconnectAll(run);
};

/** The servers that lack the last commit elect a leader, which serves a request. */
const electWithoutLastCommit: Tactic = (run) => {
  const { trial, rng } = run;
  const committer = highestCommit(trial.protocol, trial.world).node;
  run.group = groupWithout([committer, ...informedBy(trial, committer)], trial.world, rng);
  if (elect(run) !== undefined) serve(run, 1);
};

/** The most advanced server is cut off, and a Byzantine node tries to talk the others out of what it did. */
const deceive: Tactic = (run, last) => {
  const { trial, rng } = run;
  const isolated = mostAdvanced(trial.protocol, last, rng);
  corrupt(trial, rng, rng.pick(replicasOf(trial.world).filter((id) => id !== isolated)));
  run.group = groupWithout([isolated], trial.world, rng);
  let sent = 0;
  while (sent < MAX_FORGERIES && !trial.isOver && run.phase().forge()) sent++;
  if (sent > 0 && rng.chance(0.3)) elect(run);
};

/** The cluster has to rely on the server that acted last. In a Byzantine protocol it cannot be made leader at will. */
export const relyOnLastActor: Tactic = (run, last) => {
  if (run.trial.protocol.tolerates) return deceive(run, last);
  const replicas = replicasOf(run.trial.world);
  const node = last.fired.at(-1)?.node;
  exerciseFollower(run, replicas.find((id) => id === node) ?? run.rng.pick(replicas)!);
};

/** The node that acted last crashes and restarts in the middle of the exchange. */
export const crash: Tactic = (run, last) => {
  const { rng, since } = run;
  const node = last.fired.at(-1)?.node;
  run.phase().reboot(node);
  run.since = since;
  run.finish();
  // A second restart may meet the answers to the first, and undo a commit that depended on this node.
  if (rng.chance(run.trial.protocol.mayCrash ? 0.5 : 0.15)) {
    run.group = groupWithout([], run.trial.world, rng, node);
    serve(run, 1);
    run.phase().reboot(node);
    if (rng.chance(0.6)) return electWithoutLastCommit(run, last);
  }
  rng.pick([reconnectAll, reconnectAll, isolate, fewRandomPhases])!(run, last);
};

/** One of these messages in flight, of the rarest type among them. */
const rarest = ({ world, stats }: Trial, ids: readonly number[], rng: Rng): Message | undefined =>
  rng
    .sample(
      world.inFlight.filter(({ id }) => ids.includes(id)),
      Infinity,
    )
    .sort((a, b) => stats.rarityOf(b.body.type) - stats.rarityOf(a.body.type))[0];

/** What the last step sent, or a copy of it, arrives only after the others have moved on. */
export const deliverLate: Tactic = (run, last) => {
  const { trial, rng } = run;
  const isCopied = rng.chance(0.5);
  const held = last.world.inFlight
    .filter(({ sentAt, lost }) => sentAt === last.world.now && lost === '')
    .map(({ id, from, to }) => {
      if (!isCopied) return id;
      const copy = nextMessageId(trial.world, from, to);
      trial.take({ kind: 'duplicate', message: id });
      return copy;
    });
  const { from, to: receiver } = rarest(trial, held, rng) ?? {};
  // Older messages may overtake it, so that the receiver learns the same thing in another way.
  const isOvertaken = rng.chance(0.35);
  if (isOvertaken) {
    const others = replicasOf(trial.world).filter((id) => id !== from && id !== receiver);
    run.group = groupWithout(rng.sample(others, Infinity), trial.world, rng);
    run.since = -1;
  }
  run.finish(held);
  const isDeposed = !isOvertaken && rng.chance(0.6);
  if (isDeposed) {
    run.group = groupWithout(rng.chance(0.7) ? [receiver] : [], trial.world, rng);
    elect(run);
  }
  serve(run, 1 + rng.below(2));
  if (isOvertaken && from !== undefined) run.phase().tick(from);
  run.group = trial.world.setup.cluster.ids;
  if (rng.chance(0.2)) run.phase().reboot();
  // The receiver may be back in the role in which it expected the message, one or more epochs later.
  if (isDeposed && receiver !== undefined)
    for (let i = rng.below(4); i > 0; i--) {
      const timer = rng.pick(Object.keys(nodeOf(trial.world, receiver).timers));
      if (timer !== undefined) trial.take({ kind: 'fire', node: receiver, timer });
    }
  const phase = run.phase();
  const { now } = trial.world;
  for (const message of held)
    if (findInFlight(trial.world, message)?.lost === '') trial.take({ kind: 'deliver', message });
  const arrival = trial.moment;
  phase.drain(now);
  rng.pick([reconnectAll, reconnectAll, isolate, relyOnLastActor, relyOnLastActor])!(run, arrival);
};

/** Timers expire in the middle of the exchange, which still runs to its end or to its first commit. */
export const race: Tactic = (run) => {
  const { trial, rng, since } = run;
  const { now } = trial.world;
  const committed = (): number => highestCommit(trial.protocol, trial.world).index;
  const before = rng.chance(0.6) ? committed() : undefined;
  const isDone = (): boolean => before !== undefined && committed() > before;
  const timeouts = run.phase({ ...drawCalmRates(rng), interrupt: 0.2 }).race(since, isDone);
  // The others then hear only of the timeouts, so that the commit depends on what they knew before.
  const lost = isDone() ? trial.world.inFlight.flatMap(({ id }) => (timeouts.includes(id) ? [] : [id])) : [];
  run.group = groupWithout([mostAdvanced(trial.protocol, trial.moment, rng)], trial.world, rng);
  run.phase().drain(now, lost);
  if (leadersIn(run).length === 0 || rng.chance(0.5)) elect(run);
  serve(run, 1 + rng.below(2));
};

/** One replica misses several requests and must then catch up, perhaps from a snapshot. */
export const lagBehind: Tactic = (run) => {
  const { trial, rng } = run;
  // A replica that knows the leader does more with a request than one that has missed the election too.
  run.group = trial.world.setup.cluster.ids;
  const leader = rng.chance(0.7) ? leaderFor(run) : leadersIn(run).at(-1);
  const behind = rng.pick(replicasOf(trial.world).filter((id) => id !== leader));
  run.group = trial.world.setup.cluster.ids.filter((id) => id !== behind);
  run.finish();
  for (let i = 1 + rng.below(3); i > 0; i--) {
    serve(run, 1);
    const current = leadersIn(run).at(-1);
    if (current !== undefined && rng.chance(0.35)) run.phase().administer(current);
  }
  if (rng.chance(0.5)) requestAtOutsider(run);
  if (rng.chance(0.4)) deliverMissed(run);
  reconnectAll(run);
  if (behind !== undefined && !trial.protocol.tolerates && rng.chance(0.4)) exerciseFollower(run, behind);
};

/** A leader is deposed in the middle of its work and later elected again, with what it remembers of its first term. */
const comeBack: Tactic = (run) => {
  const { trial, rng } = run;
  const leader = leaderFor(run);
  if (leader === undefined) return;
  for (let i = rng.pick([0, 1, 1, 1, 2])!; i > 0; i--) withholdQuorum(run, leader);
  run.group = groupWithout([leader, ...run.group], trial.world, rng);
  const successor = elect(run);
  if (successor === undefined) return;
  const quorum = run.group;
  if (rng.chance(0.3)) serve(run, 1);
  else if (rng.chance(0.5)) withholdQuorum(run, successor);
  run.group = [leader, successor];
  run.phase().tick(successor);
  // Its first followers are left out, so that they still hold what it sent them then.
  const avoided = replicasOf(trial.world).filter((id) => !quorum.includes(id));
  run.group = groupWithout(rng.chance(0.5) ? [...avoided, successor] : avoided, trial.world, rng, leader);
  if (elect(run, leader, rng.chance(0.5)) === undefined) return;
  for (let i = 1 + rng.below(2); i > 0; i--) withholdQuorum(run, leader);
  run.phase().deliverOldMessages(leader);
  if (rng.chance(0.5)) isolate(run, trial.moment);
};

/** A Byzantine leader gets two requests, and tells two parts of the cluster different things about them. */
const equivocate: Tactic = (run, last) => {
  const { trial, rng } = run;
  const { ids } = trial.world.setup.cluster;
  const liar = leadersByEpoch(trial.protocol, trial.world).at(-1);
  corrupt(trial, rng, liar);
  if (liar === undefined || !(liar in trial.world.byzantine)) return isolate(run, last);
  run.group = ids;
  const { now } = trial.world;
  run.phase().request(liar);
  run.phase().request(liar);
  const correct = rng.sample(
    replicasOf(trial.world).filter((id) => !(id in trial.world.byzantine)),
    Infinity,
  );
  const deceived = correct.slice(1 + rng.below(correct.length - 1));
  run.group = ids.filter((id) => !deceived.includes(id));
  run.phase({ ...drawCalmRates(rng), mutate: 0 }).drain(now);
  run.group = ids.filter((id) => deceived.includes(id) || !correct.includes(id));
  run.phase({ ...drawCalmRates(rng), mutate: 1 }).drain(now);
  if (rng.chance(0.5)) isolate(run, trial.moment);
};

/** Changes of leader take many steps in a Byzantine protocol, where a faulty leader is the greater danger anyway. */
export const testLeader: Tactic = (run, last) =>
  (run.trial.protocol.tolerates ? equivocate : comeBack)(run, last);

/** Old messages reach the node that acted last, or another. */
export const deliverOldMessages: Tactic = (run, last) => {
  const { trial, rng } = run;
  const actors = last.fired.slice(-1).map(({ node }) => node);
  const nodes = new Set([...actors, ...rng.sample(replicasOf(trial.world), Infinity)]);
  if ([...nodes].some((node) => run.phase().deliverOldMessages(node)))
    rng.pick([proceed, isolate, relyOnLastActor])!(run, trial.moment);
};

/** The exchange runs to its end, and the group goes on working. */
const proceed: Tactic = (run) => {
  run.finish();
  if (Object.keys(run.trial.world.byzantine).length > 0)
    run.play({ ...drawCalmRates(run.rng), forge: 1 }, run.rng.below(3));
  serve(run, run.rng.below(3));
  run.rng.pick([reconnectAll, isolate])!(run, run.trial.moment);
};

/** A request gets stuck and the next one overtakes it, which may leave a gap for the next leader. */
export const leaveGap: Tactic = (run) => {
  const { trial, rng } = run;
  const leader = leaderFor(run);
  if (leader === undefined) return;
  withholdQuorum(run, leader);
  run.group = groupWithout([], trial.world, rng, leader);
  run.phase({ ...drawCalmRates(rng), interrupt: 0.3 }).ask(leader);
  depose(run, leader);
};

/** A fault strikes between two rounds of a request or an election, when every node is at the same stage. */
export const interrupt: Tactic = (run) => {
  const { trial, rng } = run;
  run.group = trial.world.setup.cluster.ids;
  const leader = leaderFor(run);
  const isElection = rng.chance(0.25);
  if (isElection) serve(run, 1);
  run.phase().begin(isElection ? undefined : leader, rng.pick([1, 1, 2, 2, 3])!);
  rng.pick([race, race, crash, isolate])!(run, trial.moment);
};

/** The leader gets several administrative commands in a row, each of which starts from the result of the last. */
export const administer: Tactic = (run) => {
  const { trial, rng } = run;
  run.group = trial.world.setup.cluster.ids;
  serve(run, 1);
  for (let i = 2 + rng.below(4); i > 0 && trial.protocol.adminCommands; i--) {
    const leader = leaderFor(run);
    if (leader !== undefined) run.phase().administer(leader);
  }
};

export const manyRandomPhases: Tactic = (run) => run.play(drawRates(run.rng), 4 + run.rng.below(10));

/** A short run with a leader, a few commands and perhaps a change of leader, as the faults before a progress check. */
export const faultyPrefix: Tactic = (run) => {
  const { trial, rng } = run;
  if (rng.chance(0.6)) run.group = trial.world.setup.cluster.ids;
  serve(run, rng.below(2));
  run.play({ ...drawRates(rng), request: 0.6, admin: rng.pick([0, 0.9])! }, 1 + rng.below(3));
  if (rng.chance(0.4)) elect(run);
};
