/** What the claims about an action's effects, about leaders and about dropped messages mean. */
import { isSameValue, leadersOf } from '../../../src/engine/facts.ts';
import { isActive } from '../../../src/engine/node-faults.ts';
import { isCut, nodeOf, nodesOf, type World } from '../../../src/engine/world.ts';
import type { Scene } from '../../../src/playback/explanation/claims/claim.ts';
import * as effects from '../../../src/playback/explanation/claims/effects.ts';
import * as sameness from '../../../src/playback/explanation/claims/sameness.ts';
import * as leadership from '../../../src/playback/explanation/claims/leadership.ts';
import * as links from '../../../src/playback/explanation/claims/links.ts';
import * as losses from '../../../src/playback/explanation/claims/losses.ts';
import { latest, type Run } from '../../../src/simulator/drivers/run.ts';
import { endOf, type MessageRecord } from '../../../src/simulator/timeline/messages.ts';
import type { Moment } from '../../../src/simulator/timeline/timeline.ts';
import {
  answersNobody,
  define,
  type Definition,
  type Evidence,
  eventsAfter,
  factsAt,
  isOutOfReach,
  momentOf,
  pastOf,
  valueAt,
} from './plain.ts';

const deliveryOf = ({ branch }: Run, { message, sent }: MessageRecord): Moment | undefined =>
  branch.moments
    .slice(sent.index)
    .find((one) => one.message?.id === message.id && endOf(one) === 'delivered');

const leadsAt = (run: Run, { world }: Moment, id: string): boolean => factsAt(run, world, id).leads;

const wasElected = (scene: Scene, id: string): boolean => {
  const [was, is] = [scene.branch.moments[scene.index - 1]!, scene.moment].map(({ world }) =>
    factsAt(scene, world, id),
  );
  return is!.leads && (!was!.leads || was!.epoch !== is!.epoch);
};

/** Both runs end with the same decisions, or whatever `read` finds at a node, other than at these nodes. */
function endAlike(
  { withAction, without }: Evidence,
  except: readonly string[],
  read = (run: Run, world: World, id: string): unknown => factsAt(run, world, id).decision,
): boolean {
  const [mine, theirs] = [withAction(), without()].map((run) => {
    const { world } = latest(run);
    return world.nodes
      .filter(
        (node) =>
          !except.includes(node.id) &&
          isActive(nodeOf(latest(withAction()).world, node.id)) &&
          isActive(nodeOf(latest(without()).world, node.id)) &&
          !(node.id in latest(withAction()).world.byzantine),
      )
      .map(({ id, kind }) => (kind === 'client' ? undefined : read(run, world, id)));
  });
  return JSON.stringify(mine) === JSON.stringify(theirs);
}

