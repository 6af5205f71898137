/**
 * Finds where a disabled rule would have mattered, by repeating each step with it on and comparing the
 * results.
 */
import { fingerprint } from '../../engine/fingerprint.ts';
import { perform } from '../../engine/perform.ts';
import type { Fired, RunEvent } from '../../engine/view-model.ts';
import type { Protocol } from '../../engine/protocol.ts';
import type { Branch } from '../../simulator/timeline/timeline.ts';
import { ImpossibleAction } from '../../engine/impossible.ts';

/** A step that a rule would have changed. */
export interface RuleEffect {
  /** The moment the step led to. */
  readonly index: number;
  /** The switch that is off. */
  readonly off: string;
  /** The rules weakened by the switch that applied here, with their nodes. */
  readonly rules: readonly Fired[];
  /** What would have happened instead; undefined: the step would not have been possible at all. */
  readonly instead: RunEvent | undefined;
}

/** How the disabled rules would have changed one step. */
export function ruleEffectsAt(protocol: Protocol, branch: Branch, index: number): readonly RuleEffect[] {
  const moment = branch.moments[index];
  const before = branch.moments[index - 1]?.world;
  const action = moment?.action;
  if (!moment || !before || !action || before.off.length === 0) return [];
  if (action.kind === 'switch' || action.kind === 'again' || action.kind === 'given') return [];
  const { world, fired } = moment;
  const is = fingerprint(world);
  return before.off.flatMap((off): readonly RuleEffect[] => {
    const whole = { ...before, off: before.off.filter((rule) => rule !== off) };
    const weak = protocol.switches[off]?.rules ?? [];
    const node =
      fired[0]?.node ?? moment.message?.to ?? ('node' in action ? action.node : before.nodes[0]!.id);
    try {
      const { world: after, fired: instead, message } = perform(protocol, whole, action, world.now);
      if (fingerprint({ ...after, off: world.off }) === is) return [];
      const times = (list: readonly Fired[], rule: string): number =>
        list.filter((one) => one.rule === rule).length;
      const heard = [...fired, ...instead].filter(({ rule }) => weak.includes(rule));
      const changed = heard.filter(({ rule }) => times(fired, rule) !== times(instead, rule));
      const all = changed.length > 0 ? changed : heard;
      const rules =
        all.length > 0 ? all : weak.map((rule) => ({ node: instead[0]?.node ?? node, rule, notes: [] }));
      return [
        {
          index,
          off,
          rules: rules.filter(({ rule }, i) => rules.findIndex((one) => one.rule === rule) === i),
          instead: { before: whole, after, action, fired: instead, ...(message && { message }) },
        },
      ];
    } catch (error) {
      if (!(error instanceof ImpossibleAction)) throw error;
      return [{ index, off, rules: weak.map((rule) => ({ node, rule, notes: [] })), instead: undefined }];
    }
  });
}

/** The effects on all steps after moment `from`, in order. */
export function ruleEffectsOf(protocol: Protocol, branch: Branch, from: number): readonly RuleEffect[] {
  return branch.moments.slice(from + 1).flatMap(({ index }) => ruleEffectsAt(protocol, branch, index));
}
