/** The fields of a server, as lessons claim them and the inspector lists them. */
import type { Node } from '../../engine/world.ts';
import { type FieldValues, logInWords } from '../kit/field-claims.ts';
import type { ServerState } from './state.ts';

/** A fingerprint as four hex digits. */
export const shortHash = (print: number): string => (print >>> 0).toString(16).padStart(8, '0').slice(0, 4);

export const fields = {
  term: 'The latest term in which it has voted or verified a leader.',
  leader: 'The leader whose votes it has verified.',
  ignored: 'The leader that a client has complained about.',
  log: 'Its entries, each with the term in which it was created.',
  print: 'The incremental hash of its log.',
  executed: 'The last index that it knows to be committed and has executed.',
  drawer: 'The candidate it will vote for if its election timer expires.',
};

export const fieldValues = ({ state }: Node<ServerState>): FieldValues<typeof fields> => ({
  term: state.term,
  leader: state.leader ?? '',
  ignored: state.ignored ?? '',
  log: logInWords(state.log, ({ term }) => term),
  print: state.log.length === 0 ? '' : shortHash(state.log.fingerprint),
  executed: state.executed,
  drawer: state.lazyVote?.candidate ?? '',
});
