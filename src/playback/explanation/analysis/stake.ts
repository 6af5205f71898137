/** Finds the entry that a change of leader puts at stake, and what becomes of it. */
import type { Value } from '../../../engine/declarations.ts';
import { entryAt, isSameValue } from '../../../engine/facts.ts';
import { type Node, type NodeId, nodeOf } from '../../../engine/world.ts';
import { latest, type Run } from '../../../simulator/drivers/run.ts';
import type { Moment } from '../../../simulator/timeline/timeline.ts';
import { heldAt } from './results.ts';
import { teachingOf } from '../../../engine/teaching.ts';
import { sentBetween } from '../../../simulator/timeline/messages.ts';

export interface Stake {
  readonly leader: NodeId;
  readonly position: number;
  readonly value: Value;
  /** As they were before the action. */
  readonly holders: readonly Node[];
  /** An entry is `left behind` if the new leader lacks it, but has yet to reach any node that has it. */
  readonly fate: 'inherited' | 'overwritten' | 'left behind';
  /** The moment from which the logs show that. */
  readonly index: number;
  /** Where its command is committed by the end of the run. Unless the entry is inherited, that is a new one. */
  readonly committedAt: number | undefined;
}

const range = (after: number, last: number): readonly number[] =>
  Array.from({ length: last - after }, (_, i) => after + 1 + i);

/** Of the entries at `fork` that nobody knows to be committed until the `election`, it has the most copies. Among equals, an overwritten one comes first. */
export function stakeIn(run: Run, fork: Moment, election: Moment): Stake | undefined {
  const { protocol, branch } = run;
  const { facts, commitment } = protocol;
  const end = latest(run);
  const leader = election.fired[0]!.node;
  if (!commitment || end.broken.length > 0 || leader in end.world.byzantine) return undefined;
  const isCorrect = ({ id }: Node): boolean => !(id in end.world.byzantine);
  const known = Math.max(
    ...[fork, branch.moments[election.index - 1]!].flatMap(({ world }) =>
      world.nodes.filter(isCorrect).map((node) => facts.log(node)?.committed ?? 0),
    ),
  );
  const committed = commitment.log(end.world, end.history);
  const replicas = fork.world.nodes.filter(isCorrect);
  const sequel = branch.moments.slice(election.index);
  const epochOf = (id: NodeId): number | undefined =>
    facts.node(nodeOf(election.world, id), election.world).epoch;
  // In the step that starts its view, a primary also orders the requests that are waiting, perhaps as its predecessor did.
  const assigned = sentBetween(branch.moments[election.index - 1]!.world, election.world)
    .flatMap(({ body }) => (commitment.bySlot && teachingOf(protocol).proposalsIn?.(body)) || [])
    .map(({ position }) => position);

  function stakeAt(node: Node, position: number): Stake | undefined {
    const entry = entryAt(facts.log(node), position);
    if (entry?.value === undefined || entry.value === 'no-op' || entry.value === 'null') return undefined;
    const { value, epoch } = entry;
    const holds = (moment: Moment, id: NodeId): boolean => {
      const one = nodeOf(moment.world, id);
      // Where an entry keeps its epoch, the same command in a later one is a client's retry.
      const isSameEpoch =
        commitment!.bySlot === true || (entryAt(facts.log(one), position)?.epoch ?? epoch) === epoch;
      return isSameEpoch && isSameValue(heldAt(protocol, moment, one, position), value);
    };
    const holders = replicas.filter(({ id }) => holds(fork, id));
    if (holders[0] !== node) return undefined;
    const committedAt = range(known, committed.through).find((at) =>
      isSameValue(committed.at(at)?.value, value),
    );
    const stake = { leader, position, value, holders, committedAt, index: election.index };
    const isCommitted = committed.through >= position;
    const isAssignedAnew = assigned.includes(position);
    if (holds(election, leader) && !isAssignedAnew)
      return holds(end, leader)
        ? { ...stake, fate: 'inherited', committedAt: isCommitted ? position : undefined }
        : undefined;
    // The leader may yet fetch it, or propose what a supporter has reported.
    const isWithinReach =
      commitment!.log(election.world, election.history).through >= position ||
      holders.some(({ id }) => holds(election, id) && epochOf(id) === epochOf(leader));
    if (isWithinReach && !isAssignedAnew && holds(end, leader)) return undefined;
    const removal = sequel.find((moment) =>
      holders.some(
        ({ id }) =>
          moment.fired[0]?.node === id && !holds(moment, id) && holds(branch.moments[moment.index - 1]!, id),
      ),
    );
    return removal
      ? { ...stake, fate: 'overwritten', index: removal.index }
      : { ...stake, fate: 'left behind' };
  }

  const rankOf = ({ fate, holders }: Stake): number => holders.length + (fate === 'overwritten' ? 0.5 : 0);
  return replicas
    .flatMap((node) =>
      range(known, facts.log(node)?.last ?? 0).flatMap((position) => stakeAt(node, position) ?? []),
    )
    .sort((a, b) => rankOf(b) - rankOf(a))[0];
}
