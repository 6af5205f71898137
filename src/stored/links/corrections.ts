/** Protocols whose behavior was corrected after a release, so that an older link may replay differently. */
import type { Protocol } from '../../engine/protocol.ts';
import type { World } from '../../engine/world.ts';
import { type Machine, tokenOf } from '../../protocols/kit/machine.ts';
import { ENGINE_REVISION } from '../../playback/links/engine-revision.ts';

/** For each such protocol, the engine revision of its latest correction. */
const correctedIn: Readonly<Record<string, number>> = {
  'byzantine-paxos': 2,
  groups: 5,
  leaderless: 2,
  'multi-paxos': 3,
  nakamoto: 6,
  pbft: 3,
  raft: 4,
  tangaroa: 6,
  'two-phases': 2,
  vr: 3,
};

/** The steps of earlier editions whose run a correction has changed. */
export const CHANGED_RUNS: Readonly<Record<string, readonly string[]>> = {
  'nakamoto.1.0.0': ['lottery', 'chain', 'fork', 'partition', 'heal', 'attack', 'odds'],
  'quorums-two-phases.0.7.0': ['now', 'worst'],
  'paxos-acceptors-fail.0.6.0': ['again'],
  'paxos-duel.0.6.0': ['three', 'knock', 'again', 'broken', 'breath', 'leader', 'for'],
};

const engineOf = (rev: string | undefined): number => Number.parseInt(rev ?? '', 10) || 1;

/** Whether a protocol changed after a link with this revision was made. */
export const isCorrected = (protocol: string, rev: string | undefined): boolean =>
  (correctedIn[protocol] ?? 1) > engineOf(rev);

/** A write without a token could replace a value with one. */
const holdsToken = ({ setup, nodes }: World): boolean =>
  setup.options.fencing === true &&
  nodes.some(({ state }) =>
    Object.values((state as Partial<Machine>).machine ?? {}).some((value) => tokenOf(value) > 0),
  );

/** FloodSet never ended if its last round was switched off after it had begun. */
const isBeyondLastRound = ({ setup, nodes, off }: World): boolean =>
  nodes.some(
    ({ state, faults }) =>
      [...off, ...(faults?.off ?? [])].includes('CSW-ROUNDS') &&
      (state as { readonly round: number }).round > Number(setup.options.f),
  );

/** Corrections that change only a few runs of a protocol, each with its engine revision. */
const NARROW_CORRECTIONS: readonly (readonly [revision: number, applies: (world: World) => boolean])[] = [
  [6, holdsToken],
  [6, isBeyondLastRound],
];

/** What to tell the user about a link that was replayed up to `world`; undefined if the protocol still behaves as it did. */
export function correctionNotice(
  { id, title }: Protocol,
  rev: string | undefined,
  world?: World,
): string | undefined {
  if (engineOf(rev) > ENGINE_REVISION)
    return 'This link was made with a newer version of Parley, so the run may differ.';
  return isCorrected(id, rev) ||
    (world && NARROW_CORRECTIONS.some(([revision, applies]) => engineOf(rev) < revision && applies(world)))
    ? `The simulation of ${title} was corrected after this link was made. This is the nearest moment, and it may differ from the original.`
    : undefined;
}
