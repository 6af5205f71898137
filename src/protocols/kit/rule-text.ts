/**
 * Keeps wording out of the rules. A rule file such as `raft/election.ts` holds guards, effects and citations,
 * `raft/text/election.ts` holds each rule's `says` and `narrate`, and the node kind joins them with `withText`.
 */
import { type QuorumCondition, type Rule, rulesFor, type Spec } from '../../engine/rule.ts';
import type { Body } from '../../engine/world.ts';

type Bare<T> = Omit<T, 'says' | 'narrate'>;

/** A rule that has no text yet. */
export interface BareRule<S, B extends Body, Narrate> extends Bare<Rule<S, B>> {
  /** Never set. It tells the compiler what this rule's narration may read. */
  readonly narration?: Narrate;
}

type Built<S, B extends Body, M extends B = B> = BareRule<S, B, Spec<S, B, M>['narrate']>;
type Of<B extends Body, T> = Extract<B, { readonly type: T }>;

interface BareBuilders<S, B extends Body> {
  readonly onMessage: <T extends B['type']>(
    types: T | readonly T[],
    spec: Bare<Spec<S, B, Of<B, T>>>,
  ) => Built<S, B, Of<B, T>>;
  readonly onTimer: (timer: string, spec: Bare<Spec<S, B, B>>) => Built<S, B>;
  readonly onCommand: (spec: Bare<Spec<S, B, B>>) => Built<S, B>;
  readonly onBoot: (spec: Bare<Spec<S, B, B>>) => Built<S, B>;
  readonly whenever: (spec: Bare<Spec<S, B, B>>) => Built<S, B>;
  readonly whenEnough: <T extends B['type']>(
    type: T,
    spec: Bare<Spec<S, B, Of<B, T>>> & Bare<QuorumCondition<S, B, Of<B, T>>>,
  ) => BareRule<S, B, QuorumCondition<S, B, Of<B, T>>['narrate']>;
}

/** The builders of `rulesFor`, for rules whose text is in a text module. */
export const bareRulesFor = rulesFor as unknown as <S, B extends Body>() => BareBuilders<S, B>;

type BareRules = Readonly<Record<string, { readonly cite: string; readonly narration?: unknown }>>;

/** The text of every rule in a table, by rule id. */
export type RuleText<Rules extends BareRules> = {
  readonly [Id in keyof Rules]: Pick<Rule, 'says'> & {
    readonly narrate?: NonNullable<Rules[Id]['narration']>;
  };
};

type WithText<Rules> = {
  readonly [Id in keyof Rules]: Rules[Id] extends BareRule<infer S, infer B, unknown> ? Rule<S, B> : never;
};

/** Gives each rule its text. The rules keep their order, which is the order in which they are tried. */
export const withText = <Rules extends BareRules>(
  rules: Rules,
  text: NoInfer<RuleText<Rules>>,
): WithText<Rules> =>
  Object.fromEntries(
    Object.entries(rules).map(([id, rule]) => [id, { ...rule, ...text[id] }]),
  ) as WithText<Rules>;
