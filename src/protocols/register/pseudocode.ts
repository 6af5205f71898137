/** The ABD register with several writers. A timestamp is a counter and the writer's id. */
import {
  atLeast,
  type CodeInput,
  type Condition,
  type Procedure,
  pseudocodeFor,
} from '../../engine/pseudocode.ts';
import { quorumSize } from './quorum-size.ts';
import type { ClientState, RegisterBody, ServerState, Versioned } from './state.ts';

const ofReplica = pseudocodeFor<ServerState, RegisterBody>();
const procedure = pseudocodeFor<ClientState, RegisterBody>();

type Input = CodeInput<ClientState>;

const stamp = ({ t, by }: Versioned): string => (by === '' ? `${t}` : `(${t}, ${by})`);
const version = (held: Versioned): string => `${held.value} at ${stamp(held)}`;

/** The phase ends with a new request number, or with the operation. */
const hasEndedPhase = ({ before, after }: Input): boolean => after.seq !== before.seq || after.now === null;

const hasQuorum = ({ before, world: { setup } }: Input, phase: 'reads' | 'writes'): Condition =>
  atLeast(
    before.now!.from.length + 1,
    quorumSize(setup.options, setup.cluster.byKind.get('server')!.length, phase),
  );

const CLIENT = 'Client';
const REPLICA = 'Replica';

export const pseudocode: readonly Procedure[] = [
  procedure({
    role: CLIENT,
    header: 'to read or write:',
    lines: [{ text: 'send Query to all replicas', rule: 'C.1', switch: 'RSW-ASK' }],
  }),
  procedure({
    role: CLIENT,
    header: 'on a reply (t, v) to Query:',
    on: 'Told',
    lines: [
      {
        text: 'keep the pair with the highest t',
        rule: 'C.2',
        values: ({ message: { from, body } }) => `${from} has ${version(body)}`,
      },
      {
        text: 'if a read quorum has replied:',
        switch: 'RSW-MEET',
        ran: hasEndedPhase,
        condition: (input) => hasQuorum(input, 'reads'),
      },
      {
        text: '  to write: send Update((t + 1, own id), new value)',
        ran: ({ before }) => before.now!.kind === 'write',
        values: ({ after }) => version(after.now!.best),
      },
      {
        text: '  to read: send Update(t, v)',
        switch: 'RSW-BACK',
        ran: ({ before }) => before.now!.kind === 'read',
        values: ({ after }) => version(after.now!.best),
      },
    ],
  }),
  procedure({
    role: CLIENT,
    header: 'on an acknowledgment of Update:',
    on: 'Stored',
    lines: [
      {
        text: 'if a write quorum has replied:',
        rule: 'C.3',
        ran: hasEndedPhase,
        condition: (input) => hasQuorum(input, 'writes'),
      },
      {
        text: '  return',
        values: ({ before: { now } }) => `${now!.kind === 'read' ? 'read' : 'wrote'} ${now!.value}`,
      },
    ],
  }),
  ofReplica({
    role: REPLICA,
    header: 'on Query:',
    on: 'Ask',
    lines: [
      { text: 'reply with the stored (t, v)', rule: 'S.1', values: ({ before }) => version(before.held) },
    ],
  }),
  ofReplica({
    role: REPLICA,
    header: 'on Update(t, v):',
    on: 'Store',
    lines: [
      {
        text: 'if t > the stored t:',
        rule: 'S.2',
        switch: ['RSW-NEWER', 'RSW-NAME'],
        ran: ({ before, after }) => after.held !== before.held,
        condition: ({ before: { held }, message: { body } }) => {
          const holds = body.t > held.t || (body.t === held.t && body.by > held.by);
          return { holds, values: `${stamp(body)} ${holds ? '>' : '≤'} ${stamp(held)}` };
        },
      },
      { text: '  store (t, v)', values: ({ after }) => after.held.value },
      { text: 'acknowledge' },
    ],
  }),
];
