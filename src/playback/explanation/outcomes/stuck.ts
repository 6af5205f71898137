/** Explains a run in which some node gets no result: who waits, why, and what would repair it. */
import { lacksQuorum } from '../../../simulator/liveness/reach.ts';
import { latest } from '../../../simulator/drivers/run.ts';
import { messagesUpTo } from '../../../simulator/timeline/messages.ts';
import { isActive } from '../../../engine/node-faults.ts';
import { nodeOf } from '../../../engine/world.ts';
import { electionStarts } from '../analysis/election-starts.ts';
import { teachingOf } from '../../../engine/teaching.ts';

import type { Difference } from '../analysis/differences.ts';
import { decidesOnce, leaderIn } from '../../lab/workload.ts';
import { hasDecided } from '../analysis/decided.ts';
import { isAbort } from '../analysis/forecast.ts';
import { type Futures, lastOf } from '../analysis/futures.ts';
import { pastOf } from '../analysis/guarantees.ts';
import type { Result } from '../analysis/results.ts';
import { isStalledAnyway, testedBlockage } from '../analysis/stall-cause.ts';
import { stalledOf, stallOf } from '../analysis/stall.ts';
import { explainKeyEvent } from '../answers/step.ts';
import { type Claim, claimOf, type RunContext, contextAt } from '../claims/claim.ts';

import { type Compared, effectClaim, otherwise } from '../claims/effects.ts';
import { allTheSame, anyway } from '../claims/sameness.ts';
import { staleLeader, takesOver } from '../claims/leadership.ts';
import { goesUnanswered, sentInTime } from '../claims/links.ts';
import { waits } from '../claims/waits.ts';
import * as stalls from '../claims/stalls.ts';
import { step } from '../claims/steps.ts';
import { back, noVote } from '../claims/tolerance.ts';
import { settled } from '../claims/decisions.ts';
import { pictureOf } from '../evidence-picture.ts';
import { citedRule, type Outline } from '../explanation.ts';

import { droppedBy } from './loss.ts';
import { offerOf } from './repair.ts';
import { pendingOutline } from './pending.ts';
import { inMinority, oneSideCommits } from '../claims/discards.ts';

/** In a stall, a leader that is soon replaced again is no news. */
export const lastingEffects = (
  { protocol, world }: RunContext,
  { effects }: Compared,
): readonly Difference[] =>
  effects.filter(
    ({ actual: [first] }) => first?.kind !== 'elected' || leaderIn(protocol, world)?.epoch === first.epoch,
  );

/** What the others achieve by the moment `shown`, while some nodes are stuck. */
function newsOf(end: RunContext, shown: RunContext, compared: Compared): Claim | undefined {
  const { unserved } = lastOf(compared.futures.actual);
  // Another client's result would be taken for that of the one that waits.
  const isOwnRequest = ({ value }: Result): boolean =>
    pastOf(shown, shown.index).some(
      ({ action }) =>
        action?.kind === 'command' && action.command === value && unserved.includes(action.node),
    );
  const effects = lacksQuorum(end.protocol, end.world) ? compared.effects : lastingEffects(end, compared);
  const difference = [...effects, ...compared.unchanged].find(({ change, actual: [first] }) => {
    if (!first || first.index > shown.index || change === 'shifted') return false;
    return first.kind === 'elected'
      ? change === 'brought about' || lacksQuorum(end.protocol, end.world)
      : !first.isLater &&
          (['chosen', 'decided', 'installed'].includes(first.kind) ||
            (['committed', 'executed'].includes(first.kind) && isOwnRequest(first)));
  });
  const first = difference?.actual[0];
  const isStuckItself = compared.regained.some((id) => lastOf(compared.futures.actual).unserved.includes(id));
  if (!first) return isStuckItself ? undefined : back(end, { compared, isHeadline: true });
  const context = contextAt(compared.futures.actual.forecast.run);
  return (
    (first.kind === 'elected'
      ? takesOver(contextAt(shown, first.index), { since: compared.futures.fork.index })
      : undefined) ??
    effectClaim(context, { compared, difference }) ??
    allTheSame(context, { compared, difference, isBare: true })
  );
}

