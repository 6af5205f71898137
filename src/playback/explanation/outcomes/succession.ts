/** Completes the story of a change of leader: what becomes of the entry at stake or of a pending repair, or why the change does not come. */
import { isSameValue } from '../../../engine/facts.ts';
import { deletionsIn } from '../../../simulator/timeline/deletions.ts';
import { type Difference, resultsIn } from '../analysis/differences.ts';
import { pendingRepair } from '../analysis/discards.ts';
import { keyEventAt } from '../analysis/events.ts';
import type { Futures } from '../analysis/futures.ts';
import type { Result } from '../analysis/results.ts';
import { stakeIn } from '../analysis/stake.ts';
import { explainKeyEvent } from '../answers/step.ts';
import { type Claim, claimOf, type RunContext, contextAt } from '../claims/claim.ts';
import { discards, entryFate } from '../claims/discards.ts';
import { attemptFails } from '../claims/failed-attempts.ts';
import { awaitsTimers, higherEpoch, skipsTurn, staleLeader, takesOver, wins } from '../claims/leadership.ts';
import { step } from '../claims/steps.ts';
import { messagesAt, pictureOf } from '../evidence-picture.ts';
import type { Outline } from '../explanation.ts';
import { present } from '../phrases.ts';
import { MOST_CLAIMS } from '../story/tell.ts';
import { offerOf } from './repair.ts';

const resultOf = ({ terms }: Claim<{ readonly difference?: Difference }>): Result | undefined =>
  terms.difference && resultsIn(terms.difference)[0];

export function withEntryAtStake(outline: Outline, end: RunContext, { fork, actual }: Futures): Outline {
  const election = actual.forecast.events.findLast(({ kind }) => kind === 'elected');
  if (!election || 'asks' in outline.headline || outline.labels) return outline;
  const [headline, told] = [present(...outline.headline), present(...outline.reasons)];
  const isAboutLeader =
    [takesOver.kind, higherEpoch.kind].includes(headline[0]!.kind) ||
    resultOf(headline[0]!)?.kind === 'elected';
  const stake = isAboutLeader && stakeIn(end, fork, end.branch.moments[election.index]!);
  if (!stake) return outline;
  const terms = { stake, since: fork.index };
  const others = told.filter((one) => !isSameValue(resultOf(one)?.value, stake.value));
  const isDeposal = headline[0]!.kind === higherEpoch.kind;
  // Where the headline names the winner, its votes are needed less than the reason for a second crown or a skipped view.
  const dropsVotes = !isDeposal && (claimOf(staleLeader, others) ?? claimOf(skipsTurn, others)) !== undefined;
  const isFull = others.length >= MOST_CLAIMS;
  const spare = isFull && others.findLast(({ kind }) => (kind === wins.kind) === dropsVotes);
  if (isFull && (!spare || outline.kind !== 'recovers')) return outline;
  const reasons = [...others.filter((one) => one !== spare), entryFate(end, terms)];
  if (
    outline.kind !== 'recovers' ||
    headline.length > 1 ||
    outline.since !== election.index ||
    stake.fate === 'left behind' ||
    isDeposal
  )
    return { ...outline, reasons };
  const extended = {
    ...outline,
    headline: [...headline, entryFate(end, { ...terms, isHeadline: true })],
    reasons,
  };
  if (stake.index === election.index) return extended;
  return {
    ...extended,
    opening: headline[0]!.context.index === election.index ? headline[0] : undefined,
    since: stake.index,
    rule: explainKeyEvent(end, stake.index)?.rule ?? outline.rule,
    subject: pictureOf(stake.index, {
      messages: messagesAt(end.branch, [end.branch.moments[stake.index]!]),
      deletions: deletionsIn(end.protocol.facts, end.branch, election.index, stake.index),
    }),
  };
}

/** A log that the old leader had yet to repair is repaired by the new one, and the story goes on until it is. */
export function withInheritedRepair(outline: Outline, end: RunContext, { fork, actual }: Futures): Outline {
  const { protocol, branch } = end;
  const election = actual.forecast.events.findLast(({ kind }) => kind === 'elected');
  if (outline.kind !== 'recovers' || 'asks' in outline.headline || outline.labels) return outline;
  const [takeover] = present(...outline.headline);
  if (!election || takeover?.kind !== takesOver.kind || outline.since !== election.index) return outline;
  const discard = pendingRepair(end, fork, election.index);
  if (!discard) return outline;
  return {
    ...outline,
    headline: [takeover, discards(end, { discard, follows: false, isSecond: true })],
    opening: takeover.context.index === election.index ? takeover : undefined,
    since: discard.index,
    rule: explainKeyEvent(end, discard.index)?.rule ?? outline.rule,
    subject: pictureOf(discard.index, {
      messages: messagesAt(branch, [branch.moments[discard.index]!]),
      deletions: deletionsIn(protocol.facts, branch, election.index, discard.index),
    }),
  };
}

/** If a takeover needs several epochs, the reason matters more than the winner's votes, which the figure shows. */
export function withFailedAttempts(outline: Outline, end: RunContext, { fork, actual }: Futures): Outline {
  const told = present(...outline.reasons);
  const win = claimOf(wins, told);
  const election = actual.forecast.events.findLast(
    ({ kind, index }) => kind === 'elected' && index <= outline.subject.at,
  );
  const isTakeover = win ?? ('asks' in outline.headline ? undefined : claimOf(takesOver, outline.headline));
  const failure =
    election && isTakeover && !claimOf(skipsTurn, told)
      ? attemptFails(contextAt(end, election.index), { since: fork.index })
      : undefined;
  const isTold = told.some(({ context }) => keyEventAt(context, context.index)?.kind === 'refused');
  if (!failure || (failure.terms.failure.why === 'log' && isTold)) return outline;
  const isFull = told.length >= MOST_CLAIMS;
  const reasons = win
    ? told.toSpliced(told.indexOf(win), Number(isFull), failure)
    : told.toSpliced(1, 0, failure);
  return { ...outline, reasons: reasons.slice(0, Math.max(MOST_CLAIMS, told.length)) };
}

/** While the timers are paused, the loss of a leader seems to affect nobody. */
export function withPausedTimers(outline: Outline, end: RunContext, { actual, actions }: Futures): Outline {
  const last = actions.at(-1);
  const reason = outline.kind === 'unchanged' && awaitsTimers(end, {});
  return reason
    ? {
        kind: 'open',
        headline: [awaitsTimers(end, { isHeadline: true })],
        reasons: [last && last.fired.length > 0 && step(contextAt(end, last.index), {}), reason],
        offer: offerOf(end, [{ kind: 'hold', held: false }]),
        subject: pictureOf(actual.forecast.from, {}),
      }
    : outline;
}
