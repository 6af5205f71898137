/** Chooses messages from the past of a run that their receiver should ignore by now, but would not. */
import { type Message, type NodeId, nodeOf } from '../../../../engine/world.ts';
import type { Rng } from '../rng.ts';
import { epochAtSending, receivedBy } from './trace.ts';
import type { Trial } from './trial.ts';

/** How many old messages are tested for an effect. */
const TESTED = 16;

/** How often a message is chosen that is merely late, if there is no better one. */
const MERELY_LATE = 0.3;

/** One or two messages of a type: preferably from an earlier epoch, or else ones that the node has already received from a server. */
export function drawOldMessages(trial: Trial, node: NodeId, rng: Rng): readonly Message[] {
  const { protocol, world } = trial;
  const received = receivedBy(trial.trace, node);
  const old = [...received, ...world.inFlight.filter(({ to }) => to === node)];
  const effective = rng.sample(old, TESTED).filter((one) => trial.hasEffect(one));
  const { epoch = 0 } = protocol.facts.node(nodeOf(world, node), world);
  const candidates = [
    effective.filter((one) => (epochAtSending(protocol, trial, one) ?? epoch) < epoch),
    effective.filter((one) => received.includes(one) && nodeOf(world, one.from).kind !== 'client'),
    rng.chance(MERELY_LATE) ? effective : [],
  ];
  const first = rng.pickBy(candidates.find(({ length }) => length > 0) ?? [], ({ body }) => body.type);
  if (!first) return [];
  // A quorum may need more than one of them.
  const alike = effective.filter(({ from, body }) => body.type === first.body.type && from !== first.from);
  return [first, ...alike.slice(0, rng.below(2))];
}
