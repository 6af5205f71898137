/** Notices which switches and properties a search never put to use. Finding no violation says nothing about them. */
import { sameContent } from '../../../engine/fingerprint.ts';
import { isEnabledAt } from '../../../engine/node-faults.ts';
import type { Property } from '../../../engine/property.ts';
import type { Protocol } from '../../../engine/protocol.ts';
import type { Kind } from '../../../engine/rule.ts';
import type { RunEvent } from '../../../engine/event.ts';
import { nodeOf } from '../../../engine/world.ts';

/** Plain data, so that it can cross from a worker and be printed as JSON. */
export interface Unexercised {
  /** Switches that are off, but that no rule consulted and that changed no crash. */
  readonly switches: readonly string[];
  /** Sought properties whose `appliesWhen` never held. */
  readonly properties: readonly string[];
}

/** What neither of two searches exercised. */
export const mergeUnexercised = (a: Unexercised, b: Unexercised): Unexercised => ({
  switches: a.switches.filter((id) => b.switches.includes(id)),
  properties: a.properties.filter((id) => b.properties.includes(id)),
});

/** The fields that survive a crash only while the switch is on. */
export function fieldsKeptBy(kind: Kind, rule: string): readonly string[] {
  const kept: readonly string[] = kind.durable((other) => other !== rule);
  return kind.durable(() => true).filter((field) => !kept.includes(field));
}

export class ExerciseRecorder {
  /** The protocol for the search to run. It behaves like the original, and reports to this recorder. */
  readonly protocol: Protocol;
  private readonly switches: Set<string>;
  private readonly properties = new Set<string>();

  constructor(original: Protocol, off: readonly string[], isSought: (property: string) => boolean) {
    const { history, kinds, properties } = original;
    this.switches = new Set(off);
    const affectsCrashes = off.some((rule) =>
      Object.values(kinds).some((kind) => fieldsKeptBy(kind, rule).length > 0),
    );
    this.protocol = {
      ...original,
      onSwitchConsulted: (rule) => void this.switches.delete(rule),
      properties: Object.fromEntries(
        Object.entries(properties).map(([id, one]) => [id, isSought(id) ? this.watched(id, one) : one]),
      ),
      ...(affectsCrashes && {
        history: {
          ...history,
          next: (was, event) => {
            this.recordCrash(event);
            return history.next(was, event);
          },
        },
      }),
    };
  }

  snapshot(): Unexercised {
    return { switches: [...this.switches], properties: [...this.properties] };
  }

  private watched(id: string, property: Property): Property {
    const { appliesWhen } = property;
    if (!appliesWhen) return property;
    this.properties.add(id);
    let isWaiting = true;
    return {
      ...property,
      judge: (event, is, was) => {
        const violation = property.judge(event, is, was);
        if (isWaiting && (violation ?? appliesWhen.test(event, is, was))) {
          isWaiting = false;
          this.properties.delete(id);
        }
        return violation;
      },
    };
  }

  /** A crash exercises a switch only if the node loses something that it would have kept. */
  private recordCrash({ action, before, after }: RunEvent): void {
    if (action.kind !== 'crash') return;
    const node = nodeOf(before, action.node);
    const [was, is] = [node.state, nodeOf(after, action.node).state] as Record<string, unknown>[];
    for (const rule of this.switches) {
      const lost = isEnabledAt(before, node, rule) ? [] : fieldsKeptBy(this.protocol.kinds[node.kind]!, rule);
      if (lost.some((field) => !sameContent(was![field], is![field]))) this.switches.delete(rule);
    }
  }
}
