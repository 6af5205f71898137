/** The text of the rules in `../commander.ts`. */
import type { RuleText } from '../../kit/rule-text.ts';
import type { commanderRules } from '../commander.ts';

export const commanderText: RuleText<ReturnType<typeof commanderRules>> = {
  '.0c': {
    says: 'The commander may change its order until it has sent it.',
    narrate: ({ id, after }) => `${id} will order ${after.order}.`,
  },
  '.0n': {
    says: 'An order is a single word, and cannot be changed after it is sent.',
    narrate: ({ id, before }) =>
      before.round > 0
        ? `${id} has already sent its order.`
        : `${id} does not recognize that command. Try "order EAT".`,
  },
  '.1': {
    says: 'In round 1 the commander sends its order to every lieutenant.',
    narrate: ({ id, after, world }) =>
      world.byzantine[id] === undefined
        ? `${id} sends ${after.order} to every lieutenant.`
        : `${id} is a traitor, and chooses what to send to each lieutenant.`,
  },
  '.1w': {
    says: 'The commander sends nothing after round 1.',
    narrate: () => '',
  },
};

export const signedCommanderText: typeof commanderText = {
  ...commanderText,
  '.1': {
    ...commanderText['.1'],
    says: 'In round 1 the commander signs its order and sends it to every lieutenant.',
  },
};
