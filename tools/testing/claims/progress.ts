/** What the claims about tolerated faults, waits and stalls mean. */
import { isSameValue } from '../../../src/engine/facts.ts';
import { isActive } from '../../../src/engine/node-faults.ts';
import { type Collector, collectorsOf, needsOf } from '../../../src/engine/quorum.ts';
import { waitsOf } from '../../../src/engine/waits.ts';
import { isCut, type NodeId, nodeOf, nodesOf } from '../../../src/engine/world.ts';
import { hasDecided } from '../../../src/playback/explanation/analysis/decided.ts';
import { probesOf, RESTLESS } from '../../../src/playback/explanation/analysis/forecast.ts';
import { claimOf, type RunContext, contextAt } from '../../../src/playback/explanation/claims/claim.ts';
import { anyway } from '../../../src/playback/explanation/claims/sameness.ts';
import { absent as absence, waitEnds, waits } from '../../../src/playback/explanation/claims/waits.ts';
import * as stalls from '../../../src/playback/explanation/claims/stalls.ts';
import * as repetition from '../../../src/playback/explanation/claims/repetition.ts';
import * as tolerance from '../../../src/playback/explanation/claims/tolerance.ts';
import * as requests from '../../../src/playback/explanation/claims/requests.ts';
import * as decisions from '../../../src/playback/explanation/claims/decisions.ts';
import { decidesOnce } from '../../../src/playback/lab/workload.ts';
import {
  act,
  advance,
  forkRun,
  latest,
  type Run,
  startRun,
  tick,
} from '../../../src/simulator/drivers/run.ts';
import { endOf } from '../../../src/simulator/timeline/messages.ts';
import type { Moment } from '../../../src/simulator/timeline/timeline.ts';
import {
  answersNobody,
  define,
  type Definition,
  eventsAfter,
  factsAt,
  isOutOfReach,
  isSound,
  pastOf,
} from './plain.ts';

/** Well beyond what a forecast simulates. */
export const LONG = 2500;

const copyOf = (run: Run, index = latest(run).index): Run => forkRun(run, index, 1);

const isAbort = ({ fired, world }: Moment): boolean =>
  world.setup.protocol === 'two-phases' &&
  fired.some(({ notes }) => notes.some(({ what }) => what === 'aborted'));

/** Runs on, with a new request if nobody waits, and tells whether those who wait get their results. */
export function makesProgress(run: Run, only?: readonly string[]): boolean {
  const { facts, waiting } = run.protocol;
  const waiters = ({ world }: Moment): readonly NodeId[] =>
    (waiting?.(world) ?? []).filter(
      (id) => isActive(nodeOf(world, id)) && !(id in world.byzantine) && (only?.includes(id) ?? true),
    );
  const committed = (): number =>
    Math.max(
      ...latest(run).world.nodes.map((node) =>
        node.id in latest(run).world.byzantine ? 0 : (facts.log(node)?.committed ?? 0),
      ),
    );
  const before = committed();
  let asked = waiters(latest(run));
  let left = asked;
  for (let n = 0; n < (decidesOnce(run.protocol) ? LONG / 2 : LONG); n++) {
    const isIdle = !tick(run);
    if (asked.length === 0 && (isIdle || n % 50 === 0)) {
      const probe = probesOf(run, latest(run).world).find(({ node }) => only?.includes(node) ?? true);
      if (probe) left = asked = waiters(act(run, probe));
      else if (isIdle) return false;
    } else if (isIdle) return false;
    if (isAbort(latest(run))) {
      if (only) return false;
      asked = [];
      continue;
    }
    left = left.filter((id) => waiters(latest(run)).includes(id));
    if (asked.length === 0 ? committed() > before : only ? left.length < asked.length : left.length === 0)
      return true;
  }
  return false;
}

/** After what is already under way has arrived. */
function staysStuck(run: Run, nodes: readonly NodeId[]): boolean {
  const rest = copyOf(run);
  advance(rest, latest(rest).world.now + 10 * latest(rest).world.network.latencyMax, LONG);
  return !makesProgress(rest, nodes.length > 0 ? nodes : undefined);
}

