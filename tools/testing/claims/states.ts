/** What the claims about steps, entries and violations mean. */
import { entryAt, isSameValue } from '../../../src/engine/facts.ts';
import { collectorsOf, isMetBy } from '../../../src/engine/quorum.ts';
import { type NodeId, nodeOf, nodesOf } from '../../../src/engine/world.ts';
import * as causes from '../../../src/playback/explanation/claims/causes.ts';
import type { Scene } from '../../../src/playback/explanation/claims/claim.ts';
import * as entries from '../../../src/playback/explanation/claims/entries.ts';
import * as moves from '../../../src/playback/explanation/claims/moves.ts';
import * as safety from '../../../src/playback/explanation/claims/safety.ts';
import * as steps from '../../../src/playback/explanation/claims/steps.ts';
import { allProtocols } from '../../../src/protocols/index.ts';
import { endOf } from '../../../src/simulator/timeline/messages.ts';
import {
  define,
  type Definition,
  eventsAfter,
  factsAt,
  isHolder,
  isSound,
  pastOf,
  valueAt,
} from './plain.ts';

/** Without the marks that a lesson hides. */
const protocols = await allProtocols();

const committedAt = ({ protocol, world, moment }: Scene, position: number) =>
  protocol.commitment!.log(world, moment.history).at(position);

function isCommitted(scene: Scene, { node, position }: entries.Cell): boolean {
  const [own, winner] = [
    entryAt(scene.protocol.facts.log(nodeOf(scene.world, node)), position)!,
    committedAt(scene, position),
  ];
  return (
    winner !== undefined &&
    isSameValue(winner.value, own.value) &&
    (scene.protocol.commitment!.bySlot === true || (winner.epoch ?? own.epoch) === own.epoch)
  );
}

/** The voters are those that some node's quorum is drawn from, or all nodes of the holders' kind. */
function isShare(
  { protocol, world }: Scene,
  holders: readonly NodeId[],
  { count, voters }: { readonly count: number; readonly voters: readonly NodeId[] },
): boolean {
  const declared = collectorsOf(protocol, { ...world, off: [] }).map(({ needs }) =>
    needs.flatMap((need) => need.voters),
  );
  const peers = nodesOf(world, nodeOf(world, holders[0]!).kind).map(({ id }) => id);
  return (
    count === holders.filter((id) => voters.includes(id)).length &&
    [...declared, peers].some((all) => isSameValue([...new Set(all)].sort(), voters.toSorted()))
  );
}

const didTo = (scene: Scene, kinds: readonly string[], id: NodeId): boolean =>
  pastOf(scene).some(
    ({ action }) => action && kinds.includes(action.kind) && 'node' in action && action.node === id,
  );

const wasOff = (scene: Scene, id: string): boolean =>
  pastOf(scene).some(
    ({ world }) => world.off.includes(id) || world.nodes.some(({ faults }) => faults?.off?.includes(id)),
  ) || !!scene.protocol.options[id]?.weakens?.(scene.world.setup);

