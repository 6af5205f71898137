/** What explanations and the lab say about this protocol. */
import type { Teaching } from '../../engine/teaching.ts';

export const teaching: Teaching = {
  commitRule: 'TP.5',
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
      'A commit needs every vote, and aborting is safe as long as nobody has been told to commit.',
    ],
    'TC.8': [
      'two-phase-commit-blocks/gone',
      'The coordinator logs a commit before announcing it, so without that record nobody can have committed.',
    ],
    'TP.0 TP.4 TP.6a': [
      'two-phase-commit-blocks/others',
      'It has not voted yes, so nobody can have committed, and it may abort alone.',
    ],
    'TP.3': ['two-phase-commit-blocks/all', 'There is only one decision, and every participant adopts it.'],
    'TP.5 TP.6n TP.7': [
      'two-phase-commit-blocks/impatient',
      'The coordinator may already have decided either way, so any guess could contradict another node.',
    ],
  },
  lab: {
    scenarios: ['three'],
    prompts: [
      'Crash C while the votes are on their way. Can the participants decide without it?',
      'Have P2 vote no. What do the others decide?',
      'Crash a participant before it votes. How long does C wait?',
    ],
  },
};