/** Whether a working node waits or elects throughout the second half of the time from moment `since` to `until`, or a request after that would. */
function hasLongWait(run: Run, since: number, until: number): boolean {
  const past = run.branch.moments.slice(since).filter(({ world }) => world.now <= until);
  const waiters = ({ world }: Moment): readonly NodeId[] =>
    world.nodes.flatMap((node) =>
      isActive(node) &&
      (run.protocol.waiting?.(world).includes(node.id) === true || factsAt(run, world, node.id).isElecting)
        ? node.id
        : [],
    );
  const half = past.slice(past.length >> 1);
  return (
    waiters(half[0]!).some((id) => half.every((one) => waiters(one).includes(id))) ||
    staysStuck(copyOf(run, past.at(-1)!.index), [])
  );
}

const timeoutsAt = ({ branch, index }: RunContext, since: number, node: NodeId): readonly Moment[] =>
  branch.moments
    .slice(since + 1, index + 1)
    .filter(({ action }) => action!.kind === 'fire' && action.node === node);

const decisionsIn = (run: Run): readonly unknown[] =>
  latest(run).world.nodes.map(({ id }) => factsAt(run, latest(run).world, id).decision);

const reached = (
  context: RunContext,
  node: NodeId,
  { voters, isBroadcast }: { readonly voters: readonly NodeId[]; readonly isBroadcast?: boolean },
): readonly NodeId[] =>
  voters.filter(
    (id) =>
      !answersNobody(context, context.world, id) &&
      !isCut(context.world, id, node) &&
      (isBroadcast === true || !isCut(context.world, node, id)),
  );

const isDeclared = (
  { protocol, world }: RunContext,
  node: NodeId,
  { voters, needed }: { readonly voters: readonly NodeId[]; readonly needed: number },
): boolean =>
  needsOf(protocol, world, nodeOf(world, node)).some(
    (need) => need.needed === needed && isSameValue(need.voters, voters),
  );

