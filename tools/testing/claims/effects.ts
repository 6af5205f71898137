/** What the claims about an action's effects, about leaders and about dropped messages mean. */
import { isSameValue, leadersOf } from '../../../src/engine/facts.ts';
import { isActive } from '../../../src/engine/node-faults.ts';
import { isCut, nodeOf, nodesOf, type World } from '../../../src/engine/world.ts';
import type { RunContext } from '../../../src/playback/explanation/claims/claim.ts';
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

const wasElected = (context: RunContext, id: string): boolean => {
  const [was, is] = [context.branch.moments[context.index - 1]!, context.moment].map(({ world }) =>
    factsAt(context, world, id),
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
  define(effects.broughtAbout, ({ difference, compared }, context, { fork, without }) =>
    difference.actual.every(
      (one) =>
        momentOf(context, fork, one) &&
        (compared.futures.actions.length === 0 ||
          (momentOf(without(), fork, one)?.world.now ?? Infinity) > context.world.now ||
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
  define(effects.prevented, ({ difference, within }, context, { fork, withAction, without }) =>
    difference.baseline.every(
      (one) =>
        momentOf(without(), fork, one) &&
        (momentOf(withAction(), fork, one)?.world.now ?? Infinity) >
          (within
            ? context.branch.moments[fork]!.world.now + within
            : one.owner === undefined
              ? context.world.now
              : Number.MAX_VALUE),
    ),
  ),
  define(effects.inNoLog, ({ difference: { baseline } }, context) =>
    context.world.nodes.every(({ id }) =>
      Array.from({ length: baseline[0]!.positions![0]! + 50 }, (_, at) =>
        valueAt(context, context.world, id, at),
      ).every((value) => !isSameValue(value, baseline[0]!.value)),
    ),
  ),
  define(effects.notOtherwise, ({ difference }, context, { fork, without }) =>
    difference.actual.every(
      (one) => (momentOf(without(), fork, one)?.world.now ?? Infinity) > context.world.now,
    ),
  ),
  define(effects.otherwise, ({ difference }, _, { fork, without }) =>
    difference.baseline.every((one) => momentOf(without(), fork, one)),
  ),
  define(
    effects.replaced,
    ({ difference: { actual, baseline } }, context, { fork, without }) =>
      actual.every((one) => momentOf(context, fork, one)) &&
      baseline.every((one) => momentOf(without(), fork, one)) &&
      !isSameValue([actual[0]!.value, actual[0]!.epoch], [baseline[0]!.value, baseline[0]!.epoch]),
  ),
  define(effects.shifted, ({ difference: { actual, delay } }, context, { fork, without }) => {
    const [mine, theirs] = [context, without()].map(
      (run) => momentOf(run, fork, actual[0]!)?.world.now ?? NaN,
    );
    return Math.abs(mine! - theirs! - delay) < 0.5;
  }),
  define(sameness.allTheSame, ({ difference }, context, { fork, without }) =>
    difference.actual.every((one) => momentOf(context, fork, one) && momentOf(without(), fork, one)),
  ),
  define(sameness.nothingChanges, (_, context, evidence) => {
    const [mine, theirs] = [evidence.withAction(), evidence.without()].map((run) => {
      const { cuts, off, byzantine, nodes } = latest(run).world;
      const leaders = eventsAfter(run, evidence.fork).filter(
        ({ kind, index }) => kind === 'elected' && run.branch.moments[index]!.world.now <= context.world.now,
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

  define(sameness.suspicions, ({ count, usual, endsAt }, _, { fork, withAction, without }) =>
    isSameValue(
      [withAction(), without()].map(
        (run) =>
          eventsAfter(run, fork).filter(
            ({ kind, index }) => kind === 'suspected' && run.branch.moments[index]!.world.now <= endsAt,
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
    ({ leader, old }, context) =>
      leader !== old &&
      wasElected(context, leader) &&
      pastOf(context)
        .slice(0, -1)
        .flatMap(({ world }) => world.nodes.map(({ id, up }) => ({ ...factsAt(context, world, id), id, up })))
        .filter(({ leads, up }) => leads && up)
        .sort((a, b) => b.epoch! - a.epoch!)
        .some(({ id, epoch }, _, [newest]) => id === old && epoch === newest!.epoch),
  ),
  define(
    leadership.wins,
    ({ leader, supporters, epoch }, context) =>
      wasElected(context, leader) &&
      factsAt(context, context.world, leader).epoch === epoch &&
      supporters.every((id) =>
        pastOf(context).some(
          (one) =>
            endOf(one) === 'delivered' &&
            one.message!.from === id &&
            one.message!.to === leader &&
            one.message!.body.type === context.moment.message!.body.type &&
            !context.protocol.facts.isRefusal(one.message!, one.world),
        ),
      ),
  ),
  define(leadership.remainsLeader, ({ leader, since }, context) =>
    context.branch.moments.slice(since, context.index + 1).every((one) => leadsAt(context, one, leader)),
  ),
  define(
    leadership.missesLeader,
    ({ node, old }, context) =>
      context.moment.action?.kind === 'fire' &&
      context.moment.action.node === node &&
      pastOf(context).some((one) => leadsAt(context, one, old)) &&
      (answersNobody(context, context.world, old) ||
        isCut(context.world, old, node) ||
        old in context.world.byzantine),
  ),
  define(leadership.higherEpoch, ({ leader, rival, epoch }, context) => {
    const before = context.branch.moments[context.index - 1]!;
    return (
      context.moment.message?.from === rival &&
      leadsAt(context, before, leader) &&
      !leadsAt(context, context.moment, leader) &&
      factsAt(context, before.world, leader).epoch! < epoch &&
      factsAt(context, context.world, rival).epoch! >= epoch
    );
  }),
  define(
    leadership.staleLeader,
    ({ stale, newest, hasHeard }, context) =>
      (hasHeard ||
        !pastOf(context).some(
          (one) =>
            endOf(one) === 'delivered' &&
            one.message!.to === stale.id &&
            one.message!.from === newest.id &&
            pastOf(context).some(
              ({ world }) =>
                world.now < one.message!.sentAt && factsAt(context, world, newest.id).epoch === newest.epoch,
            ),
        )) &&
      leadsAt(context, context.moment, stale.id) &&
      leadsAt(context, context.moment, newest.id) &&
      factsAt(context, context.world, stale.id).epoch! < newest.epoch,
  ),
  define(
    leadership.awaitsRequest,
    (_, context, { fork, withAction }) =>
      latest(withAction()).index === context.index &&
      !eventsAfter(context, fork).some(({ kind }) => kind === 'elected'),
  ),
  define(
    leadership.restless,
    (_, context, { fork }) =>
      new Set(
        context.branch.moments
          .slice(fork)
          .flatMap(({ world }) => leadersOf(context.protocol.facts, world).map(({ epoch }) => epoch)),
      ).size >= 4,
  ),
  define(leadership.skipsTurn, ({ epoch, absent: [absent] }, context) => {
    const leader = context.moment.fired[0]!.node;
    const replicas = nodesOf(context.world, nodeOf(context.world, leader).kind);
    return (
      replicas[epoch % replicas.length]!.id === absent!.node &&
      isOutOfReach(context, context.world, leader, absent!.node) &&
      factsAt(context, context.world, leader).epoch! > epoch &&
      !pastOf(context).some(({ world }) =>
        leadersOf(context.protocol.facts, world).some((one) => one.epoch === epoch),
      )
    );
  }),
  define(leadership.electsAlone, ({ node, since }, context, { fork, withAction }) => {
    const [was, is] = [fork, since].map((index) =>
      factsAt(context, context.branch.moments[index]!.world, node),
    );
    return (
      !was!.isElecting &&
      is!.isElecting &&
      context.world.cuts.some(Boolean) &&
      !eventsAfter(withAction(), since).some(
        ({ kind, subject }) => kind === 'elected' && !isOutOfReach(context, context.world, node, subject!),
      )
    );
  }),
  define(leadership.awaitsOwnEntry, ({ node, position, epoch }, context) => {
    const log = context.protocol.facts.log(nodeOf(context.world, node))!;
    return (
      leadsAt(context, context.moment, node) &&
      log.committed < position &&
      log.entry(position)!.epoch === epoch &&
      log.entry(log.last)!.epoch < factsAt(context, context.world, node).epoch!
    );
  }),
  define(leadership.neverWins, ({ nodes }, context, { fork }) =>
    nodes.every(
      (id) =>
        factsAt(context, context.world, id).epoch! >
          factsAt(context, context.branch.moments[fork]!.world, id).epoch! &&
        !eventsAfter(context, fork).some(({ kind, subject }) => kind === 'elected' && subject === id),
    ),
  ),

  define(
    links.neverArrives,
    ({ first: { message, sent }, receivers, isNext, isAgain }, context, { fork, withAction, without }) =>
      // The “next” message follows one of its type that arrived. One that is “resent” repeats what its sender sent before.
      (!isNext ||
        pastOf(context).some(
          (one) =>
            endOf(one) === 'delivered' &&
            one.message!.from === message.from &&
            receivers.includes(one.message!.to) &&
            one.message!.body.type === message.body.type,
        )) &&
      (!isAgain ||
        pastOf(context).some(({ world }) =>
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
  define(links.neverExpires, ({ node, toward }, context, { fork, withAction, without }) => {
    const fires = ({ action }: Moment): boolean => action!.kind === 'fire' && action.node === node;
    return (
      !isActive(nodeOf(context.world, node)) &&
      without()
        .branch.moments.slice(fork + 1, toward.index + 1)
        .some(fires) &&
      !withAction()
        .branch.moments.slice(fork + 1)
        .some(fires)
    );
  }),
  define(links.asksInVain, ({ node, absent, trial: { from } }, context) => {
    const { inFlight, now } = context.branch.moments[from]!.world;
    return (
      absent.every(
        (one) =>
          isOutOfReach(context, context.world, node, one.node) &&
          inFlight.some((sent) => sent.from === node && sent.to === one.node && sent.sentAt === now),
      ) &&
      context.branch.moments.slice(from).some(({ action }) => action!.kind === 'fire' && action.node === node)
    );
  }),
  define(links.hadFinished, ({ client }, context, { fork }) => {
    const waiting = pastOf({ branch: context.branch, index: fork }).map(({ world }) =>
      context.protocol.waiting!(world),
    );
    return waiting.at(-1)!.length === 0 && waiting.some((nodes) => nodes.includes(client));
  }),
  define(links.goesUnanswered, ({ failed }, context) => failed.every((one) => !deliveryOf(context, one))),
  define(
    links.sentInTime,
    ({ message }, context, { fork }) =>
      deliveryOf(context, message) !== undefined &&
      context.branch.moments
        .slice(0, fork + 1)
        .some(({ world }) => world.inFlight.some(({ id }) => id === message.message.id)),
  ),
  define(
    links.sendsNothing,
    ({ nodes, onlyListen }, context, { fork, without }) =>
      (!onlyListen ||
        pastOf(context).every(({ world }) => world.inFlight.every(({ from }) => !nodes.includes(from)))) &&
      !without()
        .branch.moments.slice(fork + 1)
        .some(
          (one) =>
            one.world.now <= context.world.now &&
            endOf(one) !== undefined &&
            one.message!.from !== one.message!.to &&
            nodes.includes(one.message!.from),
        ),
  ),
  define(links.alreadyOut, ({ nodes, witness, obstacle }, context, { fork }) => {
    const { world } = context.branch.moments[fork]!;
    const wordsFor = (id: string): readonly unknown[] => [
      !nodeOf(world, id).up && 'down',
      nodeOf(world, id).faults?.pausedAt !== undefined && 'paused',
      world.byzantine[id] === 'stays silent' && 'silent',
      factsAt(context, world, id).role,
    ];
    return nodes.every(
      (id) =>
        isOutOfReach(context, world, witness, id) &&
        (obstacle === undefined || wordsFor(id).includes(obstacle)),
    );
  }),

  define(losses.madeUpFor, ({ losses: all }, context, { without }) =>
    all.every(
      ({ dropped, replacement }) =>
        !deliveryOf(context, dropped) &&
        deliveryOf(without(), dropped) &&
        (replacement.message.from !== dropped.message.from ||
          replacement.message.sentAt >= dropped.message.sentAt) &&
        deliveryOf(context, replacement)!.index > dropped.ended!.index,
    ),
  ),
  define(losses.retry, ({ root, timer, since, higher }, context) => {
    const { action, world, index } = context.branch.moments[root.sent.index]!;
    return (
      index > since &&
      action?.kind === 'fire' &&
      action.timer === timer &&
      action.node === root.message.from &&
      world.inFlight.some(({ id }) => id === root.message.id) &&
      (higher === undefined || factsAt(context, world, action.node).epoch === higher)
    );
  }),
  define(
    losses.arrivesLater,
    ({ dropped, replacement, delay }, context, { without }) =>
      Math.abs(
        deliveryOf(context, replacement)!.world.now - deliveryOf(without(), dropped)!.world.now - delay,
      ) <= 0.5,
  ),
  define(
    losses.anotherQuorum,
    ({ node, members, need, messages, dropped: { message } }, context) =>
      members.length >= need.needed &&
      !members.includes(node === message.to ? message.from : message.to) &&
      members.every(
        (id) =>
          need.voters.includes(id) &&
          (id === node ||
            messages.some(
              (one) => one.message.from === id && one.message.to === node && deliveryOf(context, one),
            )),
      ),
  ),
  define(losses.harmlessCopy, (_, context) => {
    const { to, body } = context.moment.message!;
    return (
      pastOf(context).filter(
        (one) => endOf(one) === 'delivered' && one.message!.to === to && isSameValue(one.message!.body, body),
      ).length > 1 &&
      isSameValue(
        factsAt(context, context.world, to),
        factsAt(context, context.branch.moments[context.index - 1]!.world, to),
      )
    );
  }),
  define(losses.forAnother, ({ dropped, node }, context) =>
    dropped.every((one) => !deliveryOf(context, one) && one.message.to !== node),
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
    ({ dropped, absent, isHeld }, context, { without }) =>
      !deliveryOf(without(), dropped) &&
      (!isHeld || nodeOf(context.world, dropped.message.to).faults?.pausedAt !== undefined) &&
      (isHeld || latest(without()).world.inFlight.every(({ id }) => id !== dropped.message.id)) &&
      absent.every(({ node }) => isOutOfReach(context, dropped.ended!.world, dropped.message.from, node)),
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
