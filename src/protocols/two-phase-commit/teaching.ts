/** What explanations and the lab say about this protocol. */
import type { Teaching } from '../../engine/teaching.ts';

export const teaching: Teaching = {
  failureTimer: 'votes',
  commitRule: 'TP.5',
  isBlockedBy: ({ kind }, { vote }) => kind === 'coordinator' && vote === 'yes',
  blocks:
    'A participant that has voted yes may not decide alone, because the coordinator may already have decided either way.',
  rules: {
    'TP.1': [
      'two-phase-commit-blocks/trip',
      'A yes vote is a promise to commit if asked, so from now on the participant depends on the coordinator’s decision.',
    ],
    'TP.2 TP.2a TC.2n': [
      'two-phase-commit-blocks/all',
      'A commit needs every vote, so a single no settles the outcome.',
    ],
    'TC.3': [
      'two-phase-commit-blocks/all',
      'Every participant has promised that it can commit, even after a crash.',
    ],
    'TC.4': [
      'two-phase-commit-blocks/others',
      'A commit needs every vote, so until the coordinator has decided, it can safely abort instead of waiting longer.',
    ],
    'TC.8': [
      'two-phase-commit-blocks/gone',
      'The coordinator logs a commit before announcing it, so without that record nobody can have committed.',
    ],
    'TP.0 TP.4 TP.6a': [
      'two-phase-commit-blocks/others',
      'Nobody can commit without this participant’s yes, so until it has voted, it may abort alone.',
    ],
    'TP.3': ['two-phase-commit-blocks/all', 'There is only one decision, and every participant adopts it.'],
    'TP.5 TP.6n TP.7': [
      'two-phase-commit-blocks/gone',
      'The coordinator may already have decided either way, so any guess could contradict another node.',
    ],
    'TC.1 TC.1t': [
      'two-phase-commit-blocks/trip',
      'Any participant may be unable to commit, so the coordinator must ask all of them before it can decide to commit.',
    ],
    'TC.2': [
      'two-phase-commit-blocks/all',
      'A commit needs every vote, so the coordinator must know exactly who has voted yes.',
    ],
    'TC.5': [
      'two-phase-commit-blocks/recovery',
      'The coordinator keeps its decision until every participant has acknowledged it, because until then one may still ask for it.',
    ],
    'TC.6 TC.9': [
      'two-phase-commit-blocks/recovery',
      'Some participants may have acted on the decision while others missed it, so the decision is repeated and never reconsidered.',
    ],
    'TC.7 TP.6': [
      'two-phase-commit-blocks/around',
      'There is only one decision, so any node that knows it can pass it on.',
    ],
    'TP.6u': [
      'two-phase-commit-blocks/around',
      'A participant that has voted yes and heard no decision knows no more than the one that asks.',
    ],
  },
  lab: {
    scenarios: ['three'],
    prompts: [
      {
        text: 'Crash C while the votes are on their way. Can the participants decide without it? Then restart it.',
        steps: ['crash coordinator', 'restart'],
      },
      { text: 'Have P2 vote no. What do the others decide?', steps: ['command participant'] },
      { text: 'Crash a participant before it votes. How long does C wait?', steps: ['crash participant'] },
    ],
  },
};
