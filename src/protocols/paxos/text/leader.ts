/** The text of the rules in `../leader.ts`. */
import type { RuleText } from '../../kit/rule-text.ts';
import type { leaderRules } from '../leader.ts';

export const leaderText: RuleText<typeof leaderRules> = {
  'LD.1': {
    says: 'Proposers send each other heartbeats.',
  },
  'LD.2': {
    says: 'The leader is the lowest-numbered proposer whose heartbeats arrive.',
    narrate: ({ id, before, after }) =>
      before.leader === after.leader ? '' : `${id} considers ${after.leader} the leader.`,
  },
  'LD.2i': {
    says: 'Ignore heartbeats from proposers numbered above the leader.',
  },
  'LD.3': {
    says: 'Suspect the leader when its heartbeats stop. A false suspicion affects only liveness.',
    narrate: ({ id, before }) => `${id} suspects that ${before.leader} has failed, and acts as leader.`,
  },
  'LD.5': {
    says: 'If a value is already chosen, answer a forwarded value with Decided.',
    narrate: ({ id, after, message: { from } }) =>
      `${id} tells ${from} that ${after.chosen?.v ?? after.value} is chosen.`,
  },
  'LD.5w': {
    says: 'A leader without a value adopts the first one forwarded to it.',
    narrate: ({ id, message: { from, body } }) => `${id} adopts ${body.v} from ${from}.`,
  },
  'LD.5n': {
    says: 'A leader that already has a value ignores forwarded ones.',
    narrate: ({ id, after, message: { from } }) =>
      `${id} already has the value ${after.own}, and ignores the one from ${from}.`,
  },
  'LD.5d': {
    says: 'On Decided, a proposer stops.',
    narrate: ({ id, message: { from, body } }) => `${id} learns from ${from} that ${body.v} is chosen.`,
  },
  'LD.4': {
    says: 'A new leader that has a value starts a ballot.',
    narrate: ({ id, after }) => `${id} is the leader, so it starts a ballot for ${after.own}.`,
  },
};
