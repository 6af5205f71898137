/** Explains a move by hand as a whole. */
import { entryAt } from '../../../engine/facts.ts';
import type { KeyEventKind } from '../../../engine/key-event.ts';
import { nodeOf } from '../../../engine/world.ts';
import { eventAt, type Moment } from '../../../simulator/timeline/timeline.ts';
import { sentencesOf } from '../../../views/narration/narration.ts';
import { keyEventAt } from '../analysis/events.ts';
import { explainEntry } from '../answers/entry.ts';
import { explainKeyEvent } from '../answers/step.ts';
import { type Claim, claimOf, type RunContext, contextAt } from '../claims/claim.ts';
import { type Cell, standingOf } from '../claims/entries.ts';
import { arrivals, furtherArrivals, isArrival, likewise, neverReceived } from '../claims/moves.ts';
import { step } from '../claims/steps.ts';
import { messagesAt, pictureOf } from '../evidence-picture.ts';
import type { Outline } from '../explanation.ts';
import { present } from '../phrases.ts';

/** Once the text has this many words, further steps are only counted. */
const ENOUGH_WORDS = 40;

/** These concern one receiver, and must not hide what the others did. */
const MINOR: readonly KeyEventKind[] = ['refused', 'mismatched', 'caught up'];

/** An entry on a majority that is not committed, if the step stores it or a leader hears from one of its holders. */
function uncommittedMajority(context: RunContext, { index, message }: Moment): Cell | undefined {
  const { protocol, branch, world } = context;
  const node = message!.to;
  const log = protocol.facts.log(nodeOf(world, node));
  if (!log || !protocol.commitment?.countsOwnEpoch) return undefined;
  const before = protocol.facts.log(nodeOf(branch.moments[index - 1]!.world, node));
  const { leads } = protocol.facts.node(nodeOf(world, node), world);
  for (let position = log.last; position > log.committed && position >= log.first; position--) {
    const isNew = entryAt(before, position)?.epoch !== entryAt(log, position)!.epoch;
    const { isOnQuorum, holders } = standingOf(context, { node, position });
    if (isOnQuorum && (isNew || (leads && holders.includes(message!.from)))) return { node, position };
  }
  return undefined;
}

/** Groups the steps that read the same but for their receiver, and leaves out those that have nothing to tell. */
function alikeSteps(
  { protocol, branch }: RunContext,
  steps: readonly Moment[],
): readonly (readonly Moment[])[] {
  const groups = new Map<string, readonly Moment[]>();
  for (const one of steps) {
    const key = sentencesOf(protocol, eventAt(branch, one.index)!)
      .map((text) => (text.startsWith(one.message!.to) ? text.slice(one.message!.to.length) : text))
      .join(' ');
    if (key !== '') groups.set(key, [...(groups.get(key) ?? []), one]);
  }
  return [...groups.values()];
}

function narrated(context: RunContext, groups: readonly (readonly Moment[])[]): readonly Claim[] {
  const claims: Claim[] = [];
  for (const [i, steps] of groups.entries()) {
    if (claims.flatMap(({ text }) => text.split(' ')).length >= ENOUGH_WORDS)
      return [...claims, furtherArrivals(context, { steps: groups.slice(i).flat() })!];
    const first = contextAt(context, steps[0]!.index);
    claims.push(...present<Claim>(step(first, { isBare: true }), likewise(first, { steps })));
  }
  return claims;
}

/** The claim's moment is the move's last step. Undefined if that step says it all. */
export function moveOutline(context: RunContext, move: readonly Moment[]): Outline | undefined {
  const [arrived, lost] = [move.filter(isArrival), move.filter((one) => !isArrival(one))];
  const events = arrived.flatMap(({ index }) => keyEventAt(context, index) ?? []);
  const major = events.findLast(({ kind }) => !MINOR.includes(kind));
  const cell = !major && arrived.map((one) => uncommittedMajority(context, one)).find(Boolean);
  if (cell) return explainEntry(context, cell);
  if (move.length === 1) return undefined;
  const groups = alikeSteps(context, arrived);
  const event = major ?? (groups.length === 1 ? events.at(-1) : undefined);
  if (event) {
    const [answer, own] = [explainKeyEvent(context, event.index)!, contextAt(context, event.index)];
    // A commit is told by its copies, which name the other receivers already.
    const steps = claimOf(step, answer.how) && groups.find((group) => group.includes(own.moment));
    if (!steps) return answer;
    // A liar's other story matters as much as this one.
    const { from } = own.moment.message!;
    const others = groups.filter(
      (group) => group !== steps && from in context.world.byzantine && group[0]!.message!.from === from,
    );
    return {
      ...answer,
      reasons: [...answer.how, likewise(own, { steps }), ...narrated(context, others), answer.why],
    };
  }
  return {
    kind: 'open',
    headline: [
      arrivals(context, { steps: arrived }) ?? neverReceived(context, { steps: lost, isHeadline: true }),
    ],
    reasons: [...narrated(context, groups), neverReceived(context, { steps: lost })],
    subject: pictureOf(context.index, { messages: messagesAt(context.branch, move) }),
  };
}
