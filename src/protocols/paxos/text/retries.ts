/** The text of the rules in `../retries.ts`. */
import type { Options } from '../../../engine/world.ts';
import type { RuleText } from '../../kit/rule-text.ts';
import type { retryRules } from '../retries.ts';

const waitsInWords = (options: Options, failed: number): string =>
  options.backoff === 'equal' || failed <= 1 ? 'a while' : 'longer than before';

export const retryText: RuleText<typeof retryRules> = {
  'PR.3': {
    says: 'On Nack, record the higher ballot. Other acceptors may still form a quorum.',
    narrate: ({ id, message: { from, body } }) =>
      `${id} learns that ${from} rejected ballot ${body.n} and has promised ${body.np}.`,
  },
  'PR.S': {
    says: 'Ignore duplicate replies and replies to a finished phase.',
    narrate: ({ id, message }) => `${id} ignores the late ${message.body.type} from ${message.from}.`,
  },
  'PR.3f': {
    says: 'When Nacks leave no quorum, abandon the ballot and back off.',
    narrate: ({ id, after, world }) =>
      after.phase === 'idle'
        ? `${id} abandons its ballot and waits ${waitsInWords(world.setup.options, after.failed)}.`
        : `${id} abandons its ballot and starts the next immediately.`,
  },
  'FX.5': {
    says: 'When the votes of a fast ballot are split so that no value can win, the coordinator opens a classic ballot.',
    narrate: ({ id }) => `${id} sees a collision: no value can win the fast ballot any more.`,
  },
  'FX.6': {
    says: 'If a fast ballot times out, start a classic ballot.',
    narrate: ({ id }) => `${id} times out in the fast ballot.`,
  },
  'PR.6': {
    says: 'On a timeout, resend the request to acceptors that have not replied.',
    narrate: ({ id, after }) => `${id} resends its request for ballot ${after.ballot}.`,
  },
  'PR.3t': {
    says: 'After repeated timeouts, abandon the ballot and back off.',
    narrate: ({ id }) => `${id} has too few replies and abandons its ballot.`,
  },
  'PR.3w': {
    says: 'A proposer that is not the leader forwards its value again instead of retrying.',
    narrate: ({ id, after }) =>
      after.own === null
        ? `${id} has no value to forward.`
        : `${id} forwards ${after.own} to the leader, ${after.leader}.`,
  },
  'PR.3b': {
    says: 'After the back-off, start a higher ballot.',
    narrate: ({ id }) => `${id} may now retry.`,
  },
};
