/** Claims about the requests in a replica's log, such as `prepared of S2 is 1 X=1 · 2 null`. */
import type { ClaimSpec } from '../../engine/protocol.ts';
import type { NodeId, Node } from '../../engine/world.ts';
import { claim, unless } from '../kit/phrases.ts';
import { ofKind } from '../kit/node-groups.ts';
import { fieldValues, logFields } from './fields.ts';
import type { ReplicaState } from './state.ts';

const replicas = ofKind<Node<ReplicaState>>('server');

export const logClaims: readonly ClaimSpec[] = Object.keys(logFields).map((name) =>
  claim<{ node: NodeId; text: string }>(
    `${name} of {node} is {text}`,
    `${name} of S1 is 1 X=1`,
    ({ world }, { node, text }) => {
      const value = String(fieldValues(replicas.at(world, node))[name as keyof typeof logFields]) || '—';
      // Older lessons write the null request as "nothing".
      const spellings = [text, text.replaceAll(/ nothing(?= ·|$)/g, ' null')];
      return unless(spellings.includes(value), `it is ${value}`);
    },
  ),
);
