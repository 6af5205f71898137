import type { RedirectTable } from './table.ts';

export const tangaroa: RedirectTable = {
  stops: {
    'tangaroa-broken/else/s1-says': 'tangaroa-broken/else/settle',
    'tangaroa-broken/knows/drop-all': 'tangaroa-broken/knows/s2-hears',
    'tangaroa-broken/term/fire-election': 'tangaroa-broken/term/settle',
    'tangaroa-can-raft/honest/settle': 'tangaroa-can-raft/honest/every-node',
    'tangaroa-can-raft/truths/beat-s1': 'tangaroa-can-raft/truths/settle',
    'tangaroa-deposing/rushing/settle': 'tangaroa-deposing/rushing/answer-remedy',
    'tangaroa-proofs/everybody/settle': 'tangaroa-proofs/everybody/s2-receives',
  },
  questions: {
    'tangaroa-broken/knows': null,
    'tangaroa-broken/term': null,
    'tangaroa-can-raft/honest': null,
    'tangaroa-deposing/drawer': null,
    'tangaroa-deposing/reelected': null,
    'tangaroa-deposing/useless': null,
  },
};