export const EFFECTS: readonly Definition[] = [
  define(effects.broughtAbout, ({ difference, compared }, scene, { fork, without }) =>
    difference.actual.every(
      (one) =>
        momentOf(scene, fork, one) &&
        (compared.futures.actions.length === 0 ||
          (momentOf(without(), fork, one)?.world.now ?? Infinity) > scene.world.now ||
          // The workload may later make a request with the same text as the user's, or at the same client.
          compared.futures.actions.some(
            ({ action: own }) =>
              own!.kind === 'command' &&
              without()
                .branch.moments.slice(fork + 1, momentOf(without(), fork, one)!.index + 1)
                .some(
                  ({ by, action }) =>
                    by === 'workload' &&
                    action!.kind === 'command' &&
                    (one.kind === 'answered' ? action.node === own.node : action.command === own.command),
                ),
          )),
    ),
  ),
  define(effects.prevented, ({ difference, within }, scene, { fork, withAction, without }) =>
    difference.baseline.every(
      (one) =>
        momentOf(without(), fork, one) &&
        (momentOf(withAction(), fork, one)?.world.now ?? Infinity) >
          (within
            ? scene.branch.moments[fork]!.world.now + within
            : one.owner === undefined
              ? scene.world.now
              : Number.MAX_VALUE),
    ),
  ),
  define(effects.inNoLog, ({ difference: { baseline } }, scene) =>
    scene.world.nodes.every(({ id }) =>
      Array.from({ length: baseline[0]!.positions![0]! + 50 }, (_, at) =>
        valueAt(scene, scene.world, id, at),
      ).every((value) => !isSameValue(value, baseline[0]!.value)),
    ),
  ),
  define(effects.notOtherwise, ({ difference }, scene, { fork, without }) =>
    difference.actual.every(
      (one) => (momentOf(without(), fork, one)?.world.now ?? Infinity) > scene.world.now,
    ),
  ),
  define(effects.otherwise, ({ difference }, _, { fork, without }) =>
    difference.baseline.every((one) => momentOf(without(), fork, one)),
  ),
  define(
    effects.replaced,
    ({ difference: { actual, baseline } }, scene, { fork, without }) =>
      actual.every((one) => momentOf(scene, fork, one)) &&
      baseline.every((one) => momentOf(without(), fork, one)) &&
      !isSameValue([actual[0]!.value, actual[0]!.epoch], [baseline[0]!.value, baseline[0]!.epoch]),
  ),
  define(effects.shifted, ({ difference: { actual, delay } }, scene, { fork, without }) => {
    const [mine, theirs] = [scene, without()].map((run) => momentOf(run, fork, actual[0]!)?.world.now ?? NaN);
    return Math.abs(mine! - theirs! - delay) < 0.5;
  }),
  define(sameness.allTheSame, ({ difference }, scene, { fork, without }) =>
    difference.actual.every((one) => momentOf(scene, fork, one) && momentOf(without(), fork, one)),
  ),
  define(sameness.nothingChanges, (_, scene, evidence) => {
    const [mine, theirs] = [evidence.withAction(), evidence.without()].map((run) => {
      const { cuts, off, byzantine, nodes } = latest(run).world;
      const leaders = eventsAfter(run, evidence.fork).filter(
        ({ kind, index }) => kind === 'elected' && run.branch.moments[index]!.world.now <= scene.world.now,
      );
      return [cuts, off, byzantine, nodes.map(isActive), leaders.at(-1)?.subject];
    });
    return isSameValue(mine, theirs) && endAlike(evidence, []);
  }),
  define(sameness.sameResults, ({ except, isCalm, hasRequests }, _, evidence) =>
    endAlike(evidence, except, (run, world, id) => {
      const { decision, vote, leads, epoch } = factsAt(run, world, id);
      const log = run.protocol.facts.log(nodeOf(world, id));
      // Requests that come later differ by their timing, and who wins a later election by chance.
      const committed = hasRequests ? undefined : log && valueAt(run, world, id, log.committed);
      // The number of elections that a minority holds in vain is no result.
      const isFutile = world.nodes.some((node) => {
        const facts = factsAt(run, world, node.id);
        return facts.isElecting && facts.epoch === epoch;
      });
      return [decision, committed, ...(isCalm && !isFutile ? [leads, epoch, hasRequests || vote] : [])];
    }),
  ),

  define(sameness.suspicions, ({ count, usual, until }, _, { fork, withAction, without }) =>
    isSameValue(
      [withAction(), without()].map(
        (run) =>
          eventsAfter(run, fork).filter(
            ({ kind, index }) => kind === 'suspected' && run.branch.moments[index]!.world.now <= until,
          ).length,
      ),
      [count, usual],
    ),
  ),
  define(
    sameness.atRisk,
    ({ rules, property }, { protocol, world, moment }) =>
      rules.some((id) => world.off.includes(id) && protocol.switches[id]!.breaks.includes(property)) &&
      moment.broken.every((one) => one.property !== property),
  ),

  define(
    leadership.takesOver,
    ({ leader, old }, scene) =>
      leader !== old &&
      wasElected(scene, leader) &&
      pastOf(scene)
        .slice(0, -1)
        .flatMap(({ world }) => world.nodes.map(({ id, up }) => ({ ...factsAt(scene, world, id), id, up })))
        .filter(({ leads, up }) => leads && up)
        .sort((a, b) => b.epoch! - a.epoch!)
        .some(({ id, epoch }, _, [newest]) => id === old && epoch === newest!.epoch),
  ),
  define(
    leadership.wins,
    ({ leader, supporters, epoch }, scene) =>
      wasElected(scene, leader) &&
      factsAt(scene, scene.world, leader).epoch === epoch &&
      supporters.every((id) =>
        pastOf(scene).some(
          (one) =>
            endOf(one) === 'delivered' &&
            one.message!.from === id &&
            one.message!.to === leader &&
            one.message!.body.type === scene.moment.message!.body.type &&
            !scene.protocol.facts.isRefusal(one.message!, one.world),
        ),
      ),
  ),
  define(leadership.remainsLeader, ({ leader, since }, scene) =>
    scene.branch.moments.slice(since, scene.index + 1).every((one) => leadsAt(scene, one, leader)),
  ),
  define(
    leadership.missesLeader,
    ({ node, old }, scene) =>
      scene.moment.action?.kind === 'fire' &&
      scene.moment.action.node === node &&
      pastOf(scene).some((one) => leadsAt(scene, one, old)) &&
      (answersNobody(scene, scene.world, old) ||
        isCut(scene.world, old, node) ||
        old in scene.world.byzantine),
  ),
  define(leadership.higherEpoch, ({ leader, rival, epoch }, scene) => {
    const before = scene.branch.moments[scene.index - 1]!;
    return (
      scene.moment.message?.from === rival &&
      leadsAt(scene, before, leader) &&
      !leadsAt(scene, scene.moment, leader) &&
      factsAt(scene, before.world, leader).epoch! < epoch &&
      factsAt(scene, scene.world, rival).epoch! >= epoch
    );
  }),
  define(
    leadership.staleLeader,
    ({ stale, newest, hasHeard }, scene) =>
      (hasHeard ||
        !pastOf(scene).some(
          (one) =>
            endOf(one) === 'delivered' &&
            one.message!.to === stale.id &&
            one.message!.from === newest.id &&
            pastOf(scene).some(
              ({ world }) =>
                world.now < one.message!.sentAt && factsAt(scene, world, newest.id).epoch === newest.epoch,
            ),
        )) &&
      leadsAt(scene, scene.moment, stale.id) &&
      leadsAt(scene, scene.moment, newest.id) &&
      factsAt(scene, scene.world, stale.id).epoch! < newest.epoch,
  ),
  define(
    leadership.awaitsRequest,
    (_, scene, { fork, withAction }) =>
      latest(withAction()).index === scene.index &&
      !eventsAfter(scene, fork).some(({ kind }) => kind === 'elected'),
  ),
  define(
    leadership.restless,
    (_, scene, { fork }) =>
      new Set(
        scene.branch.moments
          .slice(fork)
          .flatMap(({ world }) => leadersOf(scene.protocol.facts, world).map(({ epoch }) => epoch)),
      ).size >= 4,
  ),
  define(leadership.skipsTurn, ({ epoch, absent: [absent] }, scene) => {
    const leader = scene.moment.fired[0]!.node;
    const replicas = nodesOf(scene.world, nodeOf(scene.world, leader).kind);
    return (
      replicas[epoch % replicas.length]!.id === absent!.node &&
      isOutOfReach(scene, scene.world, leader, absent!.node) &&
      factsAt(scene, scene.world, leader).epoch! > epoch &&
      !pastOf(scene).some(({ world }) =>
        leadersOf(scene.protocol.facts, world).some((one) => one.epoch === epoch),
      )
    );
  }),
  define(
    leadership.triedFirst,
    ({ nodes, winner }, scene, { fork }) =>
      wasElected(scene, winner) &&
      nodes.every(
        (id) =>
          scene.branch.moments
            .slice(fork, scene.index)
            .some(({ world }) => factsAt(scene, world, id).isElecting) &&
          !eventsAfter(scene, fork, scene.index).some(
            ({ kind, subject }) => kind === 'elected' && subject === id,
          ),
      ),
  ),
  define(leadership.electsAlone, ({ node, since }, scene, { fork, withAction }) => {
    const [was, is] = [fork, since].map((index) => factsAt(scene, scene.branch.moments[index]!.world, node));
    return (
      !was!.isElecting &&
      is!.isElecting &&
      scene.world.cuts.some(Boolean) &&
      !eventsAfter(withAction(), since).some(
        ({ kind, subject }) => kind === 'elected' && !isOutOfReach(scene, scene.world, node, subject!),
      )
    );
  }),
  define(leadership.awaitsOwnEntry, ({ node, position, epoch }, scene) => {
    const log = scene.protocol.facts.log(nodeOf(scene.world, node))!;
    return (
      leadsAt(scene, scene.moment, node) &&
      log.committed < position &&
      log.entry(position)!.epoch === epoch &&
      log.entry(log.last)!.epoch < factsAt(scene, scene.world, node).epoch!
    );
  }),
  define(leadership.neverWins, ({ nodes }, scene, { fork }) =>
    nodes.every(
      (id) =>
        factsAt(scene, scene.world, id).epoch! >
          factsAt(scene, scene.branch.moments[fork]!.world, id).epoch! &&
        !eventsAfter(scene, fork).some(({ kind, subject }) => kind === 'elected' && subject === id),
    ),
  ),

  define(
    links.neverArrives,
    ({ first: { message, sent }, receivers, isNext, isAgain }, scene, { fork, withAction, without }) =>
      // The “next” message follows one of its type that arrived. One that is “resent” repeats what its sender sent before.
      (!isNext ||
        pastOf(scene).some(
          (one) =>
            endOf(one) === 'delivered' &&
            one.message!.from === message.from &&
            receivers.includes(one.message!.to) &&
            one.message!.body.type === message.body.type,
        )) &&
      (!isAgain ||
        pastOf(scene).some(({ world }) =>
          world.inFlight.some(
            (one) =>
              one.from === message.from && one.sentAt < message.sentAt && isSameValue(one.body, message.body),
          ),
        )) &&
      receivers.every(
        (id) =>
          [withAction(), without()]
            .map(({ branch }) =>
              branch.moments.slice(fork + 1).some(
                (one) =>
                  endOf(one) === 'delivered' &&
                  // What was already in flight comes before a “next” message that is sent after the action.
                  !(
                    isNext &&
                    sent.index > fork &&
                    branch.moments[fork]!.world.inFlight.some((old) => old.id === one.message!.id)
                  ) &&
                  one.message!.from === message.from &&
                  one.message!.to === id &&
                  one.message!.body.type === message.body.type,
              ),
            )
            .join() === 'false,true',
      ),
  ),
  define(links.neverExpires, ({ node, toward }, scene, { fork, withAction, without }) => {
    const fires = ({ action }: Moment): boolean => action!.kind === 'fire' && action.node === node;
    return (
      !isActive(nodeOf(scene.world, node)) &&
      without()
        .branch.moments.slice(fork + 1, toward.index + 1)
        .some(fires) &&
      !withAction()
        .branch.moments.slice(fork + 1)
        .some(fires)
    );
  }),
  define(links.asksInVain, ({ node, absent, trial: { from } }, scene) => {
    const { inFlight, now } = scene.branch.moments[from]!.world;
    return (
      absent.every(
        (one) =>
          isOutOfReach(scene, scene.world, node, one.node) &&
          inFlight.some((sent) => sent.from === node && sent.to === one.node && sent.sentAt === now),
      ) &&
      scene.branch.moments.slice(from).some(({ action }) => action!.kind === 'fire' && action.node === node)
    );
  }),
  define(links.hadFinished, ({ client }, scene, { fork }) => {
    const waiting = pastOf({ branch: scene.branch, index: fork }).map(({ world }) =>
      scene.protocol.waiting!(world),
    );
    return waiting.at(-1)!.length === 0 && waiting.some((nodes) => nodes.includes(client));
  }),
  define(links.goesUnanswered, ({ failed }, scene) => failed.every((one) => !deliveryOf(scene, one))),
  define(
    links.sentInTime,
    ({ message }, scene, { fork }) =>
      deliveryOf(scene, message) !== undefined &&
      scene.branch.moments
        .slice(0, fork + 1)
        .some(({ world }) => world.inFlight.some(({ id }) => id === message.message.id)),
  ),
  define(
    links.sendsNothing,
    ({ nodes, onlyListen }, scene, { fork, without }) =>
      (!onlyListen ||
        pastOf(scene).every(({ world }) => world.inFlight.every(({ from }) => !nodes.includes(from)))) &&
      !without()
        .branch.moments.slice(fork + 1)
        .some(
          (one) =>
            one.world.now <= scene.world.now &&
            endOf(one) !== undefined &&
            one.message!.from !== one.message!.to &&
            nodes.includes(one.message!.from),
        ),
  ),
  define(links.alreadyOut, ({ nodes, witness, obstacle }, scene, { fork }) => {
    const { world } = scene.branch.moments[fork]!;
    const wordsFor = (id: string): readonly unknown[] => [
      !nodeOf(world, id).up && 'down',
      nodeOf(world, id).faults?.pausedAt !== undefined && 'paused',
      world.byzantine[id] === 'stays silent' && 'silent',
      factsAt(scene, world, id).role,
    ];
    return nodes.every(
      (id) =>
        isOutOfReach(scene, world, witness, id) &&
        (obstacle === undefined || wordsFor(id).includes(obstacle)),
    );
  }),

  define(losses.madeUpFor, ({ losses: all }, scene, { without }) =>
    all.every(
      ({ dropped, replacement }) =>
        !deliveryOf(scene, dropped) &&
        deliveryOf(without(), dropped) &&
        (replacement.message.from !== dropped.message.from ||
          replacement.message.sentAt >= dropped.message.sentAt) &&
        deliveryOf(scene, replacement)!.index > dropped.ended!.index,
    ),
  ),
  define(losses.retry, ({ root, timer, since, higher }, scene) => {
    const { action, world, index } = scene.branch.moments[root.sent.index]!;
    return (
      index > since &&
      action?.kind === 'fire' &&
      action.timer === timer &&
      action.node === root.message.from &&
      world.inFlight.some(({ id }) => id === root.message.id) &&
      (higher === undefined || factsAt(scene, world, action.node).epoch === higher)
    );
  }),
  define(
    losses.arrivesLater,
    ({ dropped, replacement, delay }, scene, { without }) =>
      Math.abs(
        deliveryOf(scene, replacement)!.world.now - deliveryOf(without(), dropped)!.world.now - delay,
      ) <= 0.5,
  ),
  define(
    losses.anotherQuorum,
    ({ node, members, need, messages, dropped: { message } }, scene) =>
      members.length >= need.needed &&
      !members.includes(node === message.to ? message.from : message.to) &&
      members.every(
        (id) =>
          need.voters.includes(id) &&
          (id === node ||
            messages.some(
              (one) => one.message.from === id && one.message.to === node && deliveryOf(scene, one),
            )),
      ),
  ),
  define(losses.harmlessCopy, (_, scene) => {
    const { to, body } = scene.moment.message!;
    return (
      pastOf(scene).filter(
        (one) => endOf(one) === 'delivered' && one.message!.to === to && isSameValue(one.message!.body, body),
      ).length > 1 &&
      isSameValue(
        factsAt(scene, scene.world, to),
        factsAt(scene, scene.branch.moments[scene.index - 1]!.world, to),
      )
    );
  }),
  define(losses.forAnother, ({ dropped, node }, scene) =>
    dropped.every((one) => !deliveryOf(scene, one) && one.message.to !== node),
  ),
  define(losses.refusedAnyway, ({ dropped }, { protocol }, { without }) => {
    const { world } = deliveryOf(without(), dropped)!;
    const { from, to } = dropped.message;
    return world.inFlight.some(
      (one) =>
        one.from === to &&
        one.to === from &&
        one.sentAt === world.now &&
        protocol.facts.isRefusal(one, world),
    );
  }),
  define(
    losses.doomed,
    ({ dropped, absent, isHeld }, scene, { without }) =>
      !deliveryOf(without(), dropped) &&
      (!isHeld || nodeOf(scene.world, dropped.message.to).faults?.pausedAt !== undefined) &&
      (isHeld || latest(without()).world.inFlight.every(({ id }) => id !== dropped.message.id)) &&
      absent.every(({ node }) => isOutOfReach(scene, dropped.ended!.world, dropped.message.from, node)),
  ),
  define(losses.redundant, ({ dropped }, _, { without }) => {
    const { index, world } = deliveryOf(without(), dropped)!;
    const before = without().branch.moments[index - 1]!.world;
    return (
      world.inFlight.length < before.inFlight.length &&
      isSameValue(
        nodeOf(world, dropped.message.to).state as object,
        nodeOf(before, dropped.message.to).state as object,
      )
    );
  }),
];
