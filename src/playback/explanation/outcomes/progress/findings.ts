/** What every explanation of progress draws on: the telling event, the faults in effect, and why they are tolerated. */
import { absenceInWords } from '../../../../simulator/checker/quorums/reach-in-words.ts';
import {
  type Absentee,
  absentees,
  obstacleAt,
  type QuorumReach,
  reachesIn,
  isStranded,
} from '../../../../simulator/checker/quorums/reach.ts';
import { latest } from '../../../../simulator/drivers/run.ts';
import { leadersOf } from '../../../../engine/facts.ts';
import type { KeyEventKind } from '../../../../engine/key-event.ts';
import { isActive } from '../../../../engine/node-faults.ts';
import type { Protocol } from '../../../../engine/protocol.ts';
import { teachingOf } from '../../../../engine/teaching.ts';
import { listInWords, pluralOf, withVerb } from '../../../../engine/words.ts';
import { type NodeId, nodeOf, nodesOf, type World } from '../../../../engine/world.ts';
import { decidesOnce, leaderIn } from '../../../lab/workload.ts';
import { endOf, runStart } from '../../../../simulator/timeline/messages.ts';
import type { Moment } from '../../../../simulator/timeline/timeline.ts';
import type { Forecast, IndexedEvent } from '../../analysis/forecast.ts';
import type { RunOutcome } from '../../analysis/outcome.ts';
import { decisionText, shownBound } from '../../display-text.ts';
import type { Explanation } from '../../explanation.ts';
import { asClause, boundInWords, sentences } from '../../phrases.ts';

/** The event that best stands for an outcome is of the first of these kinds that occurs. */
const TELLING: readonly KeyEventKind[] = [
  'elected',
  'installed',
  'chosen',
  'recovered',
  'deposed',
  'caught up',
  'aborted',
  'decided',
  'learned',
  'suspected',
  'trusted',
  'excluded',
  'deleted',
  'committed',
  'completed',
  'answered',
  'executed',
];

export function tellingEvent(forecast: Forecast, upTo: number): IndexedEvent | undefined {
  const events = forecast.events.filter(({ index }) => index <= upTo);
  const kind = TELLING.find((one) => events.some((event) => event.kind === one));
  const all = events.filter((event) => event.kind === kind);
  if (kind === 'caught up') return all.findLast(({ subject }) => subject === all[0]!.subject);
  // Leaders and views replace each other, so the last one is the outcome.
  return kind === 'elected' || kind === 'installed'
    ? all.find(({ epoch, subject }) => epoch === all.at(-1)!.epoch && subject === all.at(-1)!.subject)
    : all[0];
}

/** `L1 and L2 decide ATTACK`, among the correct nodes. */
export function decisionsInWords(
  protocol: Protocol,
  world: World,
  [one, many] = teachingOf(protocol).decides ?? ['decides', 'decide'],
): string | undefined {
  const { facts } = protocol;
  const deciders = new Map<string, NodeId[]>();
  for (const node of world.nodes) {
    const { decision } = facts.node(node, world);
    if (decision === undefined || node.id in world.byzantine) continue;
    const text = decisionText(protocol, node, world);
    deciders.set(text, [...(deciders.get(text) ?? []), node.id]);
  }
  const clauses = [...deciders].map(
    ([text, ids]) => `${withVerb(ids, one, many)} ${teachingOf(protocol).decides ? `“${text}”` : text}`,
  );
  return clauses.length > 0 ? clauses.join(', and ') : undefined;
}

function quorumInWords({ node, need, present, absent, leads }: QuorumReach, purpose = ''): string {
  const size = `${need.needed} of the ${need.voters.length} ${pluralOf(need.noun)}`;
  if (absent.length === 0 && need.needed === need.voters.length)
    return `Every ${need.noun} is needed${purpose}, and none is missing.`;
  if (absent.length === 0)
    return `All ${need.voters.length} ${pluralOf(need.noun)} can be reached, and any ${need.needed} are enough${purpose}.`;
  return `${absenceInWords(absent)}, but ${leads ? node : 'the protocol'} needs only ${size}, and ${withVerb(present, 'is', 'are')} enough${purpose}.`;
}

/** A leader that has been replaced without knowing it. */
export function staleLeaderInWords(protocol: Protocol, world: World): string | undefined {
  const newest = leaderIn(protocol, world);
  const paused = leadersOf(protocol.facts, world).find(
    ({ id, epoch }) => newest && epoch < newest.epoch && obstacleAt(protocol, world, id),
  );
  if (paused)
    return `${paused.id} still believes that it leads, until it hears of the new ${protocol.epoch}.`;
  const stale = decidesOnce(protocol)
    ? undefined
    : reachesIn(protocol, world)?.find(({ leads, suffices }) => leads && !suffices);
  return (
    stale &&
    `${stale.node} still believes that it leads, but it reaches only ${stale.present.length} of the ${stale.need.needed} that it needs to commit.`
  );
}