export const STATES: readonly Definition[] = [
  define(steps.keyEvent, ({ event }, scene) =>
    isSameValue(eventsAfter(scene, scene.index - 1, scene.index), [event]),
  ),
  define(
    steps.step,
    ({ rule }, { moment }) =>
      moment.action !== undefined && (rule === undefined || moment.fired.some((one) => one.rule === rule)),
  ),
  define(steps.stepTitle, (_, { index }) => index > 0),
  define(moves.arrivals, (terms) => terms.steps.every((one) => endOf(one) === 'delivered')),
  define(moves.furtherArrivals, (terms) => terms.steps.every(({ fired }) => fired.length > 0)),
  define(moves.neverReceived, (terms) => terms.steps.every(({ fired }) => fired.length === 0)),
  define(moves.likewise, (terms, { moment }) =>
    terms.nodes.every((id) =>
      terms.steps.some(({ fired }) =>
        fired.some(({ node, rule }) => node === id && moment.fired.some((one) => one.rule === rule)),
      ),
    ),
  ),
  define(steps.received, ({ node, type, senders }, scene) =>
    senders.every(
      (id) =>
        id === node ||
        nodeOf(scene.world, node).heard?.some(({ by, body }) => by === id && body.type === type) === true ||
        scene.moment.fired.some(({ proof }) => proof?.some(({ by }) => by === id)) ||
        pastOf(scene).some(
          (one) =>
            endOf(one) === 'delivered' &&
            one.message!.from === id &&
            one.message!.to === node &&
            one.message!.body.type === type,
        ),
    ),
  ),
  define(steps.exemptFromRule, ({ node }, { world }) => node in world.byzantine),
  define(
    steps.weakenedRule,
    ({ id, rule }, scene) => wasOff(scene, id) && scene.protocol.switches[id]!.rules.includes(rule),
  ),
  define(
    steps.commanded,
    ({ action }, { moment }) => moment.action === action && moment.fired[0]?.node === action.node,
  ),
  define(steps.rationale, (_, scene) => isSound(scene)),
  define(steps.initially, (_, { moment }) => moment.by !== 'workload' && moment.fired.length === 0),
  define(steps.firstRoles, (_, scene) => pastOf(scene).length === 1),

  define(
    entries.status,
    (terms, scene) =>
      terms.isCommitted === isCommitted(scene, terms) &&
      (!terms.isOnQuorum ||
        terms.holders.length * 2 > Math.min(...terms.needs.map(({ voters }) => voters.length))),
  ),
  define(
    entries.copies,
    ({ holders, position, entry, node, share }, scene) =>
      holders.includes(node) &&
      isShare(scene, holders, share) &&
      holders.every((id) => isHolder(scene, scene.world, id, position, entry.value)),
  ),
  define(
    entries.committedWith,
    (terms, scene) =>
      isCommitted(scene, terms) &&
      terms.through >= terms.position &&
      committedAt(scene, terms.through)!.epoch === terms.epoch &&
      pastOf(scene).some(
        ({ world, history, fired }) =>
          fired.some(({ node }) => factsAt(scene, world, node).epoch === terms.epoch) &&
          scene.protocol.commitment!.log(world, history).through >= terms.through,
      ),
  ),
  define(
    entries.unaware,
    (terms, scene) =>
      isCommitted(scene, terms) &&
      (terms.isNews ? scene.world.nodes : [nodeOf(scene.world, terms.node)]).every(
        (node) => (scene.protocol.facts.log(node)?.committed ?? 0) < terms.position,
      ),
  ),
  define(entries.disputed, ({ overwriters, node, position }, scene) => {
    const value = valueAt(scene, scene.world, node, position);
    return (
      committedAt(scene, position)!.lost === true &&
      overwriters.every(
        (id) =>
          !isHolder(scene, scene.world, id, position, value) &&
          pastOf(scene).some(({ world }) => isHolder(scene, world, id, position, value)),
      )
    );
  }),
  define(
    entries.mistaken,
    (terms, scene) =>
      !isCommitted(scene, terms) &&
      scene.protocol.facts.log(nodeOf(scene.world, terms.node))!.committed >= terms.position,
  ),
  define(
    entries.displaced,
    (terms, scene) => committedAt(scene, terms.position) !== undefined && !isCommitted(scene, terms),
  ),
  define(
    entries.needsOwnEpoch,
    ({ isOver, entry, position }, scene) =>
      !committedAt(scene, position) &&
      isOver ===
        scene.world.nodes.some(
          ({ id }) =>
            !(id in scene.world.byzantine) && (factsAt(scene, scene.world, id).epoch ?? 0) > entry.epoch,
        ),
  ),
  define(entries.mayBeReplaced, ({ rivals, position, holders, needs, peers }, scene) => {
    const endOfLog = (id: NodeId): number => {
      const log = scene.protocol.facts.log(nodeOf(scene.world, id))!;
      return (entryAt(log, log.last)?.epoch ?? 0) * 1e6 + log.last;
    };
    const canWin = (rival: NodeId): boolean =>
      isMetBy(
        needs,
        peers.map(({ id }) => id).filter((id) => endOfLog(id) <= endOfLog(rival)),
      );
    return (
      !committedAt(scene, position) &&
      rivals.every((id) => !holders.includes(id)) &&
      (scene.protocol.commitment!.countsOwnEpoch
        ? rivals.every(canWin)
        : needs.length === 0 || !isMetBy(needs, holders))
    );
  }),
  define(entries.copiesAreNotEnough, ({ position }, scene) => !committedAt(scene, position)),
  define(
    entries.storedByQuorum,
    ({ holders, event: { position, value }, isEnough, share }, scene) =>
      isShare(scene, holders, share) &&
      (!isEnough || isSound(scene)) &&
      holders.every((id) =>
        position === undefined
          ? isSameValue(factsAt(scene, scene.world, id).vote, value)
          : isHolder(scene, scene.world, id, position, value),
      ),
  ),

  define(safety.violated, ({ violation }, { moment }) => moment.broken.includes(violation)),
  define(safety.witness, ({ violation }, { moment }) => moment.broken.includes(violation)),
  define(
    safety.supposing,
    ({ probe }, scene, { withAction }) =>
      pastOf(scene).some(({ action }) => action === probe) &&
      !withAction().branch.moments.some(({ action }) => action === probe),
  ),
  define(
    safety.alsoViolated,
    ({ violation, isEarlier }, { branch, moment }, { fork }) =>
      moment.broken.includes(violation) && isEarlier === branch.moments[fork]!.broken.includes(violation),
  ),
  define(
    safety.averted,
    ({ violation }, _, { withAction, without }) =>
      [withAction(), without()]
        .map((run) =>
          run.branch.moments.at(-1)!.broken.some(({ property }) => property === violation.property),
        )
        .join() === 'false,true',
  ),
  define(safety.kept, ({ isSafe }, scene) => {
    const { through = 0, at } = scene.protocol.commitment?.log(scene.world, scene.moment.history) ?? {};
    const positions = Array.from({ length: through }, (_, i) => i + 1).filter((position) => at!(position));
    return (
      scene.moment.broken.length === 0 &&
      isSafe ===
        positions.every((position) =>
          scene.world.nodes.some(({ id }) =>
            isHolder(scene, scene.world, id, position, at!(position)!.value),
          ),
        )
    );
  }),

  // `outcomes/violation.test.ts` tests the replays on runs whose causes are known.
  define(causes.blamed, ({ named }, scene) =>
    named.every(({ kind, id }) => {
      const has = (...kinds: readonly string[]): boolean =>
        scene.branch.moments.slice(1, scene.index + 1).some(({ action }) => kinds.includes(action!.kind));
      if (kind === 'weakening') return wasOff(scene, id);
      if (kind === 'loss') return has('drop', 'lose');
      if (kind === 'delay') return has('delay', 'slow', 'network');
      if (kind === 'tamper') return has('tamper');
      if (kind === 'lie') return pastOf(scene).some(({ world }) => id in world.byzantine);
      return didTo(scene, [kind], id) && (kind !== 'disk' || didTo(scene, ['crash'], id));
    }),
  ),
  define(
    causes.boundExceeded,
    (_, scene) =>
      !protocols[scene.protocol.id]!.viewModel.faultBound!(scene.world, scene.moment.history)!.holds,
  ),
  define(causes.commanded, (_, { moment }) => moment.action!.kind === 'command'),
  define(causes.knownFlaw, ({ violation }, { protocol }) => protocol.unsafe!.includes(violation.property)),
  define(causes.noRuleOff, (_, scene) =>
    Object.entries(scene.protocol.switches).every(
      ([id, { breaks }]) =>
        breaks.length === 0 ||
        !pastOf(scene)
          .slice(1)
          .some(({ world, fired }) => fired.length > 0 && world.off.includes(id)),
    ),
  ),
];
