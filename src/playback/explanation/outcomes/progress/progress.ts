/** Explains why a protocol gets on despite a fault, either unchanged or after a recovery. */
import { reachesIn } from '../../../../simulator/checker/quorums/reach.ts';
import { latest } from '../../../../simulator/drivers/run.ts';
import { decidesOnce } from '../../../lab/workload.ts';
import { keyEventOf } from '../../../../simulator/timeline/key-events.ts';
import { runStart } from '../../../../simulator/timeline/messages.ts';
import { eventAt } from '../../../../simulator/timeline/timeline.ts';
import type { Subject } from '../../../../simulator/timeline/subject.ts';
import { keyEventText } from '../../../../views/narration/key-event-text.ts';
import type { IndexedEvent } from '../../analysis/forecast.ts';
import { type OutcomeQuery, RECENT, turningPoints } from '../../analysis/outcome.ts';
import { pictureOf } from '../../evidence-picture.ts';
import { offerOf } from '../repair.ts';
import { explainKeyEvent } from '../../answers/step.ts';
import type { Explanation } from '../../explanation.ts';
import { sentences, supposing } from '../../phrases.ts';
import {
  decisionsInWords,
  faultsInWords,
  type Findings,
  type ProgressOutcome,
  type ProgressWords,
  strandedClients,
  tellingEvent,
  toleranceInWords,
} from './findings.ts';
import { recovery } from './recovery.ts';
import { carryingOn } from './unchanged.ts';

function onRequest(findings: Findings): ProgressWords {
  const { source, event, happened } = findings;
  const isElection = event?.kind === 'elected';
  return {
    headline: isElection
      ? `${event.subject} would take over at the next request`
      : 'A new request would still succeed',
    reasons: sentences(
      isElection
        ? 'Only a request that takes too long makes the replicas replace their leader.'
        : 'No request is under way.',
      supposing(source),
      `${isElection ? 'It times out, and' : 'Then'} ${happened}`,
      ...faultsInWords(findings),
    ),
    offer: offerOf([source.probe!]),
  };
}

function decision(findings: Findings): ProgressWords {
  const { outcome, cause, source, protocol, world, event, why, reach } = findings;
  const result =
    event?.kind === 'chosen' ? why!.headline : (decisionsInWords(protocol, world) ?? why?.headline);
  const isSame = outcome.kind === 'unchanged' && cause !== undefined && cause.action!.kind !== 'command';
  const tolerance = toleranceInWords(findings);
  // The quorum has been counted already.
  const how = reach?.absent.length ? why?.reasons[0]?.replace(/ That is \d+ of .*/, '') : why?.reasons[0];
  return {
    headline: isSame
      ? sentences(
          latest(source.run).broken.length > 0 ? 'The result stays the same' : 'The fault does no harm',
          result,
        ).join(': ')
      : (result ?? 'The protocol finishes'),
    reasons: sentences(
      sentences(...faultsInWords(findings), how ?? 'The remaining steps lead to no further result.').join(
        ' ',
      ),
      ...tolerance,
      tolerance.length === 0 && !reach?.absent.length && why?.reasons[1],
    ),
  };
}

function evidenceOf({ outcome: { at, attempt, forecast }, source, protocol, why, reach }: Findings): Subject {
  if (attempt && reach)
    return pictureOf(at, {
      messages: attempt.messages,
      nodes: [{ node: reach.node, label: `reaches ${reach.present.length}, needs ${reach.need.needed}` }],
    });
  if (why && source === forecast) return { ...why.subject, at };
  if (!reach || (decidesOnce(protocol) && !source.probe)) return pictureOf(at, {});
  return pictureOf(at, {
    quorums: [
      { members: reach.present, label: `${reach.present.length} of ${reach.need.voters.length}: enough` },
    ],
  });
}

/** One abort settles the outcome, so if an earlier action of the what-if led to it, that is the reason. */
function earlierAbort({ forecast: { run, from } }: ProgressOutcome, start: number): IndexedEvent | undefined {
  const { protocol, branch } = run;
  if (!decidesOnce(protocol)) return undefined;
  for (let index = Math.max(start, runStart(branch, from), from - RECENT) + 1; index <= from; index++) {
    const key = keyEventOf(
      protocol.facts,
      eventAt(branch, index)!,
      branch.moments[index]!.history,
      branch.moments[index - 1]!.history,
    );
    if (key?.kind === 'aborted') return { ...key, index };
  }
  return undefined;
}

export function explainProgress(outcome: ProgressOutcome, { cause, start }: OutcomeQuery): Explanation {
  const { kind, forecast, trial, at, attempt } = outcome;
  const { protocol } = forecast.run;
  const source =
    trial &&
    turningPoints(forecast).length === 0 &&
    turningPoints(trial).some((one) => one.kind === 'elected' || decidesOnce(protocol))
      ? trial
      : forecast;
  const { world } = latest(source.run);
  const event = earlierAbort(outcome, start) ?? tellingEvent(source, source === forecast ? at : Infinity);
  // In a joint configuration, no single count is enough.
  const able = reachesIn(protocol, world)?.filter(({ suffices, isJoint }) => suffices && !isJoint);
  const findings: Findings = {
    ...{ outcome, cause, start, source, protocol, world, event },
    why: event && explainKeyEvent(source.run, event.index),
    happened: event && keyEventText(protocol, source.run.branch, event),
    reach: able?.find(({ node }) => node === attempt?.node) ?? able?.[0],
  };
  const since =
    decidesOnce(protocol) || source.probe
      ? undefined
      : kind === 'unchanged' && cause?.action?.kind !== 'command'
        ? forecast.from
        : event?.index;
  const inWords = source.probe
    ? onRequest
    : decidesOnce(protocol)
      ? decision
      : kind === 'recovers'
        ? recovery
        : carryingOn;
  const evidence = evidenceOf(findings);
  // A client is not always drawn on its own side of a partition.
  const notes = strandedClients(findings).map((node) => ({ node, label: 'cut off from the quorum' }));
  return {
    rule: findings.why?.rule,
    ...inWords(findings),
    kind,
    since,
    subject: { ...evidence, nodes: [...evidence.nodes, ...notes] },
  };
}
