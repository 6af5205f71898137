/** Explains one step of a node: what it had received, what its rule made of that, and why the rule is there. */
import type { Run } from '../../../simulator/drivers/run.ts';
import { isEnabledAt } from '../../../engine/node-faults.ts';
import { teachingOf, rationaleOf } from '../../../engine/teaching.ts';
import { displayName } from '../../../engine/view-model.ts';
import { listInWords, pluralOf, withVerb } from '../../../engine/words.ts';
import { type NodeId, nodeOf, nodesOf } from '../../../engine/world.ts';
import {
  type ExplainedEvent,
  explainedEventAt,
  type ExplainedStep,
} from '../../../simulator/timeline/evidence.ts';
import type { MessageRecord } from '../../../simulator/timeline/messages.ts';
import { eventAt, indexAt } from '../../../simulator/timeline/timeline.ts';
import { nodesIn } from '../../../views/shared/subject/marks.ts';
import { keyEventTitle } from '../../../views/narration/key-event-text.ts';
import { narrate, sentencesOf } from '../../../views/narration/narration.ts';
import { failedAttempts } from '../analysis/attempt.ts';
import { messagesAt, pictureOf } from '../evidence-picture.ts';
import { citedRule, type Explanation } from '../explanation.ts';
import { sentences, valueInWords, weakeningInWords } from '../phrases.ts';

/** Why a rule is there. With a switch that weakens it, that argument would be false, so the switch is named instead. */
export function reasonFor(
  { protocol, branch }: Run,
  index: number,
  node: string,
  rule: string,
): string | undefined {
  const { world } = branch.moments[index]!;
  if (node in world.byzantine) return `${node} is Byzantine, so it need not follow the rule.`;
  const off = Object.entries(protocol.switches).filter(
    ([id]) => !isEnabledAt(world, nodeOf(world, node), id),
  );
  const weakening = off.find(([, { rules }]) => rules.includes(rule));
  if (weakening) return `This run uses ${weakeningInWords(protocol, [weakening[0]])}`;
  // The reasons rely on each other.
  return off.some(([, { breaks }]) => breaks.length > 0)
    ? undefined
    : rationaleOf(teachingOf(protocol), rule)?.[1];
}

/** The evidence of a timeout is what failed while the timer ran: the node's own request, or a message to it. */
function unanswered(run: Run, index: number, node: NodeId): readonly MessageRecord[] {
  const { before, action } = eventAt(run.branch, index)!;
  const since = (action.kind === 'fire' && nodeOf(before, node).timers[action.timer]?.startedAt) || 0;
  const attempts = failedAttempts(run, indexAt(run.branch, since), index);
  const isMissed = ({ message }: MessageRecord): boolean => message.to === node;
  return (
    attempts.findLast((one) => one.node === node)?.messages ??
    attempts.flatMap(({ messages }) => messages.filter(isMissed)).slice(-1)
  );
}

export function explainStep(
  run: Run,
  headline: string,
  { node, rule, evidence }: ExplainedStep,
): Explanation {
  const { protocol, branch } = run;
  const { index } = evidence.at(-1)!;
  const event = eventAt(branch, index)!;
  const messages = messagesAt(branch, evidence, protocol.inRounds);
  // A decision at the end of a round is computed by the rules before it.
  const own = sentencesOf(
    protocol,
    protocol.inRounds ? event : { ...event, fired: event.fired.filter((one) => one.rule === rule) },
  );
  const told = own.length > 0 ? own.slice(-3).join(' ') : narrate(protocol, event).happened;
  // A certificate includes the node's own statement, which no message carries.
  const proof = event.fired.find((one) => one.rule === rule)?.proof;
  const type = proof?.[0]?.body.type ?? event.message?.body.type;
  const senders =
    proof?.map(({ by }) => by).sort() ??
    messages
      .filter(({ message }) => message.body.type === type)
      .map(({ message }) => message.from)
      .sort();
  const isNamed =
    told.includes(node) && told.search(/^(It|That) /) < 0 && nodesIn(told, senders).some((id) => id !== node);
  const received =
    senders.length > 0 &&
    !isNamed &&
    `${node} ${senders.includes(node) ? 'has' : 'receives'} ${displayName(protocol, type!)}${senders.length > 1 ? ' messages' : ''} from ${listInWords(senders.map((id) => (id === node ? 'itself' : id)))}.`;
  const informants = [...new Set(messages.map(({ message }) => message.from))].sort();
  const heard =
    type === undefined &&
    protocol.inRounds &&
    own.length < 2 &&
    informants.length === 1 &&
    `${node} goes by what it has heard from ${listInWords(informants)}.`;
  const isTimeout = event.action.kind === 'fire' && !protocol.inRounds;
  return {
    kind: 'answer',
    headline,
    reasons: sentences(sentences(received, heard, told).join(' '), reasonFor(run, index, node, rule)),
    rule: citedRule(protocol, rule),
    subject: pictureOf(index, {
      messages: isTimeout ? unanswered(run, index, node) : messages,
      nodes: [{ node, label: isTimeout ? 'timed out' : undefined }],
    }),
  };
}

/** No single rule commits a value: it is committed once enough nodes store it. */
function explainCommit(
  run: Run,
  headline: string,
  { node, evidence, position, value, epoch, rule: storing }: ExplainedEvent,
): Explanation {
  const { protocol, branch } = run;
  const { index, world } = evidence.at(-1)!;
  const { kind } = nodeOf(world, node);
  const holders = [
    ...new Set(
      evidence.flatMap(
        ({ fired, action }) => fired[0]?.node ?? (action && 'node' in action ? (action.node ?? []) : []),
      ),
    ),
  ].sort();
  const rule = teachingOf(protocol).commitRule ?? storing;
  const stored =
    position === undefined ? withVerb(holders, 'accepted', 'accepted') : withVerb(holders, 'stores', 'store');
  return {
    kind: 'answer',
    headline,
    reasons: sentences(
      `${stored} ${position === undefined ? `${valueInWords(value)}${epoch === undefined ? '' : ` in ${protocol.epoch} ${epoch}`}` : 'it'}. That is ${holders.length} of the ${nodesOf(world, kind).length} ${pluralOf(kind)}, which is enough.`,
      reasonFor(run, index, node, rule),
    ),
    rule: citedRule(protocol, rule),
    subject: pictureOf(index, {
      messages: messagesAt(branch, evidence),
      nodes: holders.map((holder) => ({ node: holder })),
      entries: position === undefined ? [] : holders.map((holder) => ({ node: holder, indexes: [position] })),
    }),
  };
}

/** One message brings these about. The earlier ones only built the state that it overturns. */
const NEWS: readonly ExplainedEvent['kind'][] = ['deposed', 'deleted', 'mismatched'];

/** Undefined unless a rule caused a key event at this moment. */
export function explainKeyEvent(run: Run, index: number): Explanation | undefined {
  const key = explainedEventAt(run.protocol, run.branch, index);
  if (!key) return undefined;
  const explain = key.kind === 'committed' || key.kind === 'chosen' ? explainCommit : explainStep;
  return explain(
    run,
    keyEventTitle(run.protocol, run.branch, index, key),
    NEWS.includes(key.kind) ? { ...key, evidence: key.evidence.slice(-1) } : key,
  );
}
