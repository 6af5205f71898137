/** Leases, and the property that reads are fresh. */
import { type Effect, note } from '../../engine/effect.ts';
import type { RunEvent } from '../../engine/event.ts';
import type { Property } from '../../engine/property.ts';
import type { NodeId } from '../../engine/world.ts';
import { type ClientHistory, missedBy, readsAfterWrite, unjudgedKey } from './client-history.ts';
import { type Finding, propertyOf } from './judging.ts';

/** The remaining fraction of a lease; 0 or less once it has expired. Times are in virtual ms. */
export const leaseLeft = (now: number, begunAt: number, length: number): number =>
  length > 0 ? 1 - (now - begunAt) / length : 0;

/** Records that one server answers a read by itself, from its state as of `index`. */
export const readNote = (
  client: NodeId,
  seq: number,
  index: number,
  response: string,
): Effect<never, never> => note('read', { about: client, at: index, seq, because: response });

/** The client will accept such an answer as it is, so it is judged as it leaves, which names the server at fault. */
function staleAnswer({ fired }: RunEvent, clients: ClientHistory): Finding | undefined {
  for (const { node, notes } of fired)
    for (const { what, about, seq, because: response } of notes) {
      // A client ignores replies to its earlier requests.
      if (what !== 'read' || response === undefined || clients.requests[about!]?.seq !== seq) continue;
      const missed = missedBy(clients, about!, response);
      if (missed !== undefined)
        return {
          says: `${node} serves ${about} a stale read (${response}): ${missed} before the read began.`,
          nodes: [node],
        };
    }
  return undefined;
}

/** Judges every result of a read by the clients' requests and replies, however the servers produced it. */
export const noStaleReads = <H extends { readonly clients: ClientHistory }>(
  id: string,
  cite: string,
): Property<H> =>
  propertyOf<H>(
    id,
    {
      name: 'No stale reads',
      cite,
      says: 'A read reflects every write that was acknowledged or read before it began.',
      open(_, { clients }) {
        const key = unjudgedKey(clients);
        return key && `not judged for ${key}`;
      },
      appliesWhen: {
        says: 'a client gets the result of a read that follows an acknowledged write',
        test: ({ fired }, _is, { clients }) =>
          fired.some(
            ({ node, notes }) =>
              readsAfterWrite(clients, node) && notes.some(({ what }) => what === 'answered'),
          ),
      },
    },
    (event, { clients }, was) => {
      const { stale } = clients;
      if (!stale || stale === was.clients.stale) return staleAnswer(event, clients);
      return {
        says: `${stale.client} accepts a stale read (${stale.response}): ${stale.missed} before the read began.`,
        nodes: [stale.client],
      };
    },
  );
