/** What Parley says about an outcome or in answer to “Why?”. Every screen renders this. */
import type { Action } from '../../engine/action.ts';
import type { Protocol } from '../../engine/protocol.ts';
import { teachingOf, rationaleOf } from '../../engine/teaching.ts';
import type { NodeId } from '../../engine/world.ts';
import type { Subject } from '../../simulator/timeline/subject.ts';
import type { Claim } from './claims/claim.ts';
import { present } from './phrases.ts';

/** A button. */
export interface OfferedMove {
  readonly label: string;
  readonly actions: readonly Action[];
  /** The earlier moment at which to take them. */
  readonly from?: number;
}

export interface CitedRule {
  /** Absent for a property. */
  readonly id?: string | undefined;
  readonly says: string;
  readonly cite: string;
  /** The `lesson/step` that teaches it. */
  readonly step: string | undefined;
}

/** What happened to a node at moment `from`, which its state does not show. */
export interface LastingLabel {
  readonly node: NodeId;
  readonly label: string;
  readonly from: number;
}

export interface Explanation {
  readonly kind: 'unchanged' | 'recovers' | 'stuck' | 'violated' | 'open' | 'answer';
  readonly headline: string;
  /** A headline that holds too, but says less. */
  readonly broader?: string | undefined;
  /** The first can stand alone. */
  readonly reasons: readonly string[];
  /** Whether anything was lost. */
  readonly safety?: { readonly holds: boolean; readonly says: string } | undefined;
  readonly offer?: OfferedMove | undefined;
  /** What else would help, or that nothing does. */
  readonly advice?: string | undefined;
  readonly rule?: CitedRule | undefined;
  /** The moment from which the headline is true, if that is before the subject's. */
  readonly since?: number | undefined;
  /** The headline's first clause, if the picture shows it earlier than the rest: at the claim's moment. */
  readonly opening?: Claim | undefined;
  /** Until this moment, several timers race to start an election. */
  readonly raceEnds?: number | undefined;
  /** It is about an event that merely came after the user's last action, so that action is not named above it. */
  readonly isLaterEvent?: boolean | undefined;
  /** The evidence, for the figure. */
  readonly subject: Subject;
  /** In the order of time. The figure shows these on the way to the evidence. */
  readonly labels?: readonly LastingLabel[] | undefined;
  /** What the headlines, the reasons, the safety and the advice assert. */
  readonly claims: readonly Claim[];
}

/** An explanation as claims. Those that the run does not bear out are undefined. */
export interface Outline extends Omit<
  Explanation,
  'headline' | 'broader' | 'reasons' | 'safety' | 'advice' | 'claims'
> {
  /** Several claims form one sentence. A question asserts nothing. */
  readonly headline: readonly (Claim | false | undefined)[] | { readonly asks: string };
  readonly broader?: Claim | undefined;
  readonly reasons: readonly (Claim | false | undefined)[];
  readonly safety?: Claim<{ readonly isSafe: boolean }> | undefined;
  readonly advice?: Claim | undefined;
}

/** The only way to an explanation's text, so that every sentence is a claim that has been checked. */
export function worded({ headline, broader, reasons, safety, advice, ...rest }: Outline): Explanation {
  const [title, sentences] = ['asks' in headline ? [] : present(...headline), present(...reasons)];
  return {
    ...rest,
    headline: 'asks' in headline ? headline.asks : title.map(({ text }) => text).join(', '),
    broader: broader?.text,
    reasons: sentences.map(({ text }) => text),
    safety: safety && { holds: safety.terms.isSafe, says: safety.text },
    advice: advice?.text,
    claims: present<Claim>(...title, ...sentences, safety, advice, broader),
  };
}

/** A rule's first sentence states it. The rest is bookkeeping, which the list of rules has. */
function firstSentence(text: string): string {
  const end = text.indexOf('. ', 30);
  return end < 0 ? text : text.slice(0, end + 1);
}

export function citedRule(protocol: Protocol, id: string | undefined): CitedRule | undefined {
  const rule = Object.values(protocol.kinds).find(({ rules }) => id !== undefined && id in rules)?.rules[id!];
  return (
    rule && {
      id,
      says: firstSentence(rule.says) || id!,
      cite: rule.cite,
      step: rationaleOf(teachingOf(protocol), id!)?.[0],
    }
  );
}
