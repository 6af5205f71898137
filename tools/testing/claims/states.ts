/** What the claims about steps, entries and violations mean. */
import { entryAt, isSameValue } from '../../../src/engine/facts.ts';
import { collectorsOf, isMetBy } from '../../../src/engine/quorum.ts';
import { type NodeId, nodeOf, nodesOf } from '../../../src/engine/world.ts';
import * as causes from '../../../src/playback/explanation/claims/causes.ts';
import type { RunContext } from '../../../src/playback/explanation/claims/claim.ts';
import * as entries from '../../../src/playback/explanation/claims/entries.ts';
import * as moves from '../../../src/playback/explanation/claims/moves.ts';
import * as reads from '../../../src/playback/explanation/claims/reads.ts';
import * as safety from '../../../src/playback/explanation/claims/safety.ts';
import * as steps from '../../../src/playback/explanation/claims/steps.ts';
import { allProtocols } from '../../../src/protocols/index.ts';
import type { ClientState } from '../../../src/protocols/kit/client.ts';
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

const committedAt = ({ protocol, world, moment }: RunContext, position: number) =>
  protocol.commitment!.log(world, moment.history).at(position);

function isCommitted(context: RunContext, { node, position }: entries.Cell): boolean {
  const [own, winner] = [
    entryAt(context.protocol.facts.log(nodeOf(context.world, node)), position)!,
    committedAt(context, position),
  ];
  return (
    winner !== undefined &&
    isSameValue(winner.value, own.value) &&
    (context.protocol.commitment!.bySlot === true || (winner.epoch ?? own.epoch) === own.epoch)
  );
}

