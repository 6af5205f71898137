/** Which step or count decides the outcome? */
import { isActive } from '../../../engine/node-faults.ts';
import { teachingOf } from '../../../engine/teaching.ts';
import { decidesOnce } from '../../lab/workload.ts';
import { lastChange } from '../analysis/last-change.ts';
import { isReplicaResult } from '../analysis/results.ts';
import { ownersOf } from '../analysis/differences.ts';
import { isSameValue } from '../../../engine/facts.ts';
import { type Node, nodeOf, type World } from '../../../engine/world.ts';
import { explainedStepAt } from '../../../simulator/timeline/evidence.ts';
import { explainKeyEvent } from '../answers/step.ts';
import { type Claim, contextAt } from '../claims/claim.ts';
import { broughtAbout, inNoLog, otherwise, wasBehind } from '../claims/effects.ts';
import { anyway, atRisk } from '../claims/sameness.ts';
import { higherEpoch, wins } from '../claims/leadership.ts';
import { alreadyOut, goesUnanswered, neverArrives, sentInTime } from '../claims/links.ts';

import { keyEvent, step } from '../claims/steps.ts';
import { back, bound, quorumCount, quorumRestored, whyTolerated } from '../claims/tolerance.ts';
import { cannotChange, settled, tooLate } from '../claims/decisions.ts';
import { absent, waits } from '../claims/waits.ts';
import { pictureOf } from '../evidence-picture.ts';
import { citedRule } from '../explanation.ts';
import { candidacy, ownStep, retried } from './causes.ts';
import { missedLeader } from './headlines.ts';
import type { Answerer, Story } from './story.ts';
import { messagesUpTo } from '../../../simulator/timeline/messages.ts';
import { retryBehind, rootOf } from '../analysis/replacement.ts';
import { retry } from '../claims/losses.ts';
import { isHeartbeat } from '../display-text.ts';
import { isRepair } from '../analysis/futures.ts';

/** The quorum behind the result, or else the witness's, if the action has changed it. */
export function changedCount({
  end,
  compared: { witness, lost, regained, futures },
  result,
  how,
}: Story): ReturnType<typeof quorumCount> {
  const now = regained.length > 0 ? 'now' : 'still';
  const isOver = result !== undefined && decidesOnce(end.protocol);
  // A result is counted by its owner, or by the node whose messages bring it about.
  const counter =
    result &&
    !isReplicaResult(result) &&
    (decidesOnce(end.protocol) || result.kind === 'answered' || result.kind === 'elected')
      ? (result.owner ?? result.subject ?? how?.subject.messages.at(-1)?.message.from ?? witness)
      : witness;
  // A node that has decided needs no quorum any more.
  if (
    end.protocol.facts.node(nodeOf(futures.fork.world, counter), futures.fork.world).decision !== undefined &&
    decidesOnce(end.protocol)
  )
    return undefined;
  const claim =
    quorumCount(end, { node: counter, now }) ??
    (isOver ? undefined : quorumCount(end, { node: witness, now }));
  const { need, present = [] } = claim?.terms.reach ?? {};
  const isChanged =
    lost.some((id) => need?.voters.includes(id)) || regained.some((id) => present.includes(id));
  return isChanged ? claim : undefined;
}

export const isCounted = (said: readonly Claim[]): boolean =>
  said.some(({ kind }) => kind === quorumCount.kind);

/** Why the faults are not too many. */
export const enoughLeft: Answerer = (story, said) =>
  !said.some(({ kind }) => kind === quorumRestored.kind) && (changedCount(story) ?? bound(story.end, {}));

