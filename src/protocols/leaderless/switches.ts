/** Switches that disable parts of Byzantine Paxos. */
import type { RuleSwitch } from '../../engine/protocol.ts';

/** The switches of both variants. The argument is the id of the rule that accepts the leader's value. */
export const switchesOfBallots = (heard: string): Readonly<Record<string, RuleSwitch>> => ({
  'LSW-QUORUM': {
    says: 'A quorum is f + 1 servers instead of n − f.',
    rules: ['LP.7', 'LP.8'],
    breaks: ['AGREE'],
  },
  'LSW-PROOF': {
    says: 'A reported vote counts without 2av evidence from f + 1 servers.',
    rules: [heard],
    breaks: ['AGREE'],
  },
  'LSW-SAFE': {
    says: 'Servers accept a 1c without checking that its value is safe.',
    rules: [heard],
    breaks: ['AGREE'],
  },
  'LSW-BACK': {
    says: 'Servers vote on the 1c, skipping the 2av phase.',
    rules: [heard],
    breaks: [],
    stalls:
      'A later ballot shows a value to be safe by the 2av messages that servers have sent for it. Once servers have voted without them, no value may be provably safe again.',
  },
});

export const switches: Readonly<Record<string, RuleSwitch>> = {
  ...switchesOfBallots('LP.6'),
  'LSW-ROUNDS': {
    says: 'Servers do not relay proposals.',
    rules: ['LP.5'],
    breaks: [],
    stalls:
      'A Byzantine server can send different proposals to different servers. Without relaying, they can disagree on the 1c in every ballot, so no value gets a quorum.',
  },
  'LSW-TURN': {
    says: 'Each server prefers its own proposal.',
    rules: ['LP.6'],
    breaks: [],
    stalls:
      'If each server echoes its own proposal, no value gets a quorum of echoes, and the same happens in every ballot.',
  },
};