/** The stall as it stands at a moment, without what led to it. */
export function blockageOutline(
  context: RunContext,
  stalled: stalls.Stalled,
): Outline & { readonly headline: Outline['reasons'] } {
  const { protocol } = context;
  const { blockage, unserved, isSupposed } = stalled;
  const { electionRule, commitRule } = teachingOf(protocol);
  const isCounted =
    blockage.kind === 'no quorum' ||
    (blockage.kind === 'unreachable' && blockage.needed !== undefined && !decidesOnce(protocol));
  const cause =
    stalls.shortfall(context, stalled) ??
    stalls.noCollector(context, stalled) ??
    stalls.stranded(context, stalled) ??
    stalls.unreachable(context, stalled) ??
    stalls.networkStopped(context, stalled);
  const hasRationale =
    blockage.kind === 'no quorum'
      ? blockage.present.length > 0 && !hasDecided(context, context.index)
      : cause?.kind === stalls.unreachable.kind;
  const label = !('node' in blockage)
    ? undefined
    : blockage.kind === 'no quorum'
      ? `reaches ${blockage.present.length}, needs ${blockage.need.needed}`
      : 'isStranded' in blockage
        ? 'cut off from the quorum'
        : isSupposed
          ? 'would wait'
          : 'needed' in blockage
            ? `has ${blockage.had}, needs ${blockage.needed}`
            : `waits for ${stalls.resultFor(context, blockage.node)}`;
  return {
    kind: 'stuck',
    headline: [
      stalls.halted(context, stalled) ?? stalls.unserved(context, stalled) ?? stalls.noResult(context, {}),
    ],
    reasons: cause
      ? [
          cause,
          stalls.unreliable(context, stalled) ??
            stalls.notAsked(context, {}) ??
            stalls.noOtherQuorum(context, stalled) ??
            (hasRationale && stalls.mustWait(context, { isCounted, blockage })),
        ]
      : [
          waits(context, { node: 'node' in blockage ? blockage.node : unserved[0]! }),
          stalls.idle(context, {}),
        ],
    rule:
      isCounted || cause?.kind === stalls.unreachable.kind
        ? citedRule(protocol, stalls.isElectionStall(context, stalled) ? electionRule : commitRule)
        : undefined,
    subject: pictureOf(context.index, {
      nodes:
        'node' in blockage
          ? [
              { node: blockage.node, label },
              ...blockage.absent.flatMap(({ node, obstacle }) =>
                obstacle === 'silent' ? { node, label: obstacle } : [],
              ),
            ]
          : [],
    }),
  };
}

