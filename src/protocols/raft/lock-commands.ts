/** What a client's menu offers where Raft is the lock service of a storage server. */
import type { Node } from '../../engine/world.ts';
import type { ClientState } from '../kit/client.ts';
import type { RaftHistory } from './history.ts';

/** The index of the last grant of which the client has been told. The model's replies do not carry it, and the servers may have compacted it. */
function tokenHeldBy({ id, state }: Node<ClientState>, { executed }: RaftHistory): number | undefined {
  const grant = state.answers.findLast(({ command }) => command === `L=${id}`);
  if (!grant) return undefined;
  const index = executed.slice(1).findIndex(({ client, seq }) => client === id && seq === grant.seq);
  return index < 0 ? undefined : index + 1;
}

export function lockCommands(client: Node<ClientState>, history: RaftHistory | undefined): readonly string[] {
  const token = history && tokenHeldBy(client, history);
  const guarded = token === undefined ? [] : [`file=${client.id} token ${token}`, `file? token ${token}`];
  return [`L=${client.id}`, 'L?', ...guarded];
}
