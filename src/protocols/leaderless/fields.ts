/** The fields of a server, as lessons claim them and the inspector lists them. */
import type { Node, World } from '../../engine/world.ts';
import type { FieldValues } from '../kit/field-claims.ts';
import { vector } from './virtual-leader.ts';
import type { ServerState } from './state.ts';

export const fields = {
  input: 'The value it proposes if every value is safe.',
  ballot: 'Its current ballot (maxBal).',
  proposals: 'Each server’s proposal for the virtual leader; · if it has none, or conflicting ones.',
  picked: 'The value of the leader’s 1c message in this ballot.',
  voted: 'Its latest 2b vote (maxVVal@maxVBal).',
  decided: 'The value it has decided.',
};

export const vectorInWords = (state: ServerState, { setup }: World): string =>
  vector(state, setup.cluster.ids)
    .map((one) => one?.value ?? '·')
    .join(' ');

export const fieldValues = ({ state }: Node<ServerState>, world: World): FieldValues<typeof fields> => ({
  input: state.input,
  ballot: state.ballot,
  proposals: vectorInWords(state, world),
  picked: state.picked ?? '',
  voted: state.voted ? `${state.voted.value}@${state.voted.ballot}` : '',
  decided: state.decided ?? '',
});
