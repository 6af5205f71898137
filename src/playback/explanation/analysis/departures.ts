/** The ways in which a run departs from what its protocol's proof assumes. Only these can be blamed for a violation. */
import { setByzantine } from '../../../engine/byzantine.ts';
import type { Run } from '../../../simulator/drivers/run.ts';
import { setSwitch } from '../../../engine/node-faults.ts';
import type { Protocol } from '../../../engine/protocol.ts';
import { teachingOf } from '../../../engine/teaching.ts';
import { weakeningsIn } from '../../../engine/weakenings.ts';
import { type NodeId, nodeOf, type World } from '../../../engine/world.ts';
import type { Omission } from '../../../simulator/drivers/replay-without.ts';
import type { Moment } from '../../../simulator/timeline/timeline.ts';
import { liarIn } from '../../../engine/faulty.ts';
import { explained, type NamedDeparture } from '../actions.ts';

export interface Departure extends Omission, NamedDeparture {}

/** The user's actions with no event between them and the one at `index`. */
function actionsAround({ branch: { moments } }: Run, index: number): readonly Moment[] {
  let [first, last] = [index, index];
  while (moments[first - 1]?.by === 'user') first--;
  while (moments[last + 1]?.by === 'user') last++;
  return moments.slice(first, last + 1);
}

function departureAt(run: Run, { action, message, by, index }: Moment): NamedDeparture | false | undefined {
  if (by !== 'user' || !action) return false;
  const { protocol, branch } = run;
  const { inRounds = false } = protocol;
  const before = branch.moments[index - 1]!.world;
  const { options } = before.setup;
  return explained(action).departure?.(action, {
    before,
    message,
    inRounds,
    isTimed: inRounds || Number(options.lease) > 0 || Object.values(options).includes('lease'),
    loss: teachingOf(protocol).assumes !== undefined && { kind: 'loss', id: '' },
    delay: inRounds && { kind: 'delay', id: '' },
    also: (kind, node) =>
      actionsAround(run, index).some(({ action: other }) => other?.kind === kind && other.node === node),
  });
}

/** The departures that are in effect when a run begins, because they are part of its setup or outlast a reset. */
function inheritedIn(protocol: Protocol, first: World): readonly Departure[] {
  const restore =
    (id: string) =>
    (world: World): World => {
      if (id in protocol.switches) return setSwitch(world, id, true, undefined);
      const options = { ...world.setup.options, [id]: protocol.options[id]!.value };
      return { ...world, setup: { ...world.setup, options } };
    };
  const correct = (id: NodeId) => (world: World) => setByzantine(protocol, world, id, '');
  return [
    ...weakeningsIn(protocol, first).map(({ id }): Departure => ({
      kind: 'weakening',
      id,
      moments: [],
      undo: restore(id),
    })),
    ...Object.keys(first.byzantine).map((id): Departure => ({
      kind: 'lie',
      id,
      moments: [],
      undo: correct(id),
    })),
  ];
}

/** In the order in which they begin. In synchronous rounds, they include the faults that the protocol's bound counts. */
export function departuresIn(run: Run, past: readonly Moment[]): readonly Departure[] {
  const { protocol } = run;
  const { world } = past[0]!;
  const found = new Map(inheritedIn(protocol, world).map((one) => [one.kind + one.id, one]));
  for (const moment of past) {
    const named = departureAt(run, moment);
    if (!named) continue;
    const known = found.get(named.kind + named.id) ?? { ...named, moments: [] };
    found.set(named.kind + named.id, { ...known, moments: [...known.moments, moment] });
  }
  // A node that was made correct before it had lied counts only as the possible accomplice of one that had.
  const isFaulty = (id: NodeId): boolean =>
    id in past.at(-1)!.world.byzantine ||
    past.some((one) => id in one.world.byzantine && liarIn(one, one.world));
  const liars = [...found.values()].filter(
    ({ kind, id }) =>
      kind === 'lie' && isFaulty(id) && !(protocol.tolerates && nodeOf(world, id).kind === 'client'),
  );
  // The longest chain is protected by the share of the work, and not by the number of nodes.
  const areTolerated =
    protocol.followsLongestChain ?? liars.length <= (protocol.tolerates?.(world.setup) ?? 0);
  return [...found.values()].filter((one) =>
    one.kind === 'lie'
      ? !areTolerated && liars.includes(one)
      : protocol.switches[one.id]?.breaks.length !== 0,
  );
}

/** Whether the bound that the figure shows counts this fault. Only a bound on traitors counts lies and lost messages. */
export const isBounded = (protocol: Protocol, { kind }: NamedDeparture): boolean =>
  kind === 'crash' || (teachingOf(protocol).hasTraitors === true && (kind === 'lie' || kind === 'loss'));
