/** The view model of clients and their messages. */
import type { NodeDisplay } from '../../engine/view-model.ts';
import type { ClientBody, ClientState } from './client.ts';
import { readOf, REFUSED, withoutToken } from './machine.ts';
import type { MessageTable } from './message-display.ts';

/** Names the result if it says more than the command. */
const outcomeOf = ({ command, response }: ClientState['answers'][number]): string =>
  response.startsWith(REFUSED)
    ? 'refused'
    : withoutToken(response) !== withoutToken(command) && response.includes('=')
      ? `got ${response}`
      : `${command} done`;

/** Shows the pending request, or else the last result. */
export function clientDisplay(state: ClientState): NodeDisplay {
  const last = state.answers.at(-1);
  const command = (state.pending ?? last)?.command;
  const client: NodeDisplay = {
    role: 'client',
    mark: 'client',
    ...(command && !command.includes('=') && { reads: readOf(command).slice(0, -1) }),
  };
  if (state.pending) return { ...client, badge: `waits for ${command}`, result: 'waits' };
  return {
    ...client,
    ...(last && {
      badge: outcomeOf(last),
      result: last.response.startsWith(REFUSED) ? 'error' : last.response.replace(/^.* is not set$/, 'unset'),
    }),
  };
}

export const clientMessages: MessageTable<ClientBody> = {
  ClientRequest: ({ command, seq }) => ({
    label: command,
    cells: [{ text: command }],
    glyph: '!',
    tone: 'gold',
    contents: `${command}, request ${seq}`,
    says: `request ${seq}, ${command}.`,
  }),
  ClientReply({ status, response, leaderHint }) {
    if (response.startsWith(REFUSED)) return { label: 'refused', glyph: '✕', says: `${response}.` };
    if (status === 'ok')
      return {
        label: `✓ ${response}`,
        glyph: '✓',
        shape: 'success',
        // Green would vouch for the result, which may be stale.
        tone: 'gold',
        contents: response,
        says: `reply with result ${response}.`,
      };
    if (status === 'session expired')
      return {
        label: 'expired',
        glyph: '✕',
        says: 'session expired. The request was not executed now, but may have been earlier.',
      };
    return {
      label: leaderHint ? `try ${leaderHint}` : 'not leader',
      glyph: '↪',
      tone: 'gold',
      says: `not the leader; ${leaderHint ? `try ${leaderHint}` : 'no leader is known'}.`,
    };
  },
};
