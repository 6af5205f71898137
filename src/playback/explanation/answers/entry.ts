/** Explains whether a log entry is committed. */
import { highestEpoch } from '../../../simulator/checker/timed/time-scale.ts';
import type { Run } from '../../../simulator/drivers/run.ts';
import type { EntryFacts } from '../../../engine/declarations.ts';
import { type CommittedEntry, type CommittedLog, entryAt, isSameValue } from '../../../engine/facts.ts';
import { isMetBy } from '../../../engine/quorum.ts';
import { teachingOf } from '../../../engine/teaching.ts';
import { pluralOf, withVerb, listInWords } from '../../../engine/words.ts';
import { type Node, type NodeId, nodeOf, nodesOf } from '../../../engine/world.ts';
import { runStart } from '../../../simulator/timeline/messages.ts';
import { lastChange } from '../analysis/last-change.ts';
import { committedText, committedWord, entryText } from '../display-text.ts';
import { messagesAt, pictureOf } from '../evidence-picture.ts';
import { reasonFor } from './step.ts';
import { citedRule, type Explanation } from '../explanation.ts';
import { sentences } from '../phrases.ts';

/** An entry of an earlier epoch is not committed by its number of copies, so this says what did commit it. */
function originOf(
  { protocol, branch }: Run,
  index: number,
  position: number,
  { epoch }: EntryFacts,
): string | undefined {
  const decidedAt = (at: number): CommittedLog =>
    protocol.commitment!.log(branch.moments[at]!.world, branch.moments[at]!.history);
  if (epoch >= highestEpoch(protocol, branch.moments[index]!.world)) return undefined;
  let [low, high] = [runStart(branch, index), index];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (decidedAt(middle).through >= position) high = middle;
    else low = middle + 1;
  }
  if (branch.moments[low]!.fired.length === 0) return 'It was committed before this run began.';
  const decided = decidedAt(low);
  const later = decided.at(decided.through)?.epoch ?? epoch;
  return later === epoch
    ? `It was committed in its own ${protocol.epoch}, ${epoch}.`
    : `That count alone would not commit an entry of an earlier ${protocol.epoch}. It was committed together with entry ${decided.through}, which is of ${protocol.epoch} ${later}.`;
}

/** Undefined if the node has no such entry, or the protocol does not say what is committed. */
export function explainEntry(run: Run, index: number, id: NodeId, position: number): Explanation | undefined {
  const { protocol, branch } = run;
  const { facts, commitment } = protocol;
  const moment = branch.moments[index]!;
  const { world, history } = moment;
  const owner = nodeOf(world, id);
  const log = facts.log(owner);
  const entry = entryAt(log, position);
  if (!log || !entry || !commitment) return undefined;
  const word = committedWord(protocol, moment);
  const { at, bySlot = commitment.bySlot } = commitment.log(world, history);
  const isSame = ({ value, epoch = entry.epoch }: CommittedEntry): boolean =>
    isSameValue(value, entry.value) && (bySlot === true || epoch === entry.epoch);
  const winner = at(position);
  const isCommitted = winner !== undefined && isSame(winner);
  const stores = (node: Node): boolean => {
    const own = facts.log(node);
    const copy = entryAt(own, position);
    return copy ? isSame(copy) : isCommitted && position < (own?.first ?? 0);
  };
  const peers = nodesOf(world, owner.kind);
  const holders = peers.filter(stores).map((node) => node.id);
  const teaching = teachingOf(protocol);
  // A switch can make a node settle for fewer copies, but those do not commit anything.
  const needs = [protocol.quorum?.({ ...world, off: [] }, owner) ?? []].flat();
  const isOnQuorum = !winner && needs.length > 0 && isMetBy(needs, holders);
  const exception = isOnQuorum ? teaching.majorityIsNotEnough : undefined;
  const isCount = needs.length < 2 && needs.every(({ voters }) => voters.length === peers.length);
  const enough = isCount
    ? `a quorum${needs[0] ? ` of ${needs[0].needed}` : ''}`
    : `a quorum (${needs.map(({ needed, voters }) => `${needed} of ${listInWords(voters)}`).join(', and also ')})`;
  const stored = `${withVerb(holders, 'stores', 'store')} it, which is ${holders.length} of the ${peers.length} ${pluralOf(owner.kind)}.`;
  const isKnown = entry.isKnown || position <= log.committed;
  const verdict = isCommitted
    ? winner.lost
      ? 'It has been overwritten since, which violates safety.'
      : teaching.commitRule && reasonFor(run, index, id, teaching.commitRule)
    : winner
      ? `Another entry, ${committedText(protocol, moment, position)}, is ${word} at this position and will replace it.`
      : isOnQuorum
        ? (exception?.[1] ?? `The number of copies alone does not make an entry ${word} in this protocol.`)
        : `Until ${enough} has accepted it, a new leader may replace it.`;
  const rule = citedRule(protocol, teaching.commitRule);
  return {
    kind: 'answer',
    headline: `${entryText(protocol, owner, position)} is ${isCommitted ? '' : isOnQuorum ? 'on a majority, but not ' : 'not '}${word}`,
    reasons: sentences(
      stored,
      isCommitted && commitment.countsOwnEpoch && originOf(run, index, position, entry),
      verdict,
      isCommitted && !isKnown && `${id} does not know yet that it is ${word}.`,
    ),
    rule: rule && exception ? { ...rule, step: exception[0] } : rule,
    subject: pictureOf(index, {
      messages: messagesAt(
        branch,
        holders.map((holder) => lastChange(branch, index, holder, stores)),
      ),
      entries: holders.map((node) => ({ node, indexes: [position] })),
    }),
  };
}
