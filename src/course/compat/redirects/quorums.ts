import type { RedirectTable } from './table.ts';

export const quorums: RedirectTable = {
  steps: {
    'quorums-reading/linearizability': 'quorums-reading/half',
    'quorums-whom/none': 'quorums-whom/partition',
  },
  stops: {
    'quorums-reading/back/drop-all': 'quorums-reading/back/c3-hears',
    'quorums-reading/half/c2-hears': 'quorums-reading/half/tell-c2',
    'quorums-reading/half/s2-s3': 'quorums-reading/half/tell-c2',
    'quorums-reading/increment/submit-x-2': 'quorums-reading/increment/needs-consensus',
    'quorums-reading/linearizability/answer-other-order': 'quorums-reading/half/problem',
    'quorums-reading/linearizability/settle': 'quorums-reading/half/problem',
    'quorums-two-phases/worst/settle': 'quorums-two-phases/worst/answer-unlock',
    'quorums-whom/everybody/answer-everybody': 'quorums-whom/everybody/s1-s2-2',
    'quorums-whom/none/crash-s3': 'quorums-whom/partition/partition-s1',
    'quorums-whom/none/restart-s1': 'quorums-whom/partition/wait',
    'quorums-whom/none/settle': 'quorums-whom/partition/wait',
    'quorums-your-own/votes/answer-votes': 'quorums-your-own/votes/answer-which-set',
  },
  questions: {
    'linearizability/afterwards': null,
    'quorums-reading/back': null,
    'quorums-reading/half': null,
    'quorums-reading/other-order': null,
    'quorums-reading/tie': null,
    'quorums-reading/version': null,
    'quorums-two-phases/may': null,
    'quorums-two-phases/worst': null,
    'quorums-whom/completes': null,
    'quorums-whom/everybody': null,
    'quorums-whom/side': null,
    'quorums-your-own/grid': null,
    'quorums-your-own/votes': null,
  },
};