const electionWon: Answerer = (story, said) => {
  const [headline, cause] = said.filter(({ kind }) => kind !== anyway.kind);
  const { end, election } = story;
  if (!election) return false;
  const { context, won, isSupposed } = election;
  // The action is no reason for what would also happen without it.
  if (isSupposed && said.some(({ kind }) => kind === anyway.kind)) return false;
  if (isSupposed)
    return (
      missedLeader(story) ??
      absent(end, { node: context.moment.fired[0]!.node, among: end.world.setup.cluster.ids })
    );
  const isLater = headline!.kind === higherEpoch.kind;
  const result = wins(context, { messages: won.subject.messages, isLater }) ?? keyEvent(context, {});
  // A lost message leads to an election only through a timeout.
  const start =
    story.focus?.change === 'brought about' &&
    [goesUnanswered.kind, neverArrives.kind].includes(cause?.kind ?? '') &&
    candidacy(story, said);
  return { claims: [...(start && 'claims' in start ? start.claims : []), result] };
};

const secondAttempt: Answerer = (story) => {
  const { claim, missed = [] } = retried(story) ?? {};
  return (
    claim && {
      claims: [claim],
      rule: citedRule(story.end.protocol, claim.terms.root.sent.fired.at(-1)!.rule),
      subject: pictureOf(story.focus!.actual.at(-1)!.index, { messages: [...missed, claim.terms.root] }),
    }
  );
};

/** A result that only the action brings about may be the work of a retry, which links the two. */
const repeatedRequest: Answerer = ({ end, compared: { futures }, focus, result, how }) => {
  if (
    !result ||
    (focus!.change !== 'brought about' && focus!.change !== 'replaced') ||
    isReplicaResult(result) ||
    result.kind === 'deposed'
  )
    return false;
  const since = futures.fork.index;
  const records = messagesUpTo(end.branch, result.index);
  const arrived = records.find(({ ended }) => ended?.index === result.index);
  const record =
    (result.positions && retryBehind(end, since, result.positions[0]!)) ?? (arrived && rootOf(arrived));
  if (!record || record.sent.by === 'user' || isHeartbeat(end.protocol, record)) return false;
  // After a repair, the link is that messages get through again.
  const last = how?.how.at(-1);
  if (futures.actions.some(isRepair) || !last || last.context.index < record.sent.index) return false;
  const { from, body } = record.message;
  const isRepeated = records.some(
    ({ message, sent }) =>
      sent.index < record.sent.index && message.from === from && isSameValue(message.body, body),
  );
  const isReply = result.kind === 'answered' && focus!.change === 'replaced';
  return (
    isRepeated && {
      claims: [retry(end, { record, since }), isReply ? keyEvent(contextAt(end, result.index), {}) : last],
    }
  );
};

/** Results whose headline leaves out what they consist of. */
const spelledOut: Answerer = ({ end, compared, focus: difference, result }) => {
  if (!difference || !result) return false;
  const context = contextAt(end, result.index);
  if (result.kind === 'answered' && difference.change === 'replaced') return keyEvent(context, {});
  if (result.kind === 'deposed') return higherEpoch(context, {});
  return (
    wasBehind(end, compared, result) && {
      claims: [broughtAbout(end, { compared, difference, isSentence: true })],
      elaborates: true,
    }
  );
};

/** What a node that is still running lacks, or what the cluster lacks, for a result that does not come. */
const lacking: Answerer = ({ end, compared, focus: difference }) => {
  if (difference?.change !== 'prevented') return false;
  const [node] = ownersOf(difference);
  const claim =
    node !== undefined &&
    !isReplicaResult(difference.baseline[0]!) &&
    isActive(nodeOf(end.world, node)) &&
    waits(end, { node });
  return claim && claim.terms.wait && 'needed' in claim.terms.wait
    ? claim
    : inNoLog(end, { compared, difference });
};

/** Once the cause is given, that the result would have come without it says nothing new, unless it has a value. */
const inOtherFuture: Answerer = ({ end, compared, focus: difference }, said) => {
  if (difference?.change !== 'prevented') return false;
  const [first] = difference.baseline;
  const isNews =
    said.length < 2 ||
    ['decided', 'elected', 'installed'].includes(first!.kind) ||
    wasBehind(end, compared, first!);
  return isNews && otherwise(end, { compared, difference });
};

