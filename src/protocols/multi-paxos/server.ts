/** The Multi-Paxos server, which combines proposer, acceptor, learner and state machine. */
import type { Kind } from '../../engine/rule.ts';
import { BLANK } from '../kit/machine.ts';
import { withText } from '../kit/rule-text.ts';
import { Slots } from '../kit/slots.ts';
import { acceptRules, promiseRules, voteRules } from './acceptor.ts';
import { executeRules, requestRules } from './client-requests.ts';
import { givenServer } from './given.ts';
import { learnRules } from './learner.ts';
import { electionRules, phase1Rules, phase2Rules } from './proposer.ts';
import type { Cell, PaxosBody, ServerState } from './state.ts';
import { acceptText, promiseText, voteText } from './text/acceptor.ts';
import { executeText, requestText } from './text/client-requests.ts';
import { learnText } from './text/learner.ts';
import { electionText, phase1Text, phase2Text } from './text/proposer.ts';

const DISK = ['np', 'log', 'chosen', 'chosenAfterGap'] as const;

/** The rules are listed in the order in which they are tried. */
export const server: Kind<ServerState, PaxosBody> = {
  letter: 'S',
  initial: () => ({
    np: 0,
    log: Slots.of<Cell>(),
    chosen: 0,
    chosenAfterGap: [],
    role: 'follower',
    ballot: 0,
    leader: null,
    heard: 0,
    patience: 1,
    promises: [],
    leading: null,
    tallies: [],
    executed: 0,
    machine: BLANK.machine,
    sessions: BLANK.sessions,
  }),
  durable: (isEnabled) => (isEnabled('PSW-DISK') ? DISK : []),
  timers: (options) => ({
    election: { min: options.electionMin as number, max: options.electionMax as number },
    heartbeat: options.heartbeat as number,
    resend: options.resend as number,
  }),
  rules: {
    ...withText(electionRules, electionText),
    ...withText(phase1Rules, phase1Text),
    ...withText(promiseRules, promiseText),
    ...withText(phase2Rules, phase2Text),
    ...withText(acceptRules, acceptText),
    ...withText(learnRules, learnText),
    ...withText(voteRules, voteText),
    ...withText(executeRules, executeText),
    ...withText(requestRules, requestText),
  },
  given: givenServer,
};
