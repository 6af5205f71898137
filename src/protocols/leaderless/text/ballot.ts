/** The text of the rules in `../ballot.ts`. */
import { listInWords } from '../../../engine/words.ts';
import { andSends, noted, senders } from '../../kit/byzantine-narration.ts';
import type { RuleText } from '../../kit/rule-text.ts';
import type { openingRules, votingRules } from '../ballot.ts';

export const openingText: RuleText<typeof openingRules> = {
  'LP.0': {
    says: 'Each server has its own input. When it starts undecided, it sends a report (1b) of its earlier votes to all servers.',
    narrate: (t) =>
      noted(t, 'began')
        ? `${t.id} starts in ballot ${noted(t, 'began')!.at} with input ${t.after.input}.`
        : `${t.id} has already decided and starts no ballot.`,
  },
  'LP.1': {
    says: 'A server collects reports (1b) for its ballot. They show which value may have been chosen.',
    narrate: (t) => `${t.id} records the report of ${senders(t)}.`,
  },
  'LP.2': {
    says: 'If f + 1 servers report later ballots, one of them is correct. A server joins the lowest of those ballots.',
    narrate: (t) => `${t.id} follows ${senders(t)} to ballot ${noted(t, 'began')!.at}.`,
  },
  'LP.2w': {
    says: 'If a quorum has reached its ballot but some report a later one, a server waits one more timeout for the missing reports.',
    narrate: (t) =>
      `${t.id} has a report for a later ballot, and gives ballot ${noted(t, 'waiting')!.at} one more timeout.`,
  },
  'LP.2t': {
    says: 'If the reports are still missing after that timeout, the server moves to the next ballot.',
    narrate: (t) => `${t.id} stops waiting for reports and starts ballot ${noted(t, 'began')!.at}.`,
  },
  'LP.3w': {
    says: 'Until its ballot has enough reports, a server resends its own report after each timeout.',
    narrate: (t) =>
      `${t.id} is still waiting for reports in ballot ${noted(t, 'waiting')!.at}${andSends(t, 'resends its own')}.`,
  },
};

export const votingText: RuleText<typeof votingRules> = {
  'LP.7': {
    says: 'A server votes (2b) for a value that n − f servers have echoed (2av) in its ballot.',
    narrate: (t) => `${t.id} votes for ${t.fired.proof[0]!.body.value}: ${senders(t)} have echoed it.`,
  },
  'LP.8': {
    says: 'A value is chosen once n − f servers have voted for it in the same ballot.',
    narrate: (t) => `${t.id} decides ${t.fired.proof[0]!.body.value}: ${senders(t)} have voted for it.`,
  },
  'LP.9': {
    says: 'If a ballot ends without a decision, a server starts the next one. The timeout doubles, up to eight times its first value.',
    narrate: (t) => {
      const doubled = noted(t, 'doubled') ? ' with twice the timeout' : '';
      return `${t.id} times out and starts ballot ${noted(t, 'began')!.at}${doubled}.`;
    },
  },
  'LP.10': {
    says: 'A server that has decided sends the votes to any server that is still trying.',
    narrate: (t) => {
      if (senders(t) === t.id) return '';
      const replies = andSends(t, `replies with the votes for ${noted(t, 'shown')!.because}`);
      return `${t.id} has an unanswered report from ${senders(t)}${replies}.`;
    },
  },
  'LP.11': {
    says: 'A server accepts a decision from any sender if it comes with matching signed votes from n − f different servers.',
    narrate: (t) => {
      const { says, by } = t.fired.proof[0]!.body.votes;
      return `${t.id} decides ${says.value}: ${senders(t)} shows the votes of ${listInWords(by)}.`;
    },
  },
  'LP.12': {
    says: 'A server rejects a decision that comes with too few different voters.',
    narrate: (t) =>
      `${t.id} rejects the decision from ${senders(t)}: too few different servers signed the votes.`,
  },
};