/** `compared` is only asked for where some nodes get on. */
export function stuckOutcome(futures: Futures, compared: () => Compared): Outline {
  const { actions, actual, fork } = futures;
  const last = stalledOf(futures);
  const { at, judgedAt, attempt, blockage: found, repair } = stallOf(futures);
  const [context, shown] = [
    contextAt(last.run, found?.kind === 'abandoned' ? undefined : judgedAt),
    contextAt(actual.forecast.run, at),
  ];
  // A command is itself the request that fares so.
  const isRequest = actions.some(
    ({ action }) => action!.kind === 'command' && last.unserved.includes(action.node),
  );
  const also = anyway(context, { futures, holds: () => !isRequest && isStalledAnyway(futures) });
  const setup = repair.kind === 'found' && !also ? undefined : stalls.stallingSetup(context, {});
  const help = {
    offer: repair.kind === 'found' ? offerOf(context, repair.actions) : undefined,
    advice: setup ?? stalls.repairs(shown, { repair }),
  };
  const blockage = found && testedBlockage(found, futures, also !== undefined);
  const failure = last.events.find(
    ({ kind, subject, index }) =>
      kind === 'completed' && last.unserved.includes(subject!) && isAbort(last.run.branch.moments[index]!),
  );
  if (
    !blockage ||
    (setup && (also ?? failure ?? isRequest) && blockage.kind !== 'no quorum') ||
    (blockage.kind === 'abandoned' && (failure ?? !last.isIdle))
  )
    return {
      ...help,
      ...pendingOutline(context, compared, {
        futures,
        last,
        at,
        repair,
        also,
        failure,
        isSetup: setup !== undefined,
        areAbsenteesCleared: found !== undefined && !blockage,
      }),
    };
  const stalled = {
    blockage,
    unserved: last.unserved,
    blocked: last.events.flatMap(({ kind, subject }) => (kind === 'blocked' ? subject! : [])),
    isSupposed: last.probe !== undefined,
    hasCompleted: last.events.some(
      ({ kind, subject, index }) =>
        (kind === 'completed' || kind === 'answered') &&
        last.unserved.includes(subject!) &&
        !isAbort(last.run.branch.moments[index]!),
    ),
    toleratesLiars: repair.kind === 'found' && repair.actions.every(({ kind }) => kind !== 'turn'),
    isCommitting: last.events.some(
      ({ kind, index }) => (kind === 'committed' || kind === 'executed') && index > at,
    ),
    hasElected:
      [actual, also && futures.baseline()].some((one) =>
        one?.forecast.events.some(({ kind }) => kind === 'elected'),
      ) ||
      (also !== undefined &&
        leaderIn(context.protocol, latest(futures.baseline()!.forecast.run).world) !== undefined),
  };
  const outline = blockageOutline(context, stalled);
  const isPartial = !lacksQuorum(context.protocol, context.world);
  const isElected = actual.forecast.events.some(({ kind, index }) => kind === 'elected' && index <= at);
  const news = (isPartial || isElected) && !also ? newsOf(context, shown, compared()) : undefined;
  const follows = { ...stalled, follows: true };
  const victims = news && (isPartial ? stalls.unserved(context, follows) : stalls.halted(context, follows));
  const [cause, more] = outline.reasons;
  const aside =
    (decidesOnce(context.protocol) ? undefined : staleLeader(shown, {})) ??
    settled(contextAt(shown, futures.fork.index), {});
  const takeover = claimOf(takesOver, [victims && news]);
  const divided =
    takeover && oneSideCommits(takeover.context, { old: takeover.terms.old, forecast: actual.forecast });
  const isRationale = more && (more.kind === stalls.mustWait.kind || more.kind === stalls.noOtherQuorum.kind);
  // What the blockage does not tell: a message that was dropped, or why replicas leave a leader that is still running.
  const lead = (): Claim | undefined => {
    const dropped = droppedBy(actions, messagesUpTo(shown.branch, at));
    if (dropped.length === actions.length) return goesUnanswered(context, { messages: dropped });
    const won = actual.forecast.events.find(({ kind, index }) => kind === 'elected' && index <= at);
    if (won && news)
      return sentInTime(shown, {
        compared: compared(),
        evidence: explainKeyEvent(shown, won.index)!.subject.messages,
      });
    const leader = leaderIn(context.protocol, fork.world);
    const isLeft =
      context.protocol.rotatesLeader &&
      !news &&
      stalls.isElectionStall(context, stalled) &&
      leader &&
      isActive(nodeOf(shown.world, leader.id));
    const start = isLeft
      ? electionStarts(shown, fork.index, at).find(
          ({ fired }) => 'present' in blockage && blockage.present.includes(fired[0]!.node),
        )
      : undefined;
    return start && step(contextAt(shown, start.index), { rule: start.fired.at(-1)!.rule });
  };
  // A stall that comes anyway must not hide a reply that the action prevents.
  const replies = (): readonly Difference[] =>
    compared().effects.filter(
      ({ change, baseline }) => change === 'prevented' && baseline[0]!.kind === 'answered',
    );
  const isCutOff = cause && cause.kind === stalls.stranded.kind && !stalled.hasCompleted;
  const difference = also && replies()[0];
  return {
    ...outline,
    ...help,
    headline: victims ? [news, divided ?? victims] : [...outline.headline, also],
    opening: divided && takeover,
    // The evidence of a stall is a failed attempt, which may come long after the figure has shown the cause.
    since:
      divided?.terms.since ??
      takeover?.context.index ??
      (isCutOff && !news ? actual.forecast.from : undefined),
    reasons: [
      also
        ? !difference &&
          (stalls.lackedQuorum(contextAt(shown, fork.index), { actions }) ??
            noVote(context, { compared: compared() }))
        : ((divided && inMinority(divided.context, { node: divided.terms.old })) ?? lead()),
      cause,
      more && !isRationale
        ? more
        : ((blockage.kind === 'no quorum' || !more ? aside : undefined) ??
          ((!also || blockage.kind === 'unreachable') && more)),
      difference && otherwise(context, { compared: compared(), difference }),
    ],
    subject: pictureOf(Math.max(at, divided?.terms.since ?? 0), {
      nodes: outline.subject.nodes,
      messages: attempt?.messages ?? [],
    }),
  };
}
