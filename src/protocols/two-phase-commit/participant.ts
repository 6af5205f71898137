/** The participant: it votes once, and after voting yes must wait for the decision. */
import { type Effect, note, send, set, start, stop } from '../../engine/effect.ts';
import type { Context } from '../../engine/rule.ts';
import type { NodeId, Options } from '../../engine/world.ts';
import { bareRulesFor } from '../kit/rule-text.ts';
import {
  type CommitBody,
  decisionMessage,
  isInDoubt,
  withName,
  type Outcome,
  outcomeIn,
  type ParticipantState,
} from './state.ts';

type Self = Context<ParticipantState, CommitBody>;
type Plan = readonly Effect<ParticipantState, CommitBody>[];

const { onBoot, onCommand, onMessage, onTimer } = bareRulesFor<ParticipantState, CommitBody>();

const GRAY = 'Gray 1978';
const BHG = 'Bernstein, Hadzilacos and Goodman 1987 §7.4';
const TERMINATION = `${BHG}: cooperative termination`;

const coordinatorOf = (c: Self): NodeId => c.idsOf('coordinator')[0]!;

const hasTimers = (options: Options): boolean => options.timeouts === true;

const wait = ({ options }: Self): Plan => (hasTimers(options) ? [start('patience')] : []);

/** Before voting it may abort unilaterally, because the coordinator cannot commit without its yes. */
const mayAbortAlone = ({ vote, decision }: ParticipantState): boolean => vote === null && decision === null;

/** Records the decision and stops the timer. */
const end = (decision: Outcome): Plan => [
  set<ParticipantState>({ decision, isAskingPeers: false, peersInDoubt: [] }),
  stop('patience'),
];

/** The nodes that it queries when in doubt. */
const asked = (c: Self): readonly NodeId[] => [
  coordinatorOf(c),
  ...(c.options.termination === 'everybody' ? c.peers : []),
];

/** Runs the termination protocol. */
const inquire = (c: Self): Plan => [
  set<ParticipantState>({ isAskingPeers: true }),
  ...asked(c).map((to) => send(to, { type: 'Ask' } as const)),
];

/** Only the coordinator waits for acknowledgments. */
const acknowledge = (c: Self): Plan =>
  c.options.acks === true && c.from === coordinatorOf(c) ? [send(c.from, { type: 'Ack' } as const)] : [];

export const isNo = (command: string): boolean => /^vote no$/i.test(command.trim());

export const participantRules = {
  // On a restart without a logged vote, no Yes can have left (TP.1), so the coordinator cannot have
  // committed.
  'TP.0': onBoot({
    cite: `${GRAY}; ${BHG}: recovery of a participant`,
    when: ({ self }) => mayAbortAlone(self),
    then: (c) => (c.self.began ? end('abort') : [set<ParticipantState>({ began: true }), ...wait(c)]),
  }),

  // A yes gives up the right to abort alone: from now on the coordinator may commit at any moment. The vote
  // is on disk before it is sent, so a crash does not undo the promise.
  'TP.1': onMessage('Prepare', {
    cite: `${GRAY}; ${BHG} step 2`,
    when: ({ self }) => mayAbortAlone(self) && self.willVote === 'yes',
    then: (c) => [set<ParticipantState>({ vote: 'yes' }), send(c.from, { type: 'Yes' } as const), ...wait(c)],
  }),

  // The coordinator cannot commit without this vote, so the outcome is already known.
  'TP.2': onMessage('Prepare', {
    cite: `${BHG} step 2`,
    when: ({ self }) => mayAbortAlone(self),
    then: (c) => [
      set<ParticipantState>({ vote: 'no' }),
      ...end('abort'),
      send(c.from, { type: 'No' } as const),
    ],
  }),

  'TP.2a': onMessage('Prepare', {
    cite: `${BHG}: timeout actions`,
    when: ({ self }) => self.decision === 'abort',
    then: ({ from }) => [send(from, { type: 'No' } as const)],
  }),

  'TP.2q': onMessage('Prepare', {
    cite: BHG,
    then: () => [note('voted')],
  }),

  'TP.2c': onCommand({
    cite: `${BHG}: voting`,
    when: ({ self, command }) => isNo(command) && mayAbortAlone(self),
    then: () => [set<ParticipantState>({ willVote: 'no' })],
  }),

  'TP.2n': onCommand({
    cite: `${BHG}: votes are final`,
    then: ({ command }) => [note('refused', { because: isNo(command) ? 'final' : 'unknown' })],
  }),

  // Every Commit or Abort repeats the one outcome, so it does not matter whether a peer or the coordinator
  // sent it.
  'TP.3': onMessage(['Commit', 'Abort'], {
    cite: `${GRAY}; ${BHG} step 4`,
    when: ({ self }) => self.decision === null,
    then: (c) => [...end(outcomeIn(c.message)), ...acknowledge(c)],
  }),

  'TP.3q': onMessage(['Commit', 'Abort'], {
    cite: `${GRAY}; ${BHG}: decisions are not reversed`,
    then: (c) => (c.self.decision === outcomeIn(c.message) ? acknowledge(c) : [note('conflict')]),
  }),

  // Safe because the participant will answer a late Prepare with No (TP.2a).
  'TP.4': onTimer('patience', {
    cite: `${BHG}: timeout actions`,
    when: ({ self }) => mayAbortAlone(self),
    then: () => end('abort'),
  }),

  // The participant has voted yes. The coordinator may have committed, or may have aborted because of another
  // vote, and the two cases look the same from here. Either guess could violate agreement, so it blocks.
  'TP.5': onTimer('patience', {
    cite: TERMINATION,
    then: (c) => {
      if (!c.isEnabled('TSW-WAIT')) return end('abort');
      if (!c.isEnabled('TSW-HOPE')) return end('commit');
      return [...inquire(c), ...(c.options.retry === true ? wait(c) : [])];
    },
  }),

  'TP.6': onMessage('Ask', {
    cite: TERMINATION,
    when: ({ self }) => self.decision !== null,
    then: ({ self, from }) => [send(from, decisionMessage(self.decision!))],
  }),

  // Aborting first makes the answer true: this participant can no longer vote yes, so nobody can commit.
  'TP.6a': onMessage('Ask', {
    cite: TERMINATION,
    when: ({ self }) => mayAbortAlone(self),
    then: (c) => [...(c.isEnabled('TSW-MEAN') ? end('abort') : []), send(c.from, decisionMessage('abort'))],
  }),

  'TP.6u': onMessage('Ask', {
    cite: TERMINATION,
    then: ({ from }) => [send(from, { type: 'Unsure' } as const)],
  }),

  // Even if all peers are in doubt, the coordinator may have logged either outcome.
  'TP.6n': onMessage('Unsure', {
    cite: TERMINATION,
    then: (c) =>
      isInDoubt(c.self)
        ? [
            set<ParticipantState>({
              peersInDoubt: withName(c.self.peersInDoubt, c.from, c.idsOf('participant')),
            }),
          ]
        : [note('late')],
  }),

  // The logged vote still binds it, so it is in the same position as in TP.5.
  'TP.7': onBoot({
    cite: `${BHG}: recovery of a participant`,
    when: ({ self }) => isInDoubt(self),
    then: (c) => [...inquire(c), ...wait(c)],
  }),
};
