/** Elections, with lazy voters and signed votes. */
import { forget, note, send, sendSigned, start, stop } from '../../engine/effect.ts';
import { Certificate } from '../../engine/statements.ts';
import type { NodeId } from '../../engine/world.ts';
import { candidateDefect, quorum } from './checks.ts';
import { CZ, onMessage, onTimer, type Plan, replicate, update, whenEnough } from './shared-steps.ts';
import type { ServerState, TangaroaBody } from './state.ts';

const voteFor = (term: number, candidate: NodeId): Plan => [
  update({ term, role: 'follower', leader: null, lazyVote: null, ignored: null }),
  forget<TangaroaBody>((said) => said.type === 'Vote' && said.term < term),
  sendSigned([candidate], { type: 'Vote', term, candidate }),
  stop('heartbeat'),
  start('election'),
  note('voted', { about: candidate, at: term }),
];

export const electionRules = {
  // Lazy voting: the vote waits in `lazyVote` for this server's own timeout, so a Byzantine server cannot force
  // elections.
  'RV.1': onMessage('RequestVote', {
    cite: CZ,
    when: ({ self, message }) => candidateDefect(self, message) === undefined,
    then: (c) => {
      const { type: _, ...lazyVote } = c.message;
      return c.isEnabled('TSW-LAZY') ? [update({ lazyVote })] : voteFor(lazyVote.term, lazyVote.candidate);
    },
  }),

  'RV.2': onMessage('RequestVote', {
    cite: CZ,
    then: ({ self, message }) => [
      note('refused', { because: candidateDefect(self, message)! }),
      update({ heard: Math.max(self.heard, message.term) }),
    ],
  }),

  // Sends the lazy vote.
  'RV.3': onTimer('election', {
    cite: CZ,
    when: ({ self }) => self.lazyVote !== null && self.lazyVote.term > self.term,
    then: (c) => voteFor(c.self.lazyVote!.term, c.self.lazyVote!.candidate),
  }),

  'RV.4': onTimer('election', {
    cite: 'Raft §5.2',
    then: (c) => {
      const { log } = c.self;
      // Skip the terms of rejected candidates, or the server with the best log could trail them forever.
      const term = Math.max(c.self.term, c.self.heard) + 1;
      return [
        ...voteFor(term, c.id),
        update({ role: 'candidate' }),
        ...c.peers.map((to) =>
          send(to, {
            type: 'RequestVote',
            term,
            candidate: c.id,
            lastTerm: log.at(log.length)?.term ?? 0,
            lastIndex: log.length,
          } as const),
        ),
        // Voting is lazy: the others reply only when their own timers expire.
        start('election', 2),
      ];
    },
  }),

  'RV.5': whenEnough('Vote', {
    cite: CZ,
    needed: quorum,
    when: (c) =>
      c.self.role === 'candidate' && c.message.term === c.self.term && c.message.candidate === c.id,
    then: (c) => {
      const leading: ServerState = {
        ...c.self,
        role: 'leader',
        leader: c.id,
        election: new Certificate(c.proof),
        matchIndex: {},
        mismatched: [],
      };
      return [
        update(leading),
        stop('election'),
        ...replicate(c, leading),
        note('leads', { at: c.self.term }),
      ];
    },
  }),
};
