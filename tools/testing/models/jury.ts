/**
 * Jurors join at two votes and begin at three. The message-set search can reorder these, giving a spurious
 * violation.
 */
import { forget, set, start, sendSigned } from '../../../src/engine/effect.ts';
import { type Kind, rulesFor } from '../../../src/engine/rule.ts';
import { changedNode, propertyOf } from '../../../src/protocols/kit/judging.ts';
import { buildProtocol } from '../../../src/protocols/kit/protocol.ts';

type Payload = { readonly type: 'Yes' };

interface Juror {
  readonly hasJoined: boolean;
  readonly hasBegun: boolean;
  readonly isDone: boolean;
}

const cite = 'Test model';
const { onBoot, onTimer, whenEnough } = rulesFor<Juror, Payload>();

const juror: Kind<Juror, Payload> = {
  letter: 'J',
  initial: () => ({ hasJoined: false, hasBegun: false, isDone: false }),
  durable: () => [],
  timers: () => ({ speak: 10, end: 100 }),
  rules: {
    'J.0': onBoot({ cite, says: 'Start the vote timer.', then: () => [start('speak')] }),
    'J.1': onTimer('speak', {
      cite,
      says: 'Send Yes to all jurors, including this one.',
      then: (c) => [sendSigned(c.idsOf('juror'), { type: 'Yes' })],
    }),
    'J.2': whenEnough('Yes', {
      cite,
      says: 'Join after two Yes votes.',
      needed: () => 2,
      when: ({ self }) => !self.hasJoined,
      then: () => [set({ hasJoined: true })],
      narrate: ({ id, fired }) => `${id} joins ${fired.proof.map(({ by }) => by).join(' and ')}.`,
    }),
    'J.3': whenEnough('Yes', {
      cite,
      says: 'Begin after three Yes votes, and discard them.',
      needed: () => 3,
      when: ({ self }) => !self.hasBegun,
      then: () => [set({ hasBegun: true }), forget(({ type }) => type === 'Yes'), start('end')],
    }),
    'J.4': onTimer('end', {
      cite,
      says: 'Finish when the timer expires.',
      then: () => [set({ isDone: true })],
    }),
  },
};

export const juryModel = buildProtocol({
  id: 'jury-model',
  title: 'A jury',
  cite,
  kinds: { juror },
  properties: {
    JOINED: propertyOf(
      'JOINED',
      { name: 'In order', cite, says: 'A juror joins before it begins.' },
      (event) => {
        const { hasBegun, hasJoined } = (changedNode(event)?.is.state ?? {}) as Partial<Juror>;
        return hasBegun && !hasJoined ? { says: 'a juror began without joining', nodes: [] } : undefined;
      },
    ),
    ENDLESS: propertyOf('ENDLESS', { name: 'No end', cite, says: 'No juror finishes.' }, (event) =>
      (changedNode(event)?.is.state as Juror | undefined)?.isDone
        ? { says: 'a juror finished', nodes: [] }
        : undefined,
    ),
  },
  scenarios: [{ id: 'three', title: 'Three jurors', says: 'Each votes Yes.', nodes: { juror: 3 } }],
});
