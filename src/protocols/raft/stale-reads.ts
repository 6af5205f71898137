/**
 * Judges reads against the log. The property "No stale reads" goes by what clients were told, and so ignores a write that was
 * given directly to a server.
 */
import type { ClaimContext } from '../../engine/protocol.ts';
import { type Node, nodesOf, type World } from '../../engine/world.ts';
import type { ClientState } from '../kit/client.ts';
import { isQuery, readOf } from '../kit/machine.ts';
import { type RaftHistory, serversOf } from './history.ts';

/** For each read that has ended in these events, whether its result had been overwritten, and that write applied, before it began. */
export function staleReads({ before, events, history }: ClaimContext): readonly boolean[] {
  const log = (history as RaftHistory).committed;
  function isStale(read: string, response: string, applied: number): boolean {
    for (let index = log.length; index > log.base; index--) {
      const { command } = log.at(index)!;
      if (command === response) return false;
      if (index <= applied && command.includes('=') && readOf(command) === read) return true;
    }
    return false;
  }
  const verdicts: boolean[] = [];
  const open = new Map<string, { readonly seq: number; readonly applied: number }>();
  // Nothing is known of the time at which a read began that was already open.
  let applied = 0;
  for (const world of [before, ...events.map((event): World => event.world)]) {
    for (const { id, state } of nodesOf(world, 'client') as readonly Node<ClientState>[]) {
      const read = open.get(id);
      const answer = state.answers.find(({ seq }) => seq === read?.seq);
      if (answer) verdicts.push(isStale(answer.command, answer.response, read!.applied));
      if (state.pending?.seq === read?.seq) continue;
      if (state.pending && isQuery(state.pending.command)) open.set(id, { seq: state.pending.seq, applied });
      else open.delete(id);
    }
    applied = Math.max(applied, ...serversOf(world).map(({ state }) => state.lastApplied));
  }
  return verdicts;
}
