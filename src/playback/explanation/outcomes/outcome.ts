/** Says what the user's action changes, why, and whether anything is lost. */
import { lacksQuorum } from '../../../simulator/liveness/reach.ts';

import { compare, type Difference, resultsIn } from '../analysis/differences.ts';
import { isReplicaResult } from '../analysis/results.ts';
import type { Forecast } from '../analysis/forecast.ts';
import { type Futures, futuresOf, lastOf, once, type OutcomeQuery } from '../analysis/futures.ts';
import { isGuaranteed } from '../analysis/guarantees.ts';
import { stallingOptions } from '../analysis/control-run.ts';
import { isStalled, isStalledAnyway } from '../analysis/stall-cause.ts';
import { type Claim, claimOf, contextAt, untilOf } from '../claims/claim.ts';
import { decidesOnce, leaderIn } from '../../lab/workload.ts';
import { present } from '../phrases.ts';
import type { Compared } from '../claims/effects.ts';
import { alsoViolated, averted, kept } from '../claims/safety.ts';
import { stallingSetup } from '../claims/stalls.ts';
import { isHeartbeat } from '../display-text.ts';
import { isOutdated, pictureOf } from '../evidence-picture.ts';
import { type Outline, type Explanation, worded } from '../explanation.ts';
import { firstEffect, storyAbout, storyOf } from '../story/story.ts';
import { tell } from '../story/tell.ts';
import { weakeningsIn } from '../../../engine/weakenings.ts';
import { isSameValue } from '../../../engine/facts.ts';
import type { Run } from '../../../simulator/drivers/run.ts';
import { type MessageRecord, messagesUpTo } from '../../../simulator/timeline/messages.ts';
import { sentInTime } from '../claims/links.ts';

import { withDuel } from './duel.ts';
import { givingWayOutcome } from './giving-way.ts';
import { lieOutcome } from './lie.ts';
import { resumptionOutcome } from './resumption.ts';
import { withLimitation } from './limitation.ts';
import { longestChainOutcome } from './longest-chain.ts';
import { droppedBy, lossOutcome } from './loss.ts';
import { restlessOutcome } from './restless.ts';
import { lastingEffects, stuckOutcome } from './stuck.ts';

import { violationOutcome } from './violation.ts';
import { entryFate } from '../claims/discards.ts';
import { raceWinners } from '../analysis/election-starts.ts';
import { withEntryAtStake, withFailedAttempts, withInheritedRepair, withPausedTimers } from './succession.ts';

export interface ExplainedOutcome extends Explanation {
  readonly outcome: {
    /** The run as it goes on. The subject is one of its moments. */
    readonly forecast: Forecast;
    /** The outcome is what a request would meet that nobody has made. */
    readonly isSupposed: boolean;
  };
}

function progressOf(futures: Futures, query: OutcomeQuery): Outline {
  const end = contextAt(futures.actual.forecast.run);
  const compared = once((): Compared => ({ ...compare(futures, query.topic), futures }));
  const growing = end.protocol.followsLongestChain && longestChainOutcome(end, compared());
  if (growing) return growing;
  if (!isStalled(lastOf(futures.actual))) {
    // An exposed lie and whatever is lost come before the results that a steady workload has anyway.
    const outline =
      lieOutcome(end, futures) ??
      givingWayOutcome(end, compared()) ??
      resumptionOutcome(end, compared()) ??
      lossOutcome(end, compared()) ??
      tell(storyOf(end, compared(), query));
    // Where leaders change anyway, the action must not take the blame for what an option does.
    const isUnsteady = (futures.baseline() ?? futures.actual).forecast.events.some(
      ({ kind }) => kind === 'deposed',
    );
    return { ...outline, advice: isUnsteady ? stallingSetup(end, {}) : undefined };
  }
  // Where some nodes wait with or without the action, its effect is on the others.
  const isBystander =
    futures.actions.length > 0 &&
    !lacksQuorum(end.protocol, end.world) &&
    isStalledAnyway(futures) &&
    stallingOptions(end.protocol, end.world.setup).length === 0;
  // Where nobody gets a result, which replica holds what is mere timing.
  const isNews = (one: Difference): boolean =>
    futures.actual.forecast.isIdle ||
    futures.actual.forecast.isFruitful ||
    !isReplicaResult(resultsIn(one)[0]!);
  const effect = isBystander && firstEffect(end, compared(), lastingEffects(end, compared()).filter(isNews));
  return effect ? tell(storyAbout(end, compared(), query, effect)) : stuckOutcome(futures, compared);
}

