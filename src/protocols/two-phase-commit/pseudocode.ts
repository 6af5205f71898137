/** Two-phase commit with timeouts and recovery, without the cooperative termination protocol. */
import { atLeast, type Procedure, pseudocodeFor } from '../../engine/pseudocode.ts';
import { type CommitBody, type CoordinatorState, decisionOf, type ParticipantState } from './state.ts';

const ofCoordinator = pseudocodeFor<CoordinatorState, CommitBody>();
const ofParticipant = pseudocodeFor<ParticipantState, CommitBody>();

const COORDINATOR = 'Coordinator';
const PARTICIPANT = 'Participant';

export const pseudocode: readonly Procedure[] = [
  ofCoordinator({
    role: COORDINATOR,
    header: 'to commit a transaction:',
    lines: [{ text: 'send Prepare to all participants', rule: ['TC.1', 'TC.1t'] }],
  }),
  ofCoordinator({
    role: COORDINATOR,
    header: 'on a vote:',
    on: ['Yes', 'No'],
    lines: [
      {
        text: 'if it is No: log abort; send Abort',
        rule: 'TC.2n',
        returns: true,
        condition: ({ message: { from, body } }) => ({
          holds: body.type === 'No',
          values: `${from}: ${body.type}`,
        }),
      },
      { text: 'count it', rule: 'TC.2' },
      {
        text: 'if all have voted Yes:',
        rule: 'TC.3',
        switch: ['TSW-ALL', 'TSW-MAJORITY'],
        condition: ({ after, world }) =>
          atLeast(after.yes.length, world.setup.cluster.byKind.get('participant')!.length),
      },
      { text: '  log commit', switch: ['TSW-DECISION-DISK', 'TSW-WRITE-FIRST', 'TSW-TIMID'] },
      { text: '  send Commit to all', switch: 'TSW-TIMID' },
    ],
  }),
  ofCoordinator({
    role: COORDINATOR,
    header: 'on a timeout, with votes missing:',
    lines: [{ text: 'log abort; send Abort', rule: 'TC.4' }],
  }),
  ofCoordinator({
    role: COORDINATOR,
    header: 'on restart:',
    lines: [
      {
        text: 'if a decision is logged: send it again',
        rule: 'TC.9',
        condition: ({ before }) => ({
          holds: decisionOf(before) !== null,
          values: decisionOf(before) ?? 'none',
        }),
      },
      { text: 'else: log abort; send Abort', rule: 'TC.8', switch: 'TSW-PRESUME' },
    ],
  }),
  ofParticipant({
    role: PARTICIPANT,
    header: 'on Prepare:',
    on: 'Prepare',
    lines: [
      {
        text: 'if it cannot commit: abort; reply No',
        rule: ['TP.2', 'TP.2a'],
        returns: true,
        condition: ({ before }) => ({
          holds: before.willVote === 'no' || before.decision === 'abort',
          values: '',
        }),
      },
      { text: 'log the vote', rule: 'TP.1', switch: 'TSW-VOTE-DISK' },
      { text: 'reply Yes' },
    ],
  }),
  ofParticipant({
    role: PARTICIPANT,
    header: 'on Commit or Abort:',
    on: ['Commit', 'Abort'],
    lines: [
      { text: 'log the decision, and apply it', rule: 'TP.3', values: ({ after }) => `${after.decision}` },
    ],
  }),
  ofParticipant({
    role: PARTICIPANT,
    header: 'on a timeout, or a restart after voting:',
    lines: [
      {
        text: 'if it has not voted: abort',
        rule: 'TP.4',
        condition: ({ before }) => ({
          holds: before.vote === null,
          values: before.vote === null ? '' : `voted ${before.vote}`,
        }),
      },
      {
        text: 'else: ask for the decision, and wait',
        rule: ['TP.5', 'TP.7'],
        switch: ['TSW-WAIT', 'TSW-HOPE'],
      },
    ],
  }),
];
