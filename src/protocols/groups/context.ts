/** The rule constructors and list helpers that the rules of a member share. */
import { type Effect, set } from '../../engine/effect.ts';
import type { Context } from '../../engine/rule.ts';
import { bareRulesFor } from '../kit/rule-text.ts';
import type { GroupBody, MemberState } from './state.ts';

export type Self<M extends GroupBody = GroupBody> = Context<MemberState, GroupBody, M>;
export type Plan = readonly Effect<MemberState, GroupBody>[];
export const { onBoot, onCommand, onMessage, onTimer, whenever, whenEnough } = bareRulesFor<
  MemberState,
  GroupBody
>();
export const update = set<MemberState>;

export const BIRMAN = 'Birman and Joseph 1987';
export const HORUS = 'van Renesse, Birman and Maffeis 1996';
/** The source of a rule that the papers leave to other layers. */
export const ADDED = 'Added in this model';

export const without = <T>(list: readonly T[], some: readonly T[]): readonly T[] =>
  list.filter((one) => !some.includes(one));
export const withAll = <T>(list: readonly T[], some: readonly T[]): readonly T[] => [
  ...list,
  ...without(some, list),
];