/** That nothing is lost is worth saying where the reader may fear otherwise: after a stall or an election. */
function safetyOf(
  { kind, reasons }: Outline,
  futures: Futures,
  hidden: readonly string[],
): Outline['safety'] {
  if (kind === 'violated') return undefined;
  const {
    actual: { forecast },
    fork,
  } = futures;
  const end = contextAt(forecast.run);
  const claim = kept(end, {});
  if (!claim) return alsoViolated(end, { hidden, since: fork.index });
  // Beside an entry that is lost, this would read as its survival.
  const isLoss = (claimOf(entryFate, reasons)?.terms.stake.fate ?? 'inherited') !== 'inherited';
  const isAtStake =
    kind === 'stuck' ||
    (kind === 'recovers' &&
      kept(contextAt(end, fork.index), {})?.terms.hasEntries &&
      forecast.events.some((event) => event.kind === 'elected' || event.kind === 'deleted'));
  if (!claim.terms.isSafe) return claim;
  const mayAvert =
    kind === 'recovers' || kind === 'unchanged' || (kind === 'stuck' && !isGuaranteed(end, fork.index));
  return (
    (mayAvert ? averted(end, { futures, hidden }) : undefined) ?? (isAtStake && !isLoss ? claim : undefined)
  );
}

/** An arrow says so if it is from before a fault, or a retry. A heartbeat's fields are beside the point. */
function labelOf({ protocol, branch }: Run, record: MessageRecord, at: number): string | undefined {
  const { from, to, body } = record.message;
  if (isOutdated(record, branch.moments[at]!.world)) return 'sent earlier';
  if (isHeartbeat(protocol, record)) return 'heartbeat';
  const isResent =
    record.sent.action?.kind === 'fire' &&
    messagesUpTo(branch, record.sent.index - 1).some(
      ({ message }) => message.from === from && message.to === to && isSameValue(message.body, body),
    );
  return isResent ? 'sent again' : undefined;
}

export function explainOutcome(query: OutcomeQuery): ExplainedOutcome {
  const { hidden = [] } = query;
  const futures = futuresOf(query);
  const { forecast } = futures.actual;
  const { protocol, branch } = forecast.run;
  const end = contextAt(forecast.run);
  const real = violationOutcome(futures, hidden, false) ?? restlessOutcome(futures);
  // A chain grows without requests, so a violation that comes after one is not its doing.
  const supposed = real || protocol.followsLongestChain ? undefined : violationOutcome(futures, hidden, true);
  const outline = withLimitation(
    real ??
      supposed ??
      withDuel(
        withPausedTimers(
          withFailedAttempts(
            withInheritedRepair(withEntryAtStake(progressOf(futures, query), end, futures), end, futures),
            end,
            futures,
          ),
          end,
          futures,
        ),
        end,
        futures,
        query.start,
      ),
    futures,
  );
  // The present tense is about what the figure has shown, so the run does not rest before that has happened.
  const told = present<Claim>(
    ...('asks' in outline.headline ? [] : outline.headline),
    ...outline.reasons,
  ).filter(({ context }) => context.moment === branch.moments[context.index]);
  const at = Math.max(outline.subject.at, forecast.from, ...told.map(untilOf));
  const isDrop = futures.actions.some(({ action }) => action!.kind === 'drop');
  // A dropped message is part of the evidence, whatever comes of its loss.
  const hasLosses = outline.subject.messages.some(({ label }) => label === 'lost');
  const dropped = isDrop && !hasLosses ? droppedBy(futures.actions, messagesUpTo(branch, at)) : [];
  const inTime = claimOf(sentInTime, outline.reasons);
  const isCited = ({ message }: MessageRecord): boolean => message.id === inTime?.terms.message.message.id;
  const messages = outline.subject.messages
    .filter(({ message }) => dropped.every((one) => one.message.id !== message.id))
    .concat(dropped)
    .filter((one) => one.label !== undefined || isCited(one) || !isOutdated(one, branch.moments[at]!.world))
    .map((one) => ({ ...one, label: one.label ?? labelOf(forecast.run, one, at) }));
  const subject = pictureOf(at, { ...outline.subject, at, messages });
  // A rule's card describes the published protocol, and only a switch says how the run differs from it.
  const isVariant = weakeningsIn(protocol, branch.moments[at]!.world).some(
    ({ id }) => !(id in protocol.switches),
  );
  const rule = isVariant && outline.kind !== 'violated' ? undefined : outline.rule;
  return {
    ...worded({ ...outline, subject, rule, safety: safetyOf(outline, futures, hidden) }),
    raceEnds:
      protocol.rotatesLeader ||
      decidesOnce(protocol) ||
      leaderIn(protocol, branch.moments[forecast.from]!.world)
        ? undefined
        : raceWinners(forecast.run, forecast.from, at)[0]?.index,
    outcome: { forecast, isSupposed: supposed !== undefined },
  };
}
