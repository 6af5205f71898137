/** The coordinator: it collects votes, decides once, and resends the decision until it is acknowledged. */
import { type Effect, note, send, set, start, stop } from '../../engine/effect.ts';
import type { SizeContext } from '../../engine/quorum.ts';
import type { Context } from '../../engine/rule.ts';
import type { NodeId, Options } from '../../engine/world.ts';
import { bareRulesFor } from '../kit/rule-text.ts';
import {
  type CommitBody,
  type CoordinatorState,
  decisionMessage,
  decisionOf,
  withName,
  type Outcome,
} from './state.ts';

type Self = Context<CoordinatorState, CommitBody>;
type Plan = readonly Effect<CoordinatorState, CommitBody>[];

const { onBoot, onCommand, onMessage, onTimer, whenever } = bareRulesFor<CoordinatorState, CommitBody>();

const GRAY = 'Gray 1978';
const BHG = 'Bernstein, Hadzilacos and Goodman 1987 §7.4';

const all = (c: Self): readonly NodeId[] => c.idsOf('participant');

/** Whether any timer runs at all. */
const hasTimers = (options: Options): boolean => options.timeouts === true;

/** Whether a decision is repeated until it is acknowledged. */
const repeats = ({ options }: Self): boolean =>
  hasTimers(options) && options.retry === true && options.acks === true;

/** Whether it has sent Prepare and not yet decided. */
const isCollectingVotes = ({ self }: Self): boolean => self.began && decisionOf(self) === null;

const sendDecision = (outcome: Outcome, to: readonly NodeId[]): Plan =>
  to.map((id) => send(id, decisionMessage(outcome)));

const scheduleResend = (c: Self): Plan => (repeats(c) ? [start('repeat')] : []);

/** Logs the decision before sending it, so that recovery cannot contradict what a participant received. */
const decide = (c: Self, outcome: Outcome, to: readonly NodeId[] = all(c)): Plan => [
  set<CoordinatorState>(c.isEnabled('TSW-WRITE-FIRST') ? { decision: outcome } : { unwritten: outcome }),
  stop('votes'),
  ...sendDecision(outcome, to),
  ...scheduleResend(c),
];

const ask = (c: Self): Plan => [
  set<CoordinatorState>({ began: true }),
  stop('start'),
  ...all(c).map((to) => send(to, { type: 'Prepare' } as const)),
  ...(hasTimers(c.options) ? [start('votes')] : []),
];

/** The yes votes that a commit needs: all, unless a rule is off. */
export function votesNeeded(c: SizeContext): number {
  if (!c.isEnabled('TSW-ALL')) return 1;
  const { length } = c.idsOf('participant');
  return c.isEnabled('TSW-MAJORITY') ? length : Math.floor(length / 2) + 1;
}

function hasEnoughVotes(c: Self): boolean {
  return c.self.yes.length >= votesNeeded(c);
}

/** The participants whose acknowledgment is outstanding. */
const unacknowledged = (c: Self): readonly NodeId[] => all(c).filter((id) => !c.self.acked.includes(id));

export const isBegin = (command: string): boolean => /^begin$/i.test(command.trim());

export const coordinatorRules = {
  'TC.0': onBoot({
    cite: GRAY,
    when: ({ self }) => !self.began && decisionOf(self) === null,
    then: ({ options }) => (hasTimers(options) ? [start('start')] : []),
  }),

  // The start is on disk before Prepare leaves, so that recovery knows that participants may be waiting
  // (TC.8).
  'TC.1': onCommand({
    cite: `${GRAY}; ${BHG} step 1`,
    when: ({ self, command }) => isBegin(command) && !self.began,
    then: ask,
  }),

  'TC.1t': onTimer('start', {
    cite: `${GRAY}; ${BHG} step 1`,
    then: ask,
  }),

  'TC.1n': onCommand({
    cite: GRAY,
    then: ({ command }) => [note('refused', { because: isBegin(command) ? 'begun' : 'unknown' })],
  }),

  'TC.2': onMessage('Yes', {
    cite: `${BHG} step 3`,
    when: isCollectingVotes,
    then: (c) => [set<CoordinatorState>({ yes: withName(c.self.yes, c.from, all(c)) })],
  }),

  // Commit needs every vote, so one no settles the outcome.
  'TC.2n': onMessage('No', {
    cite: `${BHG} step 3`,
    when: isCollectingVotes,
    then: (c) => [
      ...decide(
        c,
        'abort',
        all(c).filter((id) => id !== c.from),
      ),
      // A participant that voted no has already aborted, so it gets no Abort and owes no acknowledgment.
      ...(c.options.acks === true ? [set<CoordinatorState>({ acked: [c.from] })] : []),
    ],
  }),

  'TC.2q': onMessage(['Yes', 'No'], {
    cite: BHG,
    then: () => [note('late')],
  }),

  // This write is the commit point. Every participant has promised that it can commit, and none may abort by
  // itself any more. The decision is on disk before anyone hears it, so recovery cannot contradict it.
  'TC.3': whenever({
    cite: `${GRAY}; ${BHG} step 3`,
    when: (c) => isCollectingVotes(c) && hasEnoughVotes(c),
    then: (c) => decide(c, c.isEnabled('TSW-TIMID') ? 'commit' : 'abort'),
  }),

  // Only the coordinator can decide to commit, and it has not. Abort is safe whatever the missing votes are.
  'TC.4': onTimer('votes', {
    cite: `${BHG}: timeout actions`,
    then: (c) => decide(c, 'abort'),
  }),

  // The coordinator may forget the transaction only when no participant can still be in doubt and ask.
  'TC.5': onMessage('Ack', {
    cite: GRAY,
    then: (c) => {
      const { self, from } = c;
      const acked = withName(self.acked, from, all(c));
      const isFinished = acked.length === all(c).length;
      return [
        set<CoordinatorState>({
          acked,
          isFinished,
          // With TSW-WRITE-FIRST off, the decision is logged only now.
          ...(self.unwritten !== null && { decision: self.unwritten, unwritten: null }),
        }),
        ...(isFinished ? [stop('repeat')] : []),
      ];
    },
  }),

  'TC.6': onTimer('repeat', {
    cite: GRAY,
    then: (c) => [...sendDecision(decisionOf(c.self)!, unacknowledged(c)), ...scheduleResend(c)],
  }),

  'TC.7': onMessage('Ask', {
    cite: `${BHG}: termination protocol`,
    when: ({ self }) => decisionOf(self) !== null,
    then: ({ self, from }) => [send(from, decisionMessage(decisionOf(self)!))],
  }),

  'TC.7q': onMessage('Ask', {
    cite: `${BHG}: termination protocol`,
    then: () => [note('undecided')],
  }),

  // Decisions are logged before they are sent (TC.3), so without one in the log, nobody has committed.
  'TC.8': onBoot({
    cite: `${BHG}: recovery of the coordinator`,
    when: isCollectingVotes,
    then: (c) => decide(c, c.isEnabled('TSW-PRESUME') ? 'abort' : 'commit'),
  }),

  // Some participants may have applied the decision already, so it is repeated and never reconsidered.
  'TC.9': onBoot({
    cite: `${BHG}: recovery of the coordinator`,
    when: ({ self }) => self.decision !== null && !self.isFinished,
    then: (c) => [...sendDecision(c.self.decision!, all(c)), ...scheduleResend(c)],
  }),
};
