/** Minimal two-phase commit on signed statements. */
import { set, start, sendSigned } from '../../../src/engine/effect.ts';
import { type Kind, rulesFor } from '../../../src/engine/rule.ts';
import { propertyOf } from '../../../src/protocols/kit/judging.ts';
import { buildProtocol } from '../../../src/protocols/kit/protocol.ts';

type Payload = { readonly type: 'Prepare' | 'Yes' | 'No' | 'Commit' | 'Abort' };

interface State {
  readonly phase: 'working' | 'prepared' | 'committed' | 'aborted';
}

const cite = 'Gray, “Notes on Data Base Operating Systems”, §5.8.3.3';
const { onBoot, onTimer, whenEnough } = rulesFor<State, Payload>();

const coordinator: Kind<State, Payload> = {
  letter: 'C',
  single: true,
  initial: () => ({ phase: 'working' }),
  durable: () => ['phase'],
  timers: () => ({ begin: 10, timeout: 100 }),
  rules: {
    'C.0': onBoot({
      cite,
      says: 'Start or resume an undecided transaction.',
      when: ({ self }) => self.phase === 'working',
      then: () => [start('begin')],
    }),
    'C.1': onTimer('begin', {
      cite,
      says: 'Send Prepare to all participants.',
      then: (c) => [start('timeout'), sendSigned(c.idsOf('participant'), { type: 'Prepare' })],
    }),
    'C.2': whenEnough('Yes', {
      cite,
      says: 'Commit if all participants vote Yes.',
      needed: (c) => c.idsOf('participant').length - (c.isEnabled('ALL') ? 0 : 1),
      when: ({ self }) => self.phase === 'working',
      then: (c) => [set({ phase: 'committed' }), sendSigned(c.idsOf('participant'), { type: 'Commit' })],
    }),
    'C.3': whenEnough('No', {
      cite,
      says: 'Abort if any participant votes No.',
      when: ({ self }) => self.phase === 'working',
      then: (c) => [set({ phase: 'aborted' }), sendSigned(c.idsOf('participant'), { type: 'Abort' })],
    }),
    'C.4': onTimer('timeout', {
      cite,
      says: 'Abort on timeout.',
      when: ({ self }) => self.phase === 'working',
      then: (c) => [set({ phase: 'aborted' }), sendSigned(c.idsOf('participant'), { type: 'Abort' })],
    }),
  },
};

const participant: Kind<State, Payload> = {
  letter: 'P',
  initial: () => ({ phase: 'working' }),
  durable: () => ['phase'],
  timers: () => ({ refusal: 50 }),
  rules: {
    'P.0': onBoot({
      cite,
      says: 'Start the abort timer.',
      when: ({ self }) => self.phase === 'working',
      then: () => [start('refusal')],
    }),
    'P.1': whenEnough('Prepare', {
      cite,
      says: 'On Prepare, vote Yes and wait.',
      when: ({ self }) => self.phase === 'working',
      then: ({ from }) => [set({ phase: 'prepared' }), sendSigned([from], { type: 'Yes' })],
    }),
    'P.2': onTimer('refusal', {
      cite,
      says: 'A participant that has not voted may abort.',
      when: ({ self }) => self.phase === 'working',
      then: (c) => [set({ phase: 'aborted' }), sendSigned(c.idsOf('coordinator'), { type: 'No' })],
    }),
    'P.3': whenEnough('Commit', {
      cite,
      says: 'Commit when the coordinator sends Commit.',
      when: ({ self }) => self.phase === 'prepared',
      then: () => [set({ phase: 'committed' })],
    }),
    'P.4': whenEnough('Abort', {
      cite,
      says: 'Abort when the coordinator sends Abort.',
      when: ({ self }) => self.phase === 'prepared' || self.phase === 'working',
      then: () => [set({ phase: 'aborted' })],
    }),
  },
};

export const twoPhaseModel = buildProtocol({
  id: 'two-phase-model',
  title: 'Two-phase commit on statements',
  cite,
  kinds: { coordinator, participant },
  properties: {
    ATOMIC: propertyOf(
      'ATOMIC',
      { name: 'Atomicity', cite, says: 'No node commits if another aborts.' },
      ({ after }) => {
        const phases = after.nodes.map((node) => (node.state as State).phase);
        return phases.includes('committed') && phases.includes('aborted')
          ? { says: 'one node committed and another aborted', nodes: [] }
          : undefined;
      },
    ),
  },
  switches: { ALL: { says: 'One vote may be missing.', rules: ['C.2'], breaks: ['ATOMIC'] } },
  scenarios: [
    {
      id: 'two',
      title: 'Two participants',
      says: 'One transaction.',
      nodes: { coordinator: 1, participant: 2 },
    },
  ],
  sizes: [{ coordinator: [1, 1], participant: [1, 5] }],
  symmetric: () => ['participant'],
});
