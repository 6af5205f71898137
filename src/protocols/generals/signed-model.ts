/** SM(m) without messages or clocks, for the attack search. */
import type { NodeId } from '../../engine/world.ts';
import type { Traitor } from './model.ts';

export interface SignedInstance {
  readonly commander: NodeId;
  readonly lieutenants: readonly NodeId[];
  /** The m of SM(m). */
  readonly depth: number;
  readonly order: string;
  readonly liars: Readonly<Record<NodeId, Traitor>>;
  /** Signatures are not verified. */
  readonly isUnchecked?: boolean;
}

interface Relay {
  readonly value: string;
  readonly signers: readonly NodeId[];
}

/** Runs SM(m). Returns each lieutenant's accepted orders, in order of arrival. */
export function signedMessages({
  commander,
  lieutenants,
  depth,
  order,
  liars,
  isUnchecked = false,
}: SignedInstance): ReadonlyMap<NodeId, readonly string[]> {
  const seen = new Map<NodeId, string[]>(lieutenants.map((id) => [id, []]));
  let news = new Map<NodeId, Relay[]>([[commander, [{ value: order, signers: [] }]]]);
  for (let round = 1; round <= depth + 1; round++) {
    const next = new Map<NodeId, Relay[]>();
    for (const [by, relays] of news) {
      for (const { value, signers } of relays) {
        const signed = [...signers, by];
        const traitor = liars[by];
        for (const to of lieutenants) {
          if (signed.includes(to)) continue;
          const said = traitor ? traitor(signed.join('.'), to, value) : value;
          // Traitors share their keys, but a loyal signature is valid only for the original value.
          const isGenuine = isUnchecked || said === value || signed.every((id) => liars[id]);
          if (said === undefined || !isGenuine || seen.get(to)!.includes(said)) continue;
          seen.get(to)!.push(said);
          next.set(to, [...(next.get(to) ?? []), { value: said, signers: signed }]);
        }
      }
    }
    news = next;
  }
  return seen;
}