/** The voters are those that some node's quorum is drawn from, or all nodes of the holders' kind. */
function isShare(
  { protocol, world }: RunContext,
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

const didTo = (context: RunContext, kinds: readonly string[], id: NodeId): boolean =>
  pastOf(context).some(
    ({ action }) => action && kinds.includes(action.kind) && 'node' in action && action.node === id,
  );

const wasOff = (context: RunContext, id: string): boolean =>
  pastOf(context).some(
    ({ world }) => world.off.includes(id) || world.nodes.some(({ faults }) => faults?.off?.includes(id)),
  ) || !!context.protocol.options[id]?.weakens?.(context.world.setup);

export const STATES: readonly Definition[] = [
  define(steps.keyEvent, ({ event }, context) =>
    isSameValue(eventsAfter(context, context.index - 1, context.index), [event]),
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
  define(steps.received, ({ node, type, senders }, context) =>
    senders.every(
      (id) =>
        id === node ||
        nodeOf(context.world, node).heard?.some(({ by, body }) => by === id && body.type === type) === true ||
        context.moment.fired.some(({ proof }) => proof?.some(({ by }) => by === id)) ||
        pastOf(context).some(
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
    ({ id, rule }, context) => wasOff(context, id) && context.protocol.switches[id]!.rules.includes(rule),
  ),
  define(
    steps.commanded,
    ({ action }, { moment }) => moment.action === action && moment.fired[0]?.node === action.node,
  ),
  define(steps.rationale, (_, context) => isSound(context)),
  define(steps.initially, (_, { moment }) => moment.by !== 'workload' && moment.fired.length === 0),
  define(steps.firstRoles, (_, context) => pastOf(context).length === 1),

  define(
    entries.status,
    (terms, context) =>
      terms.isCommitted === isCommitted(context, terms) &&
      (!terms.isOnQuorum ||
        terms.holders.length * 2 > Math.min(...terms.needs.map(({ voters }) => voters.length))),
  ),
  define(
    entries.copies,
    ({ holders, position, entry, node, share }, context) =>
      holders.includes(node) &&
      isShare(context, holders, share) &&
      holders.every((id) => isHolder(context, context.world, id, position, entry.value)),
  ),
  define(
    entries.committedWith,
    (terms, context) =>
      isCommitted(context, terms) &&
      terms.through >= terms.position &&
      committedAt(context, terms.through)!.epoch === terms.epoch &&
      pastOf(context).some(
        ({ world, history, fired }) =>
          fired.some(({ node }) => factsAt(context, world, node).epoch === terms.epoch) &&
          context.protocol.commitment!.log(world, history).through >= terms.through,
      ),
  ),
  define(
    entries.unaware,
    (terms, context) =>
      isCommitted(context, terms) &&
      (terms.isNews ? context.world.nodes : [nodeOf(context.world, terms.node)]).every(
        (node) => (context.protocol.facts.log(node)?.committed ?? 0) < terms.position,
      ),
  ),
  define(entries.disputed, ({ overwriters, node, position }, context) => {
    const value = valueAt(context, context.world, node, position);
    return (
      committedAt(context, position)!.lost === true &&
      overwriters.every(
        (id) =>
          !isHolder(context, context.world, id, position, value) &&
          pastOf(context).some(({ world }) => isHolder(context, world, id, position, value)),
      )
    );
  }),
  define(
    entries.mistaken,
    (terms, context) =>
      !isCommitted(context, terms) &&
      context.protocol.facts.log(nodeOf(context.world, terms.node))!.committed >= terms.position,
  ),
  define(
    entries.displaced,
    (terms, context) => committedAt(context, terms.position) !== undefined && !isCommitted(context, terms),
  ),
  define(
    entries.needsOwnEpoch,
    ({ isOver, entry, position }, context) =>
      !committedAt(context, position) &&
      isOver ===
        context.world.nodes.some(
          ({ id }) =>
            !(id in context.world.byzantine) &&
            (factsAt(context, context.world, id).epoch ?? 0) > entry.epoch,
        ),
  ),
  define(entries.mayBeReplaced, ({ rivals, position, holders, needs, peers }, context) => {
    const endOfLog = (id: NodeId): number => {
      const log = context.protocol.facts.log(nodeOf(context.world, id))!;
      return (entryAt(log, log.last)?.epoch ?? 0) * 1e6 + log.last;
    };
    const canWin = (rival: NodeId): boolean =>
      isMetBy(
        needs,
        peers.map(({ id }) => id).filter((id) => endOfLog(id) <= endOfLog(rival)),
      );
    return (
      !committedAt(context, position) &&
      rivals.every((id) => !holders.includes(id)) &&
      (context.protocol.commitment!.countsOwnEpoch
        ? rivals.every(canWin)
        : needs.length === 0 || !isMetBy(needs, holders))
    );
  }),
  define(entries.copiesAreNotEnough, ({ position }, context) => !committedAt(context, position)),
  define(
    entries.storedByQuorum,
    ({ holders, event: { position, value }, isEnough, share }, context) =>
      isShare(context, holders, share) &&
      (!isEnough || isSound(context)) &&
      holders.every((id) =>
        position === undefined
          ? isSameValue(factsAt(context, context.world, id).vote, value)
          : isHolder(context, context.world, id, position, value),
      ),
  ),

  define(safety.violated, ({ violation }, { moment }) => moment.broken.includes(violation)),
  define(safety.witness, ({ violation }, { moment }) => moment.broken.includes(violation)),
  define(
    safety.supposing,
    ({ probe }, context, { withAction }) =>
      pastOf(context).some(({ action }) => action === probe) &&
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
  define(safety.kept, ({ isSafe }, context) => {
    const { through = 0, at } = context.protocol.commitment?.log(context.world, context.moment.history) ?? {};
    const positions = Array.from({ length: through }, (_, i) => i + 1).filter((position) => at!(position));
    return (
      context.moment.broken.length === 0 &&
      isSafe ===
        positions.every((position) =>
          context.world.nodes.some(({ id }) =>
            isHolder(context, context.world, id, position, at!(position)!.value),
          ),
        )
    );
  }),

  // `outcomes/violation.test.ts` tests the replays on runs whose causes are known.
  define(causes.blamed, ({ named }, context) =>
    named.every(({ kind, id }) => {
      const has = (...kinds: readonly string[]): boolean =>
        context.branch.moments.slice(1, context.index + 1).some(({ action }) => kinds.includes(action!.kind));
      if (kind === 'weakening') return wasOff(context, id);
      if (kind === 'loss') return has('drop', 'lose');
      if (kind === 'delay') return has('delay', 'slow', 'network');
      if (kind === 'tamper') return has('tamper');
      if (kind === 'lie') return pastOf(context).some(({ world }) => id in world.byzantine);
      return didTo(context, [kind], id) && (kind !== 'disk' || didTo(context, ['crash'], id));
    }),
  ),
  define(
    causes.boundExceeded,
    (_, context) =>
      !protocols[context.protocol.id]!.viewModel.faultBound!(context.world, context.moment.history)!.holds,
  ),
  define(causes.tooManyCrashes, (_, context) =>
    pastOf(context).some(({ world }) => {
      const servers = nodesOf(world, 'server');
      const lost = servers.filter(({ id, up }) => !up || factsAt(context, world, id).role === 'recovering');
      // The smallest group that tolerates a crash has three members.
      return lost.length > (servers.length < 3 ? 0 : 1);
    }),
  ),
  define(reads.overlapsWrite, ({ writer, write, began }, { protocol, branch, moment }) => {
    const { world, history } = branch.moments[began]!;
    const { through, at } = protocol.commitment!.log(world, history);
    return (
      moment.broken.length === 0 &&
      (nodeOf(world, writer).state as ClientState).pending?.command === write &&
      Array.from({ length: through }, (_, i) => at(i + 1)?.value).includes(write)
    );
  }),
  define(causes.commanded, (_, { moment }) => moment.action!.kind === 'command'),
  define(causes.knownFlaw, ({ violation }, { protocol }) => protocol.unsafe!.includes(violation.property)),
  define(causes.noRuleOff, (_, context) =>
    Object.entries(context.protocol.switches).every(
      ([id, { breaks }]) =>
        breaks.length === 0 ||
        !pastOf(context)
          .slice(1)
          .some(({ world, fired }) => fired.length > 0 && world.off.includes(id)),
    ),
  ),
];
