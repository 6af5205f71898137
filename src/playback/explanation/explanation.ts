/** What Parley says about an outcome or in answer to “Why?”. Every screen renders this. */
import type { Action } from '../../engine/action.ts';
import type { Protocol } from '../../engine/protocol.ts';
import { teachingOf, rationaleOf } from '../../engine/teaching.ts';
import type { Subject } from '../../simulator/timeline/subject.ts';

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

export interface Explanation {
  readonly kind: 'unchanged' | 'recovers' | 'stuck' | 'violated' | 'open' | 'answer';
  readonly headline: string;
  /** The first can stand alone. */
  readonly reasons: readonly string[];
  /** Whether anything was lost. */
  readonly safety?: { readonly holds: boolean; readonly says: string; readonly because?: string } | undefined;
  readonly offer?: OfferedMove | undefined;
  /** What else would help, or that nothing does. */
  readonly advice?: string | undefined;
  readonly rule?: CitedRule | undefined;
  /** The moment from which the headline is true, if that is before the subject's. */
  readonly since?: number | undefined;
  /** The evidence, for the figure. */
  readonly subject: Subject;
}

/** A rule's first sentence states it. The rest is bookkeeping, which the list of rules has. */
export function citedRule(protocol: Protocol, id: string | undefined): CitedRule | undefined {
  const rule = Object.values(protocol.kinds).find(({ rules }) => id !== undefined && id in rules)?.rules[id!];
  return (
    rule && {
      id,
      says: rule.says.replace(/^(.{30,}?\.) [A-Z].*/, '$1') || id!,
      cite: rule.cite,
      step: rationaleOf(teachingOf(protocol), id!)?.[0],
    }
  );
}
