/**
 * Generates the narration for captions, screen readers, transcripts and handouts. Protocol-specific text
 * comes from the rules and the view model.
 */
import { asSwitchedAt } from '../../engine/node-faults.ts';
import type { Fired, RunEvent } from '../../engine/view-model.ts';
import type { Protocol } from '../../engine/protocol.ts';
import type { Rule } from '../../engine/rule.ts';
import { stateBehind } from '../../engine/copies.ts';
import { actionInWords } from './action.ts';

/** A moment in words. */
export interface Narration {
  /** What the action was, and what the rules did about it. */
  readonly happened: string;
}

function ruleOf(protocol: Protocol, { after }: RunEvent, { node, rule }: Fired): Rule | undefined {
  const kind = after.nodes.find(({ id }) => id === node)?.kind;
  return kind === undefined ? undefined : protocol.kinds[kind]?.rules[rule];
}

/** The narration of one rule that fired; empty if it has none. */
export function ruleSentence(protocol: Protocol, event: RunEvent, fired: Fired): string {
  const rule = ruleOf(protocol, event, fired);
  if (!rule?.narrate) return '';
  return rule.narrate({
    id: fired.node,
    before: stateBehind(event.before, fired),
    after: stateBehind(event.after, fired),
    message: event.message,
    fired,
    world: asSwitchedAt(event.after, fired.node),
  });
}

/** One sentence per fired rule that has narration. */
export function sentencesOf(protocol: Protocol, event: RunEvent): readonly string[] {
  return event.fired
    .map((fired) => ruleSentence(protocol, event, fired))
    .filter((sentence) => sentence !== '');
}

/** What happened at a moment. */
export function narrate(protocol: Protocol, event: RunEvent): Narration {
  const action = actionInWords(protocol, event);
  const sentences = sentencesOf(protocol, event);
  // "S4 restarts." adds nothing to "S4 restarts as a follower.", nor "M1 finds a block." to "M1 finds block 3."
  const isNamed =
    event.action.kind === 'fire' && protocol.viewModel.timerWords?.[event.action.timer] !== undefined;
  const isRepeated = sentences.length > 0 && (isNamed || sentences[0]!.startsWith(action.slice(0, -1)));
  return { happened: (isRepeated ? sentences : [action, ...sentences]).join(' ') };
}

/** What happened as one line of a transcript: `t=210 ms  S2: votes for S1 in term 2.  [RV.2]`. */
export function transcriptLine(protocol: Protocol, event: RunEvent): string {
  const { fired, after } = event;
  const actor = fired[0]?.node;
  const sentences = sentencesOf(protocol, event);
  const time = `t=${Math.round(after.now)} ms`;
  const rules = [...new Set(fired.map(({ rule }) => rule))].join(' ');
  if (actor === undefined) return `${time}  ${actionInWords(protocol, event)}`;
  const words = sentences.length > 0 ? sentences : [actionInWords(protocol, event)];
  const prose = words.map((sentence, i) =>
    i === 0 && sentence.startsWith(`${actor} `) ? sentence.slice(actor.length + 1) : sentence,
  );
  return `${time}  ${actor}: ${prose.join(' ')}  [${rules}]`;
}
