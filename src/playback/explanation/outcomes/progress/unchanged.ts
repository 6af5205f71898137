/** Explains why a service carries on as it was. */
import { absenceInWords } from '../../../../simulator/checker/quorums/reach-in-words.ts';
import { obstacleAt } from '../../../../simulator/checker/quorums/reach.ts';
import { latest } from '../../../../simulator/drivers/run.ts';
import { isActive } from '../../../../engine/node-faults.ts';
import { teachingOf } from '../../../../engine/teaching.ts';
import { listInWords, withVerb } from '../../../../engine/words.ts';
import { nodeOf, nodesOf } from '../../../../engine/world.ts';
import { leaderIn } from '../../../lab/workload.ts';
import { eventAt } from '../../../../simulator/timeline/timeline.ts';
import { narrate } from '../../../../views/narration/narration.ts';
import type { Forecast } from '../../analysis/forecast.ts';
import { RECENT } from '../../analysis/outcome.ts';
import { offerOf } from '../repair.ts';
import { citedRule } from '../../explanation.ts';
import { sentences } from '../../phrases.ts';
import {
  absentIn,
  faultsInWords,
  type Findings,
  type ProgressWords,
  repairInWords,
  strandedClients,
  toleranceInWords,
} from './findings.ts';

function servedInWords({ run, probe }: Forecast): string {
  if (nodeOf(latest(run).world, probe!.node).kind !== 'client')
    return `${probe!.node} still reaches the quorum that it needs, so a new request would complete.`;
  const reply = run.branch.moments.findLast(
    ({ message, fired }) => message?.to === probe!.node && fired.length > 0,
  )?.message;
  return reply
    ? `${probe!.node} can reach ${reply.from}, which is running and would answer a new request.`
    : 'A new request would complete.';
}

/** Replicas that differ look like a failure, even if one has only missed something. */
function lagInWords({ protocol, source, world, reach }: Findings): string | false {
  if (reach || !source.isIdle || latest(source.run).broken.length > 0) return false;
  const lengths = world.nodes.map((node) => protocol.facts.log(node)?.last);
  const behind = world.nodes.filter(
    ({ id }, i) =>
      !obstacleAt(protocol, world, id) && lengths.some((other = 0) => other > (lengths[i] ?? Infinity)),
  );
  return (
    behind.length > 0 &&
    `${withVerb(
      behind.map(({ id }) => id),
      'has',
      'have',
    )} missed a request, which is a delay and not a disagreement.`
  );
}

export function carryingOn(findings: Findings): ProgressWords {
  const { outcome, cause, source, protocol, world, event, why, reach } = findings;
  if (cause?.action?.kind === 'command' && why) return why;
  const clients = nodesOf(world, 'client');
  if (clients.length > 0 && !clients.some(isActive) && !reach?.leads && !outcome.trial) {
    const { id, up } = clients[0]!;
    return {
      headline: 'No client is left to make a request',
      reasons: [
        `${absenceInWords(absentIn(findings).absent)}.`,
        'The other nodes act only on requests, so they stay idle. Bring a client back to see whether it is served.',
      ],
      offer: offerOf([{ kind: up ? 'resume' : 'restart', node: id }]),
      rule: undefined,
    };
  }
  const step =
    cause &&
    (cause.fired.length > 0 || cause.message !== undefined) &&
    narrate(protocol, eventAt(source.run.branch, cause.index)!).happened;
  const stranded = strandedClients(findings);
  const isServed = outcome.trial !== undefined || event !== undefined;
  // A what-if is read as a whole, so a leader that its earlier actions replaced is news.
  const first = leaderIn(
    protocol,
    source.run.branch.moments[Math.min(source.from, Math.max(findings.start, source.from - RECENT))]!.world,
  )?.id;
  const isSuccessor = reach?.leads === true && first !== reach.node;
  const state = reach?.leads
    ? `${reach.node} still leads`
    : isServed
      ? event
        ? 'requests still complete'
        : reach
          ? 'a new request would still complete'
          : `${outcome.trial!.probe!.node}’s next request would complete`
      : 'the protocol carries on';
  // Across a partition with no common quorum, only the node that was tried is known to get on.
  const verdict = source.events.some(({ kind }) => kind === 'deleted')
    ? 'The fault does no harm'
    : !reach && !event && outcome.trial && world.cuts.some(Boolean)
      ? 'Despite the partition'
      : 'Nothing changes';
  const repair = repairInWords(findings);
  return {
    headline:
      stranded.length > 0
        ? `The cluster carries on without ${listInWords(stranded)}`
        : repair
          ? `${repair}, and ${state}`
          : isSuccessor
            ? `${reach.node} has taken over, and keeps leading`
            : (teachingOf(protocol).unchanged ?? `${verdict}: ${state}`),
    reasons: sentences(
      step,
      ...faultsInWords(findings),
      lagInWords(findings),
      event
        ? `Meanwhile, ${findings.happened}${event.kind === 'deleted' ? ' The leader’s entries take their place.' : ''}`
        : !reach &&
            (outcome.trial
              ? servedInWords(outcome.trial)
              : (teachingOf(protocol).allServed ?? 'No running node is left waiting.')),
      ...toleranceInWords(findings),
    ),
    rule: citedRule(protocol, teachingOf(protocol).commitRule) ?? why?.rule,
  };
}
