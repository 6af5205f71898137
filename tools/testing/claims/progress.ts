/** What the claims about tolerated faults, waits and stalls mean. */
import { isSameValue } from '../../../src/engine/facts.ts';
import { isActive } from '../../../src/engine/node-faults.ts';
import { type Collector, collectorsOf, needsOf } from '../../../src/engine/quorum.ts';
import { waitsOf } from '../../../src/engine/waits.ts';
import { isCut, type NodeId, nodeOf, nodesOf } from '../../../src/engine/world.ts';
import { hasDecided } from '../../../src/playback/explanation/analysis/decided.ts';
import { probesOf, RESTLESS } from '../../../src/playback/explanation/analysis/forecast.ts';
import { claimOf, type Scene, sceneOf } from '../../../src/playback/explanation/claims/claim.ts';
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

const timeoutsAt = ({ branch, index }: Scene, since: number, node: NodeId): readonly Moment[] =>
  branch.moments
    .slice(since + 1, index + 1)
    .filter(({ action }) => action!.kind === 'fire' && action.node === node);

const decisionsIn = (run: Run): readonly unknown[] =>
  latest(run).world.nodes.map(({ id }) => factsAt(run, latest(run).world, id).decision);

const reached = (
  scene: Scene,
  node: NodeId,
  { voters, isBroadcast }: { readonly voters: readonly NodeId[]; readonly isBroadcast?: boolean },
): readonly NodeId[] =>
  voters.filter(
    (id) =>
      !answersNobody(scene, scene.world, id) &&
      !isCut(scene.world, id, node) &&
      (isBroadcast === true || !isCut(scene.world, node, id)),
  );

const isDeclared = (
  { protocol, world }: Scene,
  node: NodeId,
  { voters, needed }: { readonly voters: readonly NodeId[]; readonly needed: number },
): boolean =>
  needsOf(protocol, world, nodeOf(world, node)).some(
    (need) => need.needed === needed && isSameValue(need.voters, voters),
  );

