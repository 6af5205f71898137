/** The text of the rules in `../multicast.ts`. */
import type { NarrationInput } from '../../../engine/rule.ts';
import { listInWords } from '../../../engine/words.ts';
import type { RuleText } from '../../kit/rule-text.ts';
import type { multicastRules } from '../multicast.ts';
import type { GroupBody, MemberState } from '../state.ts';

const narrateSending = ({ id, fired }: NarrationInput<MemberState, GroupBody>): string => {
  const { what, because, about } = fired.notes[0]!;
  return what === 'submitted'
    ? `${id} sends ${because} to the sequencer, ${about}.`
    : `${id} multicasts ${because}${about ? ` for ${about}` : ''}.`;
};

export const multicastText: RuleText<typeof multicastRules> = {
  'G.2': {
    says: 'A member multicasts to its view. For total order it sends the message to the sequencer, the first member of the view.',
    narrate: narrateSending,
  },
  'G.2n': {
    says: 'A member sends no multicasts during a view change.',
    narrate: ({ id, before }) =>
      before.view.n === 0
        ? `${id} cannot multicast: it is outside the group.`
        : `${id} cannot multicast: it is blocked until the next view.`,
  },
  'G.2p': {
    says: 'The sequencer queues each request once.',
    narrate: ({ id, before, after, fired: { notes }, message: { from, body } }) => {
      if (notes[0]) return `${id} discards ${notes[0].because} request from ${from}.`;
      return after.requests.length > before.requests.length ? `${id} queues ${body.text} from ${from}.` : '';
    },
  },
  'G.2s': {
    says: 'The sequencer multicasts each member’s requests in the order in which they were sent. Its own order is the total order.',
    narrate: narrateSending,
  },
  'G.2r': {
    says: 'A request that the old sequencer did not order is submitted again in the new view.',
    narrate: narrateSending,
  },
  'G.3': {
    says: 'A multicast is delivered once, in the view in which it was sent, after its predecessors. A blocked member holds it back.',
    narrate: ({ id, before, after, message: { from, body }, fired: { notes } }) => {
      const delivered = listInWords(after.log.slice(before.log.length).map(({ text }) => text));
      const it = `${body.said.text} from ${from}`;
      const n = Number.parseInt(body.said.view);
      if (notes[0]?.what === 'duplicate') return `${id} discards a duplicate of ${it}.`;
      if (notes[0])
        return delivered
          ? `${id} delivers ${it} in view ${after.view.n}, although it was sent in view ${n}.`
          : `${id} discards ${it}: it is not in the sender’s view ${n}.`;
      if (delivered) return `${id} delivers ${delivered}.`;
      if (n > before.view.n) return `${id} holds back ${it}: it has not installed view ${n}.`;
      const reason = before.closed ? 'it is blocked' : 'an earlier multicast is missing';
      return `${id} holds back ${it}: ${reason}.`;
    },
  },
};