export type ProgressOutcome = Extract<RunOutcome, { kind: 'unchanged' | 'recovers' }>;
export type ProgressWords = Pick<Explanation, 'headline' | 'reasons'> &
  Partial<Pick<Explanation, 'offer' | 'rule'>>;

/** What the sentences about an outcome draw on. */
export interface Findings {
  readonly outcome: ProgressOutcome;
  readonly cause: Moment | undefined;
  readonly start: number;
  /** The forecast that the words are about, and its last state. */
  readonly source: Forecast;
  readonly protocol: Protocol;
  readonly world: World;
  /** The most telling event, in one sentence and with its reason. */
  readonly event: IndexedEvent | undefined;
  readonly happened: string | undefined;
  readonly why: Explanation | undefined;
  /** A node that has a quorum. */
  readonly reach: QuorumReach | undefined;
}

/** The nodes that are missing, as the node that gets on sees it. */
export function absentIn({ protocol, world, event, reach }: Findings): {
  readonly witness: NodeId | undefined;
  readonly absent: readonly Absentee[];
} {
  const { ids } = world.setup.cluster;
  const witness =
    reach?.node ??
    leaderIn(protocol, world)?.id ??
    event?.by ??
    event?.subject ??
    ids.find((id) => !obstacleAt(protocol, world, id));
  return { witness, absent: absentees(protocol, world, witness ?? ids[0]!, ids) };
}

export function absentClientsInWords(findings: Findings): string | false {
  const { protocol, world, reach } = findings;
  const clients = absentIn(findings).absent.filter(
    ({ node, obstacle }) =>
      nodeOf(world, node).kind === 'client' &&
      (obstacle !== 'cut off' || !reach || isStranded(protocol, world, node)),
  );
  return (
    clients.length > 0 &&
    `${absenceInWords(clients)}, but a client has no vote, so only its own requests are affected.`
  );
}

/** Accounts for every fault in effect, whether the user or the lesson caused it. */
export function faultsInWords(findings: Findings): readonly string[] {
  const { protocol, world, reach } = findings;
  const { witness, absent } = absentIn(findings);
  const isClient = ({ node }: Absentee): boolean => nodeOf(world, node).kind === 'client';
  const isRegrouped = findings.event?.kind === 'installed';
  const liars = reach?.present.filter((id) => id in world.byzantine) ?? [];
  const others = absent.filter((one) => !isClient(one) && !reach?.need.voters.includes(one.node));
  return sentences(
    reach &&
      (reach.absent.length > 0 || (!decidesOnce(protocol) && !isRegrouped)) &&
      quorumInWords(reach, teachingOf(protocol).quorumFor),
    reach &&
      reach.present.length - liars.length < reach.need.needed &&
      `That counts the faulty ${listInWords(liars)}, so progress now depends on a liar’s cooperation.`,
    !findings.source.probe && staleLeaderInWords(protocol, world),
    others.length > 0 &&
      `${absenceInWords(others, witness)}${reach && !decidesOnce(protocol) && !isRegrouped ? `, but ${others.length > 1 ? 'are' : 'is'} not among the current members` : ''}.`,
    absentClientsInWords(findings),
  );
}

export function toleranceInWords({ protocol, source, world, reach }: Findings): readonly string[] {
  const { broken } = latest(source.run);
  if (broken.length > 0) return [];
  const bound = shownBound(protocol, latest(source.run));
  if (world.off.length > 0) return [];
  if (
    protocol.inRounds &&
    world.cuts.some(Boolean) &&
    world.nodes.every(isActive) &&
    !source.run.branch.moments
      .slice(runStart(source.run.branch, source.from))
      .some((one) => endOf(one) === 'lost')
  )
    return ['The cut came too late to stop any message.'];
  // A quorum's tolerance is beside the point while every voter is there and up to date.
  const votes = reach?.present.map((id) =>
    JSON.stringify(protocol.facts.node(nodeOf(world, id), world).vote),
  );
  const isAtStake =
    !reach ||
    source.events.some(({ kind }) => kind === 'installed') ||
    reach.absent.length > 0 ||
    new Set(votes).size > 1;
  return bound?.holds === false
    ? sentences(
        `This run happens to end well, but that is no longer guaranteed: ${asClause(boundInWords(bound))}`,
        !world.nodes.every(isActive) || world.cuts.some(Boolean)
          ? 'Every node whose messages go missing counts as faulty.'
          : undefined,
      )
    : sentences(isAtStake && teachingOf(protocol).tolerance, bound && boundInWords(bound));
}

export function repairInWords({ cause }: Findings): string | undefined {
  const action = cause?.action;
  if (action?.kind === 'heal') return 'The links work again';
  return action?.kind === 'restart' || action?.kind === 'resume' ? `${action.node} is back` : undefined;
}

export const strandedClients = ({ protocol, world }: Findings): readonly NodeId[] =>
  nodesOf(world, 'client').flatMap(({ id, up }) => (up && isStranded(protocol, world, id) ? id : []));
