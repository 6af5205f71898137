/** Explains how a service recovers, usually by replacing its leader. */
import { commonQuorum } from '../../../../engine/quorum.ts';
import { absenceInWords } from '../../../../simulator/checker/quorums/reach-in-words.ts';
import { absentees, obstacleAt, reachesIn } from '../../../../simulator/checker/quorums/reach.ts';
import { leadersOf } from '../../../../engine/facts.ts';
import type { Protocol } from '../../../../engine/protocol.ts';
import { teachingOf } from '../../../../engine/teaching.ts';
import { listInWords, pluralOf } from '../../../../engine/words.ts';
import { type NodeId, nodeOf, type World } from '../../../../engine/world.ts';
import { leaderIn } from '../../../lab/workload.ts';
import { runStart } from '../../../../simulator/timeline/messages.ts';
import type { Forecast, IndexedEvent } from '../../analysis/forecast.ts';
import { turningPoints } from '../../analysis/outcome.ts';
import { offerOf } from '../repair.ts';
import { sentences } from '../../phrases.ts';
import {
  absentClientsInWords,
  faultsInWords,
  type Findings,
  type ProgressWords,
  repairInWords,
  staleLeaderInWords,
  toleranceInWords,
} from './findings.ts';

/** A leader other than `successor` that cannot reach a quorum. */
export function outnumberedInWords(protocol: Protocol, world: World, successor?: NodeId): string | undefined {
  const short = reachesIn(protocol, world)?.find(
    ({ node, leads, suffices }) => leads && !suffices && node !== successor,
  );
  return (
    short &&
    `${short.node} needs ${short.need.needed} of the ${short.need.voters.length} ${pluralOf(short.need.noun)} but reaches only ${short.present.length}, so it is replaced.`
  );
}

/** Why there was an election. */
function vacancyInWords(
  { run: { protocol, branch }, from }: Forecast,
  { index, subject }: IndexedEvent,
): { readonly says: string; readonly isTakeover: boolean } {
  const led = branch.moments
    .slice(runStart(branch, index), index)
    .findLast(({ world }) => leaderIn(protocol, world))?.world;
  const { world } = branch.moments[index]!;
  if (led) {
    const { id } = leaderIn(protocol, led)!;
    const { role } = protocol.facts.node(nodeOf(led, id), led);
    const absent = absentees(protocol, world, subject!, [id]);
    if (absent.length > 0)
      return {
        isTakeover: true,
        says: `${absenceInWords(absent)}, so ${teachingOf(protocol).timeout ?? `the others stop hearing from their ${role} and time out`}.`,
      };
    if (id in world.byzantine)
      return {
        isTakeover: true,
        says: `The old ${role}, ${id}, is faulty and gets no request through, so the others time out and replace it.`,
      };
  }
  const short = outnumberedInWords(protocol, branch.moments[from]!.world, subject);
  if (short) return { isTakeover: true, says: short };
  return {
    isTakeover: false,
    says: protocol.rotatesLeader
      ? `The old ${protocol.epoch} made no progress in time, so the replicas move to a new one.`
      : led
        ? 'No leader was heard from in time, so an election is held.'
        : 'The cluster had no leader yet, so it holds an election, as it would without a fault.',
  };
}

/** Where replicas take turns, the view before an election's may have fallen to one that is absent. */
function skippedInWords(
  { protocol, world, reach }: Findings,
  { epoch = 0, subject }: IndexedEvent,
): string | false {
  const voters = protocol.rotatesLeader ? (reach?.need.voters ?? []) : [];
  const skipped = voters.at(voters.indexOf(subject!) - 1);
  const absent = absentees(protocol, world, subject!, skipped === undefined ? [] : [skipped]);
  return (
    epoch > 1 &&
    absent.length > 0 &&
    `The replicas take turns, and ${protocol.epoch} ${epoch - 1} is ${skipped}’s. But ${absenceInWords(absent)}, so the others time out and move on to ${protocol.epoch} ${epoch}.`
  );
}

/** The headline where several watchers come to the same suspicion. */
function suspicionInWords({ source, event }: Findings): string | undefined {
  if (event?.kind !== 'suspected') return undefined;
  const watchers = new Set(
    source.events.flatMap(
      ({ kind, subject, by }) => (kind === event.kind && subject === event.subject && by) || [],
    ),
  );
  return watchers.size > 1 ? `${listInWords([...watchers].sort())} suspect ${event.subject}` : undefined;
}

export function recovery(findings: Findings): ProgressWords {
  const { source, protocol, world, event, happened, why, reach } = findings;
  const repair = repairInWords(findings);
  if (event?.kind !== 'elected')
    return {
      headline:
        event && turningPoints(source).includes(event)
          ? (suspicionInWords(findings) ?? why!.headline)
          : 'The cluster works again',
      reasons: sentences(
        ...(repair ? [] : faultsInWords(findings)),
        sentences(repair && `${repair}.`, why?.reasons[0] ?? 'Requests can complete again.').join(' '),
        why?.reasons[1],
        ...(repair ? faultsInWords(findings) : []),
        ...toleranceInWords(findings),
      ),
    };
  const vacancy = vacancyInWords(source, event);
  // What a paused leader does when it wakes is the natural next question.
  const sleeper = leadersOf(protocol.facts, world).find(
    ({ id }) => obstacleAt(protocol, world, id) === 'paused',
  );
  return {
    offer: sleeper && offerOf([{ kind: 'resume', node: sleeper.id }]),
    headline: vacancy.isTakeover
      ? `The cluster recovers: ${event.subject} takes over`
      : protocol.rotatesLeader
        ? why!.headline
        : `${event.subject} is elected`,
    reasons: sentences(
      sentences(
        repair && `${repair}.`,
        (!vacancy.isTakeover && skippedInWords(findings, event)) || vacancy.says,
        happened,
      ).join(' '),
      // An election may take another quorum than the winner needs now.
      reach?.absent.length &&
        commonQuorum(protocol, source.run.branch.moments[event.index - 1]!.world)?.needed ===
          reach.need.needed
        ? `That works without ${listInWords(reach.absent.map(({ node }) => node))}, because any ${reach.need.needed} of the ${reach.need.voters.length} are a quorum.`
        : why?.reasons[1],
      staleLeaderInWords(protocol, world),
      absentClientsInWords(findings),
    ),
  };
}
