/** Which nodes a search makes Byzantine, and what they do during a phase of a random run. */
import type { Action } from '../../../../engine/action.ts';
import type { Forgery } from '../../../../engine/adversary.ts';
import { forgeries, mutations } from '../../../../engine/enabled.ts';
import { fingerprintOf, fold, sameContent } from '../../../../engine/fingerprint.ts';
import type { Protocol } from '../../../../engine/protocol.ts';
import { adversaryOf, isClient, equivocatingAdversary } from '../../../../engine/equivocation.ts';
import { findInFlight, type Message, type NodeId, nodeOf, type World } from '../../../../engine/world.ts';
import type { Rng } from '../rng.ts';
import { nextMessageId, type Trial } from './trial.ts';

/** The behavior of a Byzantine node that follows the protocol until the search makes it deviate. */
const FOLLOWS_PROTOCOL = 'lies';

/** How many constructed messages are tried in search of one that its receiver acts on. */
const ATTEMPTS = 12;

const supportsTwins = (protocol: Protocol): boolean =>
  adversaryOf(protocol).read === equivocatingAdversary.read;

function subsets<T>(items: readonly T[], size: number): readonly (readonly T[])[] {
  if (size === 0) return [[]];
  return items.flatMap((item, i) => subsets(items.slice(i + 1), size - 1).map((rest) => [item, ...rest]));
}

/** Every way to make as many nodes Byzantine as the protocol tolerates. */
export function corruptionsOf(
  protocol: Protocol,
  { setup, byzantine }: World,
): readonly (readonly Action[])[] {
  const count =
    (protocol.tolerates?.(setup) ?? 0) - Object.keys(byzantine).filter((id) => !isClient(id, setup)).length;
  if (count <= 0) return [];
  const turns = setup.cluster.ids.flatMap((node): readonly Action[] => {
    const [way] = node in byzantine || isClient(node, setup) ? [] : adversaryOf(protocol).ways(node, setup);
    return way ? [{ kind: 'turn', node, way: supportsTwins(protocol) ? FOLLOWS_PROTOCOL : way.text }] : [];
  });
  return subsets(turns, count);
}

/** Makes as many nodes Byzantine as the protocol tolerates, if possible including `preferred`. */
export function corrupt(trial: Trial, rng: Rng, preferred?: NodeId): void {
  const all = corruptionsOf(trial.protocol, trial.world);
  const fitting = all.filter((turns) => turns.some((one) => 'node' in one && one.node === preferred));
  for (const action of rng.pick(fitting.length > 0 ? fitting : all) ?? []) trial.take(action);
}

/** Gives each Byzantine node a twin that talks to the nodes inside the group, or to those outside it. */
export function splitTwins(trial: Trial, group: readonly NodeId[], rng: Rng): void {
  const { setup, byzantine } = trial.world;
  const isInside = rng.chance(0.5);
  const audience = setup.cluster.ids.filter((id) => !(id in byzantine) && group.includes(id) === isInside);
  if (audience.length === 0 || !supportsTwins(trial.protocol)) return;
  for (const node of Object.keys(byzantine))
    trial.take({ kind: 'turn', node, way: `equivocates to ${audience.join(' ')}` });
}

const rankOf = (text: string, changeSeed: number): number => fold(changeSeed, fingerprintOf(text));

/** Changes a Byzantine node's message in flight. The same `changeSeed` prefers the same change every time. */
export function mutate(trial: Trial, message: Message, changeSeed: number): void {
  const changes = mutations(trial.protocol, trial.world, message);
  const ranks = changes.map((change) => rankOf('text' in change ? change.text : '', changeSeed));
  trial.take(changes[ranks.indexOf(Math.min(...ranks))]);
}

const hasEffect = (
  trial: Trial,
  from: NodeId,
  to: NodeId,
  { body, signed }: Pick<Forgery, 'body' | 'signed'>,
): boolean =>
  trial.hasEffect({ id: 0, from, to, body, sentAt: 0, endsAt: 0, lost: '', ...(signed && { signed }) });

function deliver(trial: Trial, node: NodeId, to: NodeId, { text }: Forgery): void {
  const message = nextMessageId(trial.world, node, to);
  trial.take({ kind: 'forge', node, to, text });
  if (findInFlight(trial.world, message)?.lost === '') trial.take({ kind: 'deliver', message });
}

/** Whether two messages are about the same epoch and position, which are their numeric fields. */
const hasSameNumbers = (a: object, b: object): boolean =>
  Object.entries(a).every(([name, value]) => typeof value !== 'number' || Reflect.get(b, name) === value);

/**
 * Delivers a constructed message in place of a Byzantine node's own, if there is one that the receiver does not reject.
 * Malformed ones are tried first, because only a faulty check lets them through. Returns whether there was one.
 */
export function substitute(trial: Trial, message: Message, changeSeed: number): boolean {
  const { protocol, world } = trial;
  const { id, from, to, body, lost } = message;
  if (to in world.byzantine || lost !== '') return false;
  const forgery = forgeries(protocol, world, from, body.type)
    .filter((one) => one.to.includes(to))
    .sort(
      (a, b) =>
        Number(b.malformed) - Number(a.malformed) || rankOf(a.text, changeSeed) - rankOf(b.text, changeSeed),
    )
    .find(
      (one) =>
        hasSameNumbers(body, one.body) &&
        !sameContent(body, one.body) &&
        trial.hasEffect({ ...message, body: one.body }, true),
    );
  if (!forgery) return false;
  trial.take({ kind: 'drop', message: id });
  deliver(trial, from, to, forgery);
  return true;
}

/**
 * A Byzantine node constructs a message that some correct member of the group acts on, and sends it to the group.
 * Malformed ones are often tried first. Returns whether there was one.
 */
export function inject(trial: Trial, group: readonly NodeId[], rng: Rng): boolean {
  const { protocol, world } = trial;
  const node = rng.pick(Object.keys(world.byzantine));
  const offered = node === undefined ? [] : forgeries(protocol, world, node);
  const malformed = rng.sample(
    offered.filter((one) => one.malformed),
    rng.chance(0.5) ? ATTEMPTS : 0,
  );
  for (let i = 0; i < malformed.length + ATTEMPTS && offered.length > 0; i++) {
    const forgery = malformed[i] ?? rng.pickBy(offered, ({ type }) => type)!;
    const receivers = forgery.to.filter((id) => group.includes(id) && !(id in world.byzantine));
    if (receivers.length === 0 || !hasEffect(trial, node!, rng.pick(receivers)!, forgery)) continue;
    for (const to of receivers) deliver(trial, node!, to, forgery);
    return true;
  }
  return false;
}

/** Byzantine nodes add their own vote to each of these votes, whatever they have voted for before. */
export function echo(trial: Trial, votes: readonly Message[]): void {
  for (const node of Object.keys(trial.world.byzantine)) {
    const offered = new Map<string, readonly Forgery[]>();
    for (const { to, body } of votes) {
      const print = fingerprintOf(body);
      if (nodeOf(trial.world, to).heard?.some((one) => one.by === node && fingerprintOf(one.body) === print))
        continue;
      if (!hasEffect(trial, node, to, { body, signed: true })) continue;
      if (!offered.has(body.type))
        offered.set(body.type, forgeries(trial.protocol, trial.world, node, body.type));
      const same = offered.get(body.type)!.find((one) => !one.malformed && fingerprintOf(one.body) === print);
      if (same) deliver(trial, node, to, same);
    }
  }
}
