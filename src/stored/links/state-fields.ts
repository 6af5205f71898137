/** A link's checksum covers the field names of each node's state, so it uses the names that they were released with. */
import type { Node, World } from '../../engine/world.ts';

/** Released names by current name. */
type Names = Readonly<Record<string, string>>;

const PROCESS: Names = { hasHalted: 'over', hasMissedRounds: 'out', unrelayed: 'fresh', buffered: 'came' };
const GENERAL: Names = { hasMissedRounds: 'asleep' };
const BYZANTINE_PAXOS: Names = { answeredReports: 'told' };

/** By protocol id. */
const RELEASED_FIELDS: ReadonlyMap<string, Names> = new Map([
  ['raft', { whileLeader: 'reign', preVotesFrom: 'polled' }],
  ['paxos', { hasAnnounced: 'told', informedLearners: 'aware' }],
  ['multi-paxos', { chosenAfterGap: 'beyond' }],
  ['vr', { acknowledgedOps: 'has', leaseStarts: 'lent' }],
  ['pbft', { failedViews: 'left', lastCheckpoint: 'told' }],
  ['tangaroa', { lazyVote: 'drawer', matchIndex: 'has' }],
  ['leaderless', BYZANTINE_PAXOS],
  ['byzantine-paxos', BYZANTINE_PAXOS],
  ['tickets', { repliesOwed: 'owed' }],
  ['consensus', PROCESS],
  ['leader', { ...PROCESS, hasBooted: 'woke' }],
  ['ben-or', PROCESS],
  ['groups', { holdBackQueue: 'kept' }],
  ['two-phases', { finishedWrites: 'over' }],
  [
    'two-phase-commit',
    { willVote: 'wish', peersInDoubt: 'unsure', isAskingPeers: 'asks', isFinished: 'over' },
  ],
  ['shuttle', { peerStates: 'standings', votedOut: 'out' }],
  ['generals', GENERAL],
  ['signed', { ...GENERAL, toRelay: 'news' }],
]);

export function withReleasedFields(world: World): World {
  const names = RELEASED_FIELDS.get(world.setup.protocol);
  if (!names) return world;
  const renamed = (state: unknown): unknown =>
    Object.fromEntries(Object.entries(state as object).map(([key, value]) => [names[key] ?? key, value]));
  const nodes = world.nodes.map((node): Node => ({
    ...node,
    state: renamed(node.state),
    ...(node.other && { other: { ...node.other, state: renamed(node.other.state) } }),
    ...(node.faults?.synced !== undefined && {
      faults: { ...node.faults, synced: renamed(node.faults.synced) },
    }),
  }));
  return { ...world, nodes };
}
