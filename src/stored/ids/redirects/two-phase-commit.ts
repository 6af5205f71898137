import type { RedirectTable } from './table.ts';

export const twoPhaseCommit: RedirectTable = {
  steps: {
    'two-phase-commit-blocks/ends': 'two-phase-commit-blocks/around',
    'two-phase-commit-blocks/no': 'two-phase-commit-blocks/others',
    'two-phase-commit-blocks/impatient': 'two-phase-commit-blocks/gone',
  },
  stops: {
    'two-phase-commit-blocks/around/crash-c': 'two-phase-commit-blocks/around/p2-p3',
    'two-phase-commit-blocks/consensus/settle': 'two-phase-commit-blocks/consensus/restart-c',
    'two-phase-commit-blocks/ends/crash-c': 'two-phase-commit-blocks/around/p2-p3',
    'two-phase-commit-blocks/ends/crash-p1': 'two-phase-commit-blocks/around/p2-p3',
    'two-phase-commit-blocks/no/begin': 'two-phase-commit-blocks/others/no-vote',
    'two-phase-commit-blocks/no/deliver-prepare': 'two-phase-commit-blocks/others/no-vote',
    'two-phase-commit-blocks/no/p2-votes': 'two-phase-commit-blocks/others/no-vote',
    'two-phase-commit-blocks/others/settle': 'two-phase-commit-blocks/others/in-doubt',
    'two-phase-commit-blocks/gone/collect-votes': 'two-phase-commit-blocks/gone/attack',
    'two-phase-commit-blocks/consensus/spanner': 'two-phase-commit-blocks/shards/spanner',
    'two-phase-commit-blocks/consensus/ask-shard-down': 'two-phase-commit-blocks/shards/ask-shard-down',
    'two-phase-commit-blocks/consensus/answer-shard-down': 'two-phase-commit-blocks/shards/answer-shard-down',
    'two-phase-commit-blocks/gone/locks': 'two-phase-commit-blocks/gone/p1-loses',
    'two-phase-commit-blocks/impatient/crash-c': 'two-phase-commit-blocks/gone/timeouts',
    'two-phase-commit-blocks/impatient/p1-loses': 'two-phase-commit-blocks/gone/timeouts',
    'two-phase-commit-blocks/impatient/same-silence': 'two-phase-commit-blocks/gone/p1-loses',
  },
  questions: {
    'two-phase-commit-blocks/ends': null,
    'two-phase-commit-blocks/impatient': null,
    'two-phase-commit-blocks/no': null,
    'two-phase-commit-blocks/peers': null,
    'two-phase-commit-blocks/trip': null,
  },
};