/** A process decides a value that it did not prefer. The step in which it came round is the reason for that value. */
const changeOfMind: Answerer = ({ end, compared: { futures }, focus, result }) => {
  if (result?.kind !== 'decided' || end.protocol.inRounds) return false;
  const prefers = (node: Node, world: World): boolean =>
    isSameValue(end.protocol.facts.node(node, world).vote, result.value);
  const turn = focus!.actual
    .flatMap(({ owner, index }) => {
      const { world } = end.branch.moments[index]!;
      return prefers(nodeOf(world, owner!), world) ? lastChange(end.branch, index, owner!, prefers) : [];
    })
    .find(
      ({ index, fired }) =>
        index > futures.fork.index && fired.length > 0 && focus!.actual.every((one) => one.index > index),
    );
  if (!turn) return false;
  const { node } = turn.fired[0]!;
  const { rule } = explainedStepAt(end.protocol, end.branch, turn.index, ({ after }) =>
    prefers(nodeOf(after, node), after),
  );
  return { claims: [step(contextAt(end, turn.index), { rule })], elaborates: true };
};

/** A decision that comes anyway rests on the quorum that is left, or on the protocol's way with missing messages. */
const tolerated: Answerer = (story, said) => {
  const { end, compared, focus } = story;
  if (focus?.change !== 'none' || compared.lost.includes(ownersOf(focus)[0]!)) return false;
  return (
    changedCount(story) ??
    (compared.lost.length > 0 && !said.some(({ kind }) => kind === sentInTime.kind) && whyTolerated(end, {}))
  );
};

/** What the node had received is left out where the cause has already told of messages or steps. */
const decidingStep: Answerer = ({ how, result }, [, cause]) => {
  const isBare =
    !cause ||
    (result !== undefined && isReplicaResult(result)) ||
    [back.kind, absent.kind, settled.kind].includes(cause.kind);
  return how && { claims: how.how.filter(Boolean).slice(isBare ? 0 : -1), elaborates: true };
};

/** A client that is back gets on with its requests. */
const nextReply: Answerer = ({ end, compared: { futures, regained }, focus }) => {
  const reply = futures.actual.forecast.events.find(
    ({ kind, subject }) =>
      (kind === 'completed' || kind === 'answered') &&
      regained.includes(subject!) &&
      nodeOf(end.world, subject!).kind === 'client',
  );
  const answer = !focus && reply && explainKeyEvent(end, reply.index);
  return answer && { claims: answer.how.filter(Boolean), subject: answer.subject, elaborates: true };
};

const final: Answerer = ({ end, compared, query: { hidden = [] } }, [headline]) =>
  headline!.kind === tooLate.kind && (cannotChange(end, {}) ?? atRisk(end, { compared, hidden }));

/** A node that was already out may come back by itself, and the count is true only from then on. */
function countDespiteAbsence({ end, compared: { witness, futures } }: Story): Claim | undefined {
  const terms = { node: witness, now: 'still' } as const;
  const text = quorumCount(end, terms)?.text;
  let until = futures.fork.index;
  while (text && quorumCount(contextAt(end, until), terms)?.text !== text) until++;
  return quorumCount(end, { ...terms, until });
}

const quorumLeft: Answerer = (story, said) => {
  const { end, focus } = story;
  if (focus || said[0]!.kind === tooLate.kind) return false;
  const isOut = said.some(({ kind }) => kind === alreadyOut.kind);
  const claim = changedCount(story) ?? (isOut ? countDespiteAbsence(story) : undefined);
  return claim
    ? { claims: [claim], rule: citedRule(end.protocol, teachingOf(end.protocol).commitRule) }
    : bound(end, {});
};

export const REASONS: readonly Answerer[] = [
  electionWon,
  secondAttempt,
  repeatedRequest,
  spelledOut,
  lacking,
  inOtherFuture,
  changeOfMind,
  tolerated,
  decidingStep,
  nextReply,
  final,
  (story, said) => !story.focus && ownStep(story, said),
  quorumLeft,
];
