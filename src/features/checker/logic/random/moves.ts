/** The building blocks of tactics. Each plays phases until the group has done one thing, such as electing a leader. */
import { keepsLogs } from '../../../../engine/facts.ts';
import type { NodeId } from '../../../../engine/world.ts';
import { groupWithout, leadersByEpoch, ledEpochOf, replicasOf } from './phase-groups.ts';
import { drawCalmRates } from './phase-rates.ts';
import type { PhasedRun } from './phased-run.ts';

const ELECTION_ATTEMPTS = 4;

/** The share of elections in which one chosen follower times out. In the others, candidates may compete. */
const DIRECTED = 0.75;

/** The leaders in the group, the newest last. */
export const leadersIn = ({ trial, group }: PhasedRun): readonly NodeId[] =>
  leadersByEpoch(trial.protocol, trial.world).filter((id) => group.includes(id));

/**
 * Timers expire until the group has a leader that is newer than all before it, and is `wanted` if that is given. Returns
 * that leader. A chosen follower's failed attempt is taken back, which keeps the run short. If the election `isCutShort`,
 * the winner's first messages stay in flight.
 */
export function elect(run: PhasedRun, wanted?: NodeId, isCutShort = false): NodeId | undefined {
  const { trial, rng } = run;
  const { protocol, moment, trace } = trial;
  const leaders = leadersByEpoch(protocol, trial.world);
  const newest = ledEpochOf(protocol, trial.world, leaders);
  const followers = rng.sample(
    replicasOf(trial.world).filter((id) => run.group.includes(id) && !leaders.includes(id)),
    Infinity,
  );
  // A Byzantine protocol ignores a single node's suspicion.
  const isDirected =
    !protocol.tolerates &&
    followers.length > 0 &&
    keepsLogs(protocol.facts, trial.world) &&
    (wanted !== undefined || rng.chance(DIRECTED));
  const attempts = wanted === undefined ? ELECTION_ATTEMPTS : replicasOf(trial.world).length;
  for (let i = 0; i < attempts && !trial.isOver; i++) {
    if (isDirected) {
      trial.rewind({ moment, trace });
      const candidate = wanted ?? followers[i % followers.length]!;
      run.phase().campaign(candidate, i + 1, () => isCutShort && leadersIn(run).includes(candidate));
    } else run.phase().expire();
    const leader = leadersIn(run).at(-1);
    if (leader === (wanted ?? leader) && ledEpochOf(protocol, trial.world, leadersIn(run)) > newest)
      return leader;
  }
  return undefined;
}

/** The newest leader in the group, which first tries to elect one if it has none. */
export const leaderFor = (run: PhasedRun): NodeId | undefined => leadersIn(run).at(-1) ?? elect(run);

/** The newest leader in the group serves some requests. Without a leader, the group tries to elect one first. */
export function serve(run: PhasedRun, requests: number): void {
  const { trial, rng } = run;
  if (requests > 0 && leadersIn(run).length === 0) elect(run);
  for (let i = 0; i < requests && !trial.isOver; i++) {
    const leader = leadersIn(run).at(-1);
    if (leader === undefined) run.play(drawCalmRates(rng), 1);
    else run.phase().ask(leader, rng.chance(0.65));
    // Followers learn of a commit only from the leader's next message.
    if (leader !== undefined && rng.chance(0.2)) run.phase().tick(leader);
  }
}

/** The others elect a successor to this leader, which serves some requests. */
export function depose(run: PhasedRun, leader: NodeId): void {
  run.group = groupWithout([leader], run.trial.world, run.rng);
  if (elect(run) !== undefined) serve(run, run.rng.below(3));
}

/** Damage to a follower's state shows only when it is used. So the server gets an administrative command, or has to lead. */
export function exerciseFollower(run: PhasedRun, server: NodeId): void {
  const { trial, rng } = run;
  const { protocol } = trial;
  if (rng.chance(0.6)) run.phase().administer(server);
  const leaders = leadersByEpoch(protocol, trial.world).toReversed();
  run.group = groupWithout(leaders, trial.world, rng, server);
  if (!leaders.includes(server)) elect(run, server);
  serve(run, 1 + rng.below(2));
}

/** A client turns to a replica outside the group, which reaches the others again but has not caught up. */
export function requestAtOutsider(run: PhasedRun): void {
  const { trial, rng, group } = run;
  const outsider = rng.pick(replicasOf(trial.world).filter((id) => !group.includes(id)));
  if (outsider === undefined || !trial.world.setup.cluster.byKind.has('client')) return;
  run.group = [...group, outsider];
  for (let i = 1 + rng.below(2); i > 0; i--) run.phase().requestAtLaggard(outsider);
  run.group = group;
}

/** All nodes are connected again. Heartbeats and retries spread what each knows, which exposes earlier damage. */
export function reconnectAll(run: PhasedRun): void {
  const { trial, rng } = run;
  run.group = trial.world.setup.cluster.ids;
  // A client may be quicker, and reach a replica that is still behind.
  if (rng.chance(0.3)) serve(run, 1);
  const leader = leadersByEpoch(trial.protocol, trial.world).at(-1);
  if (leader !== undefined) run.phase().tick(leader);
  const waiting = rng.pick(trial.protocol.waiting?.(trial.world) ?? []);
  if (waiting !== undefined) run.phase().tick(waiting);
  serve(run, rng.below(2));
  run.play(drawCalmRates(rng), rng.below(2));
}

/** A replica outside the group receives some of what it has missed, out of order. */
export function deliverMissed(run: PhasedRun): void {
  const outsider = run.rng.pick(replicasOf(run.trial.world).filter((id) => !run.group.includes(id)));
  if (outsider !== undefined) run.phase().deliverMissed(outsider);
}

/** A leader gets a request or an administrative command, usually while it reaches one follower too few for a majority. Those of the group come first. */
export function withholdQuorum(run: PhasedRun, leader: NodeId): void {
  const { trial, rng } = run;
  const replicas = replicasOf(trial.world);
  const others = replicas.filter((id) => id !== leader);
  const heard = rng
    .sample(others, Infinity)
    .sort((a, b) => Number(run.group.includes(b)) - Number(run.group.includes(a)))
    .slice(0, (replicas.length >> 1) - (rng.chance(0.8) ? 1 : 0));
  run.group = trial.world.setup.cluster.ids.filter(
    (id) => !others.includes(id) || heard.includes(id) || id in trial.world.byzantine,
  );
  run.finish();
  if (trial.protocol.adminCommands && rng.chance(0.3))
    run.play({ ...drawCalmRates(rng), request: 1, admin: 1 }, 1);
  else run.phase().ask(leader);
}
