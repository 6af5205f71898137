/** How the messages of Multi-Paxos bear on a slot of their receiver's log. */
import type { LogComparison, RunEvent, ValueDisplay } from '../../engine/view-model.ts';
import { type Body, type Message, nodeOf, type World } from '../../engine/world.ts';
import { type Accept, knows, type PaxosBody, type ServerState } from './state.ts';
import { slotsInWords } from './words.ts';

/** The acceptor's comparison of a ballot with its promise. The rules decide, because the check may be switched off. */
function promiseCheck(ballot: number, { np }: ServerState, { fired }: RunEvent): ValueDisplay {
  if (ballot >= np) return { text: `ballot ${ballot} ≥ promised ${np}`, tone: 'ok' };
  const isRefused = fired.some(({ notes }) => notes.some(({ what }) => what === 'refused'));
  return { text: `ballot ${ballot} < promised ${np}${isRefused ? '' : ', but accepted'}`, tone: 'bad' };
}

/** A proposal that passes the promise check is still ignored if another value is known to be chosen. */
const acceptOutcome = ({ ballot, slot }: Accept, self: ServerState, delivery: RunEvent): ValueDisplay =>
  delivery.fired.some(({ rule }) => rule === 'AC.2k')
    ? { text: `${self.log.at(slot)!.entry.command} is already chosen`, tone: 'bad' }
    : promiseCheck(ballot, self, delivery);

export function comparison(
  message: Message<Body>,
  world: World,
  delivery?: RunEvent,
): LogComparison | undefined {
  const { to, body } = message as Message<PaxosBody>;
  const self = nodeOf(world, to).state as ServerState;
  switch (body.type) {
    case 'Prepare':
      return {
        index: body.from,
        fields: [
          ['ballot', body.ballot],
          ['from slot', body.from],
        ],
        ...(delivery && { outcome: promiseCheck(body.ballot, self, delivery) }),
      };
    case 'Promise':
      return {
        index: body.from,
        fields: [
          [
            'reports',
            body.reports.length > 0 ? slotsInWords(body.reports.map(({ slot }) => slot)) : 'nothing',
          ],
        ],
        isReply: true,
        isRoutine: self.role === 'leader' && body.reports.length === 0,
      };
    case 'Accept':
      return {
        index: body.slot,
        fields: [
          ['ballot', body.ballot],
          ['slot', body.slot],
          ['value', body.entry.command],
        ],
        ...(delivery && { outcome: acceptOutcome(body, self, delivery) }),
      };
    case 'Accepted': {
      const wasKnown = knows(self, body.slot);
      const isKnown = delivery && knows(nodeOf(delivery.after, to).state as ServerState, body.slot);
      return {
        index: body.slot,
        fields: [['slot', body.slot]],
        isReply: true,
        isRoutine: wasKnown,
        ...(isKnown && !wasKnown && { outcome: { text: `${to} learns that it is chosen`, tone: 'plain' } }),
      };
    }
    case 'Nack':
      return { index: 0, fields: [['promised', body.np]], isReply: true };
    default:
      return undefined;
  }
}
