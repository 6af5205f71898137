/** The text of the rules in `../election.ts`. */
import { noted, senders } from '../../kit/byzantine-narration.ts';
import type { RuleText } from '../../kit/rule-text.ts';
import type { CandidateDefect } from '../checks.ts';
import type { electionRules } from '../election.ts';

export const electionText: RuleText<typeof electionRules> = {
  'RV.1': {
    says: 'Lazy voting: a server records its vote but does not send it until its own election timer expires.',
    narrate: (t) => {
      const { from } = t.message;
      if (noted(t, 'voted')) return `${t.id} votes for ${from} at once.`;
      const never =
        t.after.role === 'leader' ? ', but as leader has no election timer that would send it' : '';
      return `${t.id} records a lazy vote for ${from}${never}.`;
    },
  },
  'RV.2': {
    says: 'A server refuses a candidate whose term is not new, whose log is behind its own, or that a client has complained about.',
    narrate: (t) => {
      const { term, lazyVote } = t.before;
      const reason = {
        term: `it is already in term ${term}`,
        voted: `it already holds a lazy vote for ${lazyVote?.candidate} in term ${lazyVote?.term}`,
        complaint: `a client has complained about ${t.message.body.candidate}`,
        log: 'its own log is more up to date',
      }[noted(t, 'refused')!.because as CandidateDefect];
      return `${t.id} refuses the RequestVote from ${t.message.from}: ${reason}.`;
    },
  },
  'RV.3': {
    says: 'When its election timer expires, a server that holds a lazy vote sends it.',
    narrate: (t) => `${t.id} times out and votes for ${noted(t, 'voted')!.about}.`,
  },
  'RV.4': {
    says: 'When its election timer expires, a server that holds no lazy vote becomes a candidate.',
    narrate: (t) => `${t.id} times out and becomes a candidate in term ${noted(t, 'voted')!.at}.`,
  },
  'RV.5': {
    says: 'With signed votes from n − f servers, a candidate becomes leader and keeps the votes as proof.',
    narrate: (t) =>
      `${t.id} becomes leader of term ${noted(t, 'leads')!.at} with the votes of ${senders(t)}.`,
  },
};