export const PROGRESS: readonly Definition[] = [
  define(
    tolerance.worksWithout,
    ({ nodes, actor, compared: { witness } }, scene, { fork }) =>
      // “The others” are all whom the witness reaches.
      (actor
        ? [actor]
        : scene.world.setup.cluster.ids.filter((id) => !isOutOfReach(scene, scene.world, witness, id))
      ).every((other) => nodes.every((id) => isOutOfReach(scene, scene.world, other, id))) &&
      (actor === undefined ||
        (nodeOf(scene.world, actor).kind === 'client'
          ? makesProgress(copyOf(scene), [actor])
          : scene.branch.moments
              .slice(fork, scene.index + 1)
              .every(({ world }) => factsAt(scene, world, actor).leads))) &&
      (probesOf(scene, scene.world).length === 0 || makesProgress(copyOf(scene))),
  ),
  define(tolerance.stillQuorum, ({ nodes, compared: { witness } }, scene) =>
    needsOf(scene.protocol, scene.world, nodeOf(scene.world, witness)).every(
      (need) => reached(scene, witness, need).filter((id) => !nodes.includes(id)).length >= need.needed,
    ),
  ),
  define(tolerance.rejoins, ({ nodes, compared: { witness } }, scene, { fork }) =>
    nodes.every(
      (id) =>
        isOutOfReach(scene, scene.branch.moments[fork]!.world, witness, id) &&
        needsOf(scene.protocol, scene.world, nodeOf(scene.world, witness)).some((need) =>
          reached(scene, witness, need).includes(id),
        ),
    ),
  ),
  define(tolerance.back, ({ nodes, compared: { witness } }, scene, { fork }) =>
    nodes.every(
      (id) =>
        isOutOfReach(scene, scene.branch.moments[fork]!.world, witness, id) &&
        !isOutOfReach(scene, scene.world, witness, id),
    ),
  ),
  define(
    tolerance.quorumCount,
    ({ node, reach: { need, present } }, scene) =>
      isDeclared(scene, node, need) &&
      isSameValue(reached(scene, node, { voters: need.voters }), present) &&
      present.length >= need.needed,
  ),
  define(
    tolerance.quorumRestored,
    ({ nodes, reach: { node: witness, present: quorum } }, scene, { fork }) => {
      const hasQuorum = (then: Scene, { node, needs }: Collector): boolean =>
        !answersNobody(then, then.world, node) &&
        needs.every((need) => reached(then, node, need).length >= need.needed);
      const before = sceneOf(scene, fork);
      return (
        !collectorsOf(scene.protocol, before.world).some((one) => hasQuorum(before, one)) &&
        nodes.every((id) => quorum.includes(id) && isOutOfReach(scene, before.world, witness, id)) &&
        needsOf(scene.protocol, scene.world, nodeOf(scene.world, witness)).some(
          (need) => isSameValue(reached(scene, witness, need), quorum) && quorum.length >= need.needed,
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
  define(tolerance.fallsBehind, ({ nodes }, scene, { withAction }) =>
    nodes.every(
      (id) =>
        scene.protocol.facts.log(nodeOf(latest(withAction()).world, id))!.last <
        Math.max(...scene.world.nodes.map((node) => scene.protocol.facts.log(node)?.last ?? 0)),
    ),
  ),
  define(tolerance.bound, ({ shown, hasLosses }, scene) => {
    const { protocol, world, moment } = scene;
    const lost = pastOf(scene).filter((one) => endOf(one) === 'lost');
    return (
      moment.broken.length === 0 &&
      isSameValue(protocol.viewModel.faultBound!(world, moment.history), shown) &&
      hasLosses === lost.some(({ message }) => !(message!.from in world.byzantine))
    );
  }),
  define(tolerance.whyTolerated, (_, scene) => isSound(scene)),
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
    ({ trial: { probe, from }, servers }, scene) =>
      servers.every((id) =>
        scene.branch.moments
          .slice(from)
          .some(
            (one) =>
              endOf(one) === 'delivered' && one.message!.from === id && one.message!.to === probe!.node,
          ),
      ) &&
      makesProgress(
        copyOf(scene, from),
        nodeOf(scene.world, probe!.node).kind === 'client' ? [probe!.node] : undefined,
      ),
  ),
  define(requests.strandedClients, ({ nodes, isAlone }, scene) =>
    nodes.every(
      (id) =>
        staysStuck(scene, [id]) &&
        (!isAlone ||
          scene.world.nodes.every(
            (node) => node.kind === 'client' || isOutOfReach(scene, scene.world, id, node.id),
          )),
    ),
  ),
  define(requests.nobodyWaits, (_, { protocol, world }) =>
    protocol.waiting!(world).every((id) => !isActive(nodeOf(world, id)) || id in world.byzantine),
  ),
  define(requests.nobodyRuns, (_, scene) =>
    scene.world.nodes.every(({ up, faults }) => !up || faults?.pausedAt !== undefined),
  ),
  define(requests.noClient, (_, { world }) => nodesOf(world, 'client').every((node) => !isActive(node))),
  define(decisions.settled, ({ chosen, groups }, scene) =>
    chosen.length === 0
      ? groups
          .flat()
          .every(({ owner, value }) => isSameValue(factsAt(scene, scene.world, owner!).decision, value))
      : chosen.every((one) =>
          eventsAfter(scene, pastOf(scene)[0]!.index, scene.index).some(
            ({ kind, value }) => kind === 'chosen' && isSameValue(value, one),
          ),
        ),
  ),
  define(decisions.cannotChange, (_, scene) => {
    // Everybody comes back, and a new value is asked for.
    const later = copyOf(scene);
    act(later, { kind: 'heal' });
    for (const node of scene.world.nodes)
      if (!isActive(node)) act(later, { kind: node.up ? 'resume' : 'restart', node: node.id });
    for (const probe of probesOf(later, latest(later).world).slice(0, 1)) act(later, probe);
    advance(later, Infinity, LONG / 4);
    return isSound(scene) && latest(later).broken.length === 0;
  }),
  define(decisions.tooLate, (_, scene, { fork, withAction, without }) =>
    [withAction(), without()].every((run) =>
      decisionsIn(run).every(
        (value, i) =>
          value === undefined ||
          scene.world.nodes[i]!.id in scene.world.byzantine ||
          isSameValue(value as object, decisionsIn(copyOf(scene, fork))[i] as object),
      ),
    ),
  ),

  define(stalls.halted, (_, scene) => staysStuck(scene, [])),
  define(stalls.unserved, ({ unserved }, scene) => staysStuck(scene, unserved)),
  define(
    stalls.shortfall,
    ({ reach: { node, need, present } }, scene) =>
      isDeclared(scene, node, need) &&
      isSameValue(reached(scene, node, need), present) &&
      present.length < need.needed,
  ),
  define(stalls.noCollector, (_, scene) =>
    collectorsOf(scene.protocol, scene.world).every(({ node }) => answersNobody(scene, scene.world, node)),
  ),
  define(
    stalls.stranded,
    ({ nodes, quorum }, scene) =>
      nodes.length > 0 &&
      quorum.every(
        (id) =>
          nodes.every((node) => isOutOfReach(scene, scene.world, node, id)) &&
          !answersNobody(scene, scene.world, id),
      ),
  ),
  define(stalls.unreachable, ({ wait: { node }, absent }, scene) =>
    absent.every((one) => isOutOfReach(scene, scene.world, node, one.node)),
  ),
  define(stalls.networkStopped, ({ blockage }, { world }) =>
    blockage.kind === 'total loss' ? world.network.loss === 1 : world.held,
  ),
  define(stalls.idle, (_, scene) => !tick(copyOf(scene, scene.index))),
  define(
    stalls.unreliable,
    ({ liars, count }, scene) =>
      liars.every((id) => id in scene.world.byzantine) &&
      (!count ||
        (count.correct.length < count.need.needed &&
          isDeclared(scene, count.correct[0]!, count.need) &&
          count.correct.some((node) =>
            isSameValue(
              reached(scene, node, count.need).filter((id) => !(id in scene.world.byzantine)),
              count.correct,
            ),
          ))),
  ),
  define(stalls.mustWait, (_, scene) => isSound(scene)),
  define(stalls.noResult, ({ undecided }, scene) =>
    undecided.every((id) => factsAt(scene, scene.world, id).decision === undefined),
  ),
  define(stalls.pending, ({ forecast: { unserved, from, probe } }, scene) =>
    unserved.length === 0
      ? scene.world.nodes.some(({ id }) => factsAt(scene, scene.world, id).isElecting)
      : unserved.every(
          (id) =>
            (id === probe?.node && nodeOf(scene.world, id).kind !== 'client') ||
            scene.protocol.waiting!(scene.world).includes(id) ||
            scene.branch.moments.slice(from).some((one) => isAbort(one) && one.fired[0]!.node === id),
        ),
  ),
  define(repetition.keepsRising, ({ nodes, forecast: { from } }, scene) =>
    nodes.every(
      (id) =>
        factsAt(scene, scene.world, id).epoch! >=
          factsAt(scene, scene.branch.moments[from]!.world, id).epoch! + 2 &&
        timeoutsAt(scene, from, id).length > 1,
    ),
  ),
  define(
    repetition.keepsAsking,
    ({ node, type, forecast: { from } }, scene) =>
      timeoutsAt(scene, from, node).filter(({ world }) =>
        world.inFlight.some((one) => one.from === node && one.body.type === type && one.sentAt === world.now),
      ).length > 1 &&
      (scene.protocol.waiting?.(scene.world).includes(node) ?? true),
  ),
  define(repetition.givesUp, ({ nodes }, scene) =>
    nodes.every(
      (id) => factsAt(scene, scene.world, id).isElecting && isSameValue(nodeOf(scene.world, id).timers, {}),
    ),
  ),
  define(stalls.noOtherQuorum, ({ nodes }, scene) =>
    nodes.every((id) =>
      needsOf(scene.protocol, scene.world, nodeOf(scene.world, id)).some(
        (need) => reached(scene, id, need).length < need.needed,
      ),
    ),
  ),
  define(
    stalls.notAsked,
    ({ node }, scene) =>
      !answersNobody(scene, scene.world, node) &&
      !pastOf(scene).some(({ action }) => action?.kind === 'command' && action.node === node) &&
      needsOf(scene.protocol, scene.world, nodeOf(scene.world, node)).every(
        (need) => reached(scene, node, need).length >= need.needed,
      ),
  ),
  define(
    stalls.lackedQuorum,
    (_, scene, { fork }) =>
      scene.index === fork &&
      collectorsOf(scene.protocol, scene.world).every(
        ({ node, needs }) =>
          answersNobody(scene, scene.world, node) ||
          needs.some((need) => reached(scene, node, need).length < need.needed),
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
  define(
    stalls.poorNetwork,
    ({ loss, delay }, { world: { network } }) =>
      loss === network.loss && (delay === false ? loss > 0 : delay === network.latencyMax),
  ),
  define(stalls.repairs, ({ repair }, scene) => {
    const after = (actions: readonly Parameters<typeof act>[1][]): Run => {
      const run = copyOf(scene, scene.index);
      for (const action of actions) act(run, action);
      return run;
    };
    if (repair.kind === 'found') return repair.alternatives.every((action) => makesProgress(after([action])));
    const stopped = scene.world.nodes.filter((node) => !isActive(node));
    const run = after([
      { kind: 'heal' },
      ...stopped.map(({ id, up }) => ({ kind: up ? 'resume' : 'restart', node: id }) as const),
    ]);
    advance(run, Infinity, LONG / 4);
    return !makesProgress(run);
  }),
  define(waits, ({ node, wait }, scene) => {
    const { role, isElecting, decision } = factsAt(scene, scene.world, node);
    if (wait) return 'needed' in wait ? wait.had.length < wait.needed : wait.missing.length > 0;
    return (
      isElecting ||
      ['blocked', 'recovering'].includes(role) ||
      (scene.protocol.waiting?.(scene.world).includes(node) ?? decision === undefined)
    );
  }),
  define(absence, ({ node, found }, scene) =>
    found.every((one) => isOutOfReach(scene, scene.world, node, one.node)),
  ),
  define(waitEnds, ({ node, since, isDefeated }, scene) => {
    const rest = copyOf(scene, since);
    if (latest(rest).world.held) act(rest, { kind: 'hold', held: false });
    advance(rest, Infinity, scene.index - latest(rest).index);
    const { world, action, fired } = latest(rest);
    const replies = eventsAfter(scene, since, scene.index).filter(
      ({ kind, subject }) => (kind === 'answered' || kind === 'completed') && subject === node,
    );
    const waitsIn = (one: typeof world): object => [
      waitsOf(scene.protocol, one, node).map(({ awaits, position }) => [awaits, position]),
      scene.protocol.waiting?.(one).includes(node),
      factsAt(rest, one, node),
      scene.protocol.facts.log(nodeOf(one, node))?.committed,
      Object.keys(nodeOf(one, node).timers),
    ];
    return (
      isSameValue(action, scene.moment.action) &&
      fired[0]?.node === node &&
      replies.every(({ index }) => index === scene.index) &&
      (!factsAt(scene, scene.branch.moments[since]!.world, node).isElecting ||
        scene.branch.moments
          .slice(since, scene.index)
          .every((one) => factsAt(scene, one.world, node).isElecting)) &&
      (!isDefeated || factsAt(rest, world, node).role === 'follower') &&
      (replies.length > 0 || !isSameValue(waitsIn(world), waitsIn(scene.branch.moments[since]!.world)))
    );
  }),

  // It says that the claim before it is also true of the run without the action.
  define(anyway, (_, scene, { without, previous, fork }) => {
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
        hasLongWait(without(), fork, scene.world.now) ||
        (probe !== undefined && staysStuck(other, [probe.node]))
      );
    }
    return staysStuck(other, previous!.kind === stalls.unserved.kind ? terms.unserved! : []);
  }),
];