export const PROGRESS: readonly Definition[] = [
  define(
    tolerance.worksWithout,
    ({ nodes, actor, compared: { witness } }, context, { fork }) =>
      // “The others” are all whom the witness reaches.
      (actor
        ? [actor]
        : context.world.setup.cluster.ids.filter((id) => !isOutOfReach(context, context.world, witness, id))
      ).every((other) => nodes.every((id) => isOutOfReach(context, context.world, other, id))) &&
      (actor === undefined ||
        (nodeOf(context.world, actor).kind === 'client'
          ? makesProgress(copyOf(context), [actor])
          : context.branch.moments
              .slice(fork, context.index + 1)
              .every(({ world }) => factsAt(context, world, actor).leads))) &&
      (probesOf(context, context.world).length === 0 || makesProgress(copyOf(context))),
  ),
  define(tolerance.stillQuorum, ({ nodes, compared: { witness } }, context) =>
    needsOf(context.protocol, context.world, nodeOf(context.world, witness)).every(
      (need) => reached(context, witness, need).filter((id) => !nodes.includes(id)).length >= need.needed,
    ),
  ),
  define(tolerance.rejoins, ({ nodes, compared: { witness } }, context, { fork }) =>
    nodes.every(
      (id) =>
        isOutOfReach(context, context.branch.moments[fork]!.world, witness, id) &&
        needsOf(context.protocol, context.world, nodeOf(context.world, witness)).some((need) =>
          reached(context, witness, need).includes(id),
        ),
    ),
  ),
  define(tolerance.back, ({ nodes, compared: { witness } }, context, { fork }) =>
    nodes.every(
      (id) =>
        isOutOfReach(context, context.branch.moments[fork]!.world, witness, id) &&
        !isOutOfReach(context, context.world, witness, id),
    ),
  ),
  define(
    tolerance.quorumCount,
    ({ node, reach: { need, present } }, context) =>
      isDeclared(context, node, need) &&
      isSameValue(reached(context, node, { voters: need.voters }), present) &&
      present.length >= need.needed,
  ),
  define(
    tolerance.quorumRestored,
    ({ nodes, reach: { node: witness, present: quorum } }, context, { fork }) => {
      const hasQuorum = (then: RunContext, { node, needs }: Collector): boolean =>
        !answersNobody(then, then.world, node) &&
        needs.every((need) => reached(then, node, need).length >= need.needed);
      const before = contextAt(context, fork);
      return (
        !collectorsOf(context.protocol, before.world).some((one) => hasQuorum(before, one)) &&
        nodes.every((id) => quorum.includes(id) && isOutOfReach(context, before.world, witness, id)) &&
        needsOf(context.protocol, context.world, nodeOf(context.world, witness)).some(
          (need) => isSameValue(reached(context, witness, need), quorum) && quorum.length >= need.needed,
        )
      );
    },
  ),
  define(
    tolerance.noVote,
    ({ nodes, isIdle, areClients, hasAsked }, { protocol, world, branch }, { fork }) =>
      (!areClients ||
        !hasAsked ||
        nodes.every((id) => nodeOf(branch.moments[fork]!.world, id).sent.some(Boolean))) &&
      (!isIdle || nodes.every((id) => !protocol.waiting!(branch.moments[fork]!.world).includes(id))) &&
      collectorsOf(protocol, world).every(({ needs }) =>
        needs.every(({ voters }) => nodes.every((id) => !voters.includes(id))),
      ),
  ),
  define(tolerance.staysBehind, ({ nodes }, { protocol: { facts } }, { withAction }) => {
    const { world } = latest(withAction());
    return nodes.every((id) =>
      world.nodes.some((node) => (facts.log(node)?.last ?? 0) > facts.log(nodeOf(world, id))!.last),
    );
  }),
  define(tolerance.fallsBehind, ({ nodes }, context, { withAction }) =>
    nodes.every(
      (id) =>
        context.protocol.facts.log(nodeOf(latest(withAction()).world, id))!.last <
        Math.max(...context.world.nodes.map((node) => context.protocol.facts.log(node)?.last ?? 0)),
    ),
  ),
  define(tolerance.bound, ({ shown, hasLosses }, context) => {
    const { protocol, world, moment } = context;
    const lost = pastOf(context).filter((one) => endOf(one) === 'lost');
    return (
      moment.broken.length === 0 &&
      isSameValue(protocol.viewModel.faultBound!(world, moment.history), shown) &&
      hasLosses === lost.some(({ message }) => !(message!.from in world.byzantine))
    );
  }),
  define(tolerance.whyTolerated, (_, context) => isSound(context)),
  define(
    tolerance.unusedLinks,
    (_, { branch, world }, { fork }) =>
      !branch.moments
        .slice(fork)
        .some(
          (one) =>
            endOf(one) === 'lost' &&
            isCut(world, one.message!.from, one.message!.to) &&
            !isCut(branch.moments[fork]!.world, one.message!.from, one.message!.to),
        ),
  ),
  define(
    requests.wouldServe,
    ({ trial: { probe, from }, servers }, context) =>
      servers.every((id) =>
        context.branch.moments
          .slice(from)
          .some(
            (one) =>
              endOf(one) === 'delivered' && one.message!.from === id && one.message!.to === probe!.node,
          ),
      ) &&
      makesProgress(
        copyOf(context, from),
        nodeOf(context.world, probe!.node).kind === 'client' ? [probe!.node] : undefined,
      ),
  ),
  define(requests.strandedClients, ({ nodes, isAlone }, context) =>
    nodes.every(
      (id) =>
        staysStuck(context, [id]) &&
        (!isAlone ||
          context.world.nodes.every(
            (node) => node.kind === 'client' || isOutOfReach(context, context.world, id, node.id),
          )),
    ),
  ),
  define(requests.nobodyWaits, (_, { protocol, world }) =>
    protocol.waiting!(world).every((id) => !isActive(nodeOf(world, id)) || id in world.byzantine),
  ),
  define(requests.nobodyRuns, (_, context) =>
    context.world.nodes.every(({ up, faults }) => !up || faults?.pausedAt !== undefined),
  ),
  define(requests.noClient, (_, { world }) => nodesOf(world, 'client').every((node) => !isActive(node))),
  define(decisions.settled, ({ chosen, groups }, context) =>
    chosen.length === 0
      ? groups
          .flat()
          .every(({ owner, value }) => isSameValue(factsAt(context, context.world, owner!).decision, value))
      : chosen.every((one) =>
          eventsAfter(context, pastOf(context)[0]!.index, context.index).some(
            ({ kind, value }) => kind === 'chosen' && isSameValue(value, one),
          ),
        ),
  ),
  define(decisions.cannotChange, (_, context) => {
    // Everybody comes back, and a new value is asked for.
    const later = copyOf(context);
    act(later, { kind: 'heal' });
    for (const node of context.world.nodes)
      if (!isActive(node)) act(later, { kind: node.up ? 'resume' : 'restart', node: node.id });
    for (const probe of probesOf(later, latest(later).world).slice(0, 1)) act(later, probe);
    advance(later, Infinity, LONG / 4);
    return isSound(context) && latest(later).broken.length === 0;
  }),
  define(decisions.tooLate, (_, context, { fork, withAction, without }) =>
    [withAction(), without()].every((run) =>
      decisionsIn(run).every(
        (value, i) =>
          value === undefined ||
          context.world.nodes[i]!.id in context.world.byzantine ||
          isSameValue(value as object, decisionsIn(copyOf(context, fork))[i] as object),
      ),
    ),
  ),

  define(stalls.halted, (_, context) => staysStuck(context, [])),
  define(stalls.unserved, ({ unserved }, context) => staysStuck(context, unserved)),
  define(
    stalls.shortfall,
    ({ reach: { node, need, present } }, context) =>
      isDeclared(context, node, need) &&
      isSameValue(reached(context, node, need), present) &&
      present.length < need.needed,
  ),
  define(stalls.noCollector, (_, context) =>
    collectorsOf(context.protocol, context.world).every(({ node }) =>
      answersNobody(context, context.world, node),
    ),
  ),
  define(
    stalls.stranded,
    ({ nodes, quorum }, context) =>
      nodes.length > 0 &&
      quorum.every(
        (id) =>
          nodes.every((node) => isOutOfReach(context, context.world, node, id)) &&
          !answersNobody(context, context.world, id),
      ),
  ),
  define(stalls.unreachable, ({ wait: { node }, absent }, context) =>
    absent.every((one) => isOutOfReach(context, context.world, node, one.node)),
  ),
  define(stalls.networkStopped, ({ blockage }, { world }) =>
    blockage.kind === 'total loss' ? world.network.loss === 1 : world.held,
  ),
  define(stalls.idle, (_, context) => !tick(copyOf(context, context.index))),
  define(
    stalls.unreliable,
    ({ liars, count }, context) =>
      liars.every((id) => id in context.world.byzantine) &&
      (!count ||
        (count.correct.length < count.need.needed &&
          isDeclared(context, count.correct[0]!, count.need) &&
          count.correct.some((node) =>
            isSameValue(
              reached(context, node, count.need).filter((id) => !(id in context.world.byzantine)),
              count.correct,
            ),
          ))),
  ),
  define(stalls.mustWait, (_, context) => isSound(context)),
  define(stalls.noResult, ({ undecided }, context) =>
    undecided.every((id) => factsAt(context, context.world, id).decision === undefined),
  ),
  define(stalls.pending, ({ nodes, forecast: { probe } }, context) =>
    nodes.length === 0
      ? context.world.nodes.some(({ id }) => factsAt(context, context.world, id).isElecting)
      : nodes.every(
          (id) =>
            (id === probe?.node && nodeOf(context.world, id).kind !== 'client') ||
            context.protocol.waiting!(context.world).includes(id),
        ),
  ),
  define(repetition.keepsRising, ({ nodes, since: from }, context) =>
    nodes.every(
      (id) =>
        factsAt(context, context.world, id).epoch! >=
          factsAt(context, context.branch.moments[from]!.world, id).epoch! + 2 &&
        timeoutsAt(context, from, id).length > 1,
    ),
  ),
  define(
    repetition.keepsAsking,
    ({ node, type, since: from }, context) =>
      timeoutsAt(context, from, node).filter(({ world }) =>
        world.inFlight.some((one) => one.from === node && one.body.type === type && one.sentAt === world.now),
      ).length > 1,
  ),
  define(repetition.givesUp, ({ nodes }, context) =>
    nodes.every(
      (id) =>
        factsAt(context, context.world, id).isElecting && isSameValue(nodeOf(context.world, id).timers, {}),
    ),
  ),
  define(stalls.noOtherQuorum, ({ nodes }, context) =>
    nodes.every((id) =>
      needsOf(context.protocol, context.world, nodeOf(context.world, id)).some(
        (need) => reached(context, id, need).length < need.needed,
      ),
    ),
  ),
  define(
    stalls.notAsked,
    ({ node }, context) =>
      !answersNobody(context, context.world, node) &&
      !pastOf(context).some(({ action }) => action?.kind === 'command' && action.node === node) &&
      needsOf(context.protocol, context.world, nodeOf(context.world, node)).every(
        (need) => reached(context, node, need).length >= need.needed,
      ),
  ),
  define(
    stalls.lackedQuorum,
    (_, context, { fork }) =>
      context.index === fork &&
      collectorsOf(context.protocol, context.world).every(
        ({ node, needs }) =>
          answersNobody(context, context.world, node) ||
          needs.some((need) => reached(context, node, need).length < need.needed),
      ),
  ),
  define(stalls.stallingSetup, ({ options }, { protocol, world: { setup } }) => {
    const defaults = Object.fromEntries(options.map((id) => [id, protocol.options[id]!.value]));
    const [asIs, reset] = [{}, defaults].map((changes) => {
      const run = startRun(protocol, {
        ...setup,
        held: false,
        network: { ...setup.network, loss: 0 },
        options: { ...setup.options, ...changes },
      });
      const isServed = makesProgress(run) || (decidesOnce(protocol) && hasDecided(run));
      advance(run, Infinity, LONG);
      return isServed && eventsAfter(run, 0).filter(({ kind }) => kind === 'elected').length < RESTLESS;
    });
    return !asIs && reset!;
  }),
  define(stalls.repairs, ({ repair }, context) => {
    const after = (actions: readonly Parameters<typeof act>[1][]): Run => {
      const run = copyOf(context, context.index);
      for (const action of actions) act(run, action);
      return run;
    };
    if (repair.kind === 'found') return repair.alternatives.every((action) => makesProgress(after([action])));
    const stopped = context.world.nodes.filter((node) => !isActive(node));
    const run = after([
      { kind: 'heal' },
      ...stopped.map(({ id, up }) => ({ kind: up ? 'resume' : 'restart', node: id }) as const),
    ]);
    advance(run, Infinity, LONG / 4);
    return !makesProgress(run);
  }),
  define(waits, ({ node, wait }, context) => {
    const { role, isElecting, decision } = factsAt(context, context.world, node);
    if (wait) return 'needed' in wait ? wait.had.length < wait.needed : wait.missing.length > 0;
    return (
      isElecting ||
      ['blocked', 'recovering'].includes(role) ||
      (context.protocol.waiting?.(context.world).includes(node) ?? decision === undefined)
    );
  }),
  define(absence, ({ node, found }, context) =>
    found.every((one) => isOutOfReach(context, context.world, node, one.node)),
  ),
  define(waitEnds, ({ node, since, isDefeated }, context) => {
    const rest = copyOf(context, since);
    if (latest(rest).world.held) act(rest, { kind: 'hold', held: false });
    advance(rest, Infinity, context.index - latest(rest).index);
    const { world, action, fired } = latest(rest);
    const replies = eventsAfter(context, since, context.index).filter(
      ({ kind, subject }) => (kind === 'answered' || kind === 'completed') && subject === node,
    );
    const waitsIn = (one: typeof world): object => [
      waitsOf(context.protocol, one, node).map(({ awaits, position }) => [awaits, position]),
      context.protocol.waiting?.(one).includes(node),
      factsAt(rest, one, node),
      context.protocol.facts.log(nodeOf(one, node))?.committed,
      Object.keys(nodeOf(one, node).timers),
    ];
    return (
      isSameValue(action, context.moment.action) &&
      fired[0]?.node === node &&
      replies.every(({ index }) => index === context.index) &&
      (!factsAt(context, context.branch.moments[since]!.world, node).isElecting ||
        context.branch.moments
          .slice(since, context.index)
          .every((one) => factsAt(context, one.world, node).isElecting)) &&
      (!isDefeated || factsAt(rest, world, node).role === 'follower') &&
      (replies.length > 0 || !isSameValue(waitsIn(world), waitsIn(context.branch.moments[since]!.world)))
    );
  }),

  // It says that the claim before it is also true of the run without the action.
  define(anyway, (_, context, { without, previous, fork }) => {
    const terms = previous!.terms as Partial<
      stalls.Stalled & { violation: { property: string }; leader: NodeId }
    >;
    const other = copyOf(without());
    if (terms.isSupposed && (terms.violation ?? terms.leader)) makesProgress(other);
    // The last replies to a request arrive after it is served.
    if (terms.isSupposed && terms.violation) advance(other, Infinity, 50);
    if (terms.violation)
      return latest(other).broken.some(({ property }) => property === terms.violation!.property);
    const elections = eventsAfter(other, fork).filter(({ kind }) => kind === 'elected');
    if (terms.leader) return elections.some(({ subject }) => subject === terms.leader);
    if (previous!.kind === 'restless') return elections.length >= 4;
    // A run that is merely slow has no result so far, but may get one.
    if (previous!.kind === stalls.noResult.kind) {
      const { probe } = claimOf(stalls.noResult, [previous])!.terms.forecast!;
      return (
        hasLongWait(without(), fork, context.world.now) ||
        (probe !== undefined && staysStuck(other, [probe.node]))
      );
    }
    return staysStuck(other, previous!.kind === stalls.unserved.kind ? terms.unserved! : []);
  }),
];
