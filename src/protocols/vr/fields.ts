/** The fields of a replica, as lessons claim them and the inspector lists them. */
import type { Node } from '../../engine/world.ts';
import { type FieldValues, logInWords } from '../kit/field-claims.ts';
import type { ReplicaState } from './state.ts';

export const fields = {
  view: 'The view-number, which determines the primary.',
  status: 'A replica processes requests only while its status is normal.',
  log: 'The requests in op-number order, each with the view that assigned its op-number.',
  'op-number': 'The position of the last request in its log.',
  executed: 'The op-number of the last operation that it knows is committed, and has executed.',
  lastNormal: 'v′: the latest view in which its status was normal.',
  promised: 'The latest view change that it has joined.',
  epoch: 'The epoch-number, which counts reconfigurations.',
  members: 'The configuration, in the order in which its members become primary.',
};

export const fieldValues = ({ state }: Node<ReplicaState>): FieldValues<typeof fields> => ({
  ...state,
  'op-number': state.log.length,
  log: logInWords(state.log, ({ view }) => view),
  members: state.members.join(' '),
});
