/** Claims that the two futures agree. Their moment is the end of the run with the action. */
import { latest, type Run } from '../../../simulator/drivers/run.ts';
import { entryAt, isSameValue } from '../../../engine/facts.ts';
import { isActive, isWaiting } from '../../../engine/node-faults.ts';
import { teachingOf } from '../../../engine/teaching.ts';
import { capitalized, listInWords, plural } from '../../../engine/words.ts';
import { type NodeId, nodeOf, type World } from '../../../engine/world.ts';
import { actionsInWords } from '../actions.ts';
import { TURNING_POINTS } from '../analysis/forecast.ts';
import type { Futures } from '../analysis/futures.ts';
import { claimKind } from './claim.ts';
import { resultInWords } from './result-text.ts';
import { baselineOf, type EffectTerms, moodOf } from './effects.ts';

export const allTheSame = claimKind(
  'all the same',
  (_, { difference }: EffectTerms & { readonly isBare?: true }) => difference.change === 'none',
  ({ compared, difference, isSentence, isBare, shownAt }, context) =>
    resultInWords(context, difference.actual, moodOf({ compared, difference, shownAt })) +
    (isBare
      ? ''
      : isSentence
        ? ' all the same.'
        : `, with or without ${actionsInWords(compared.futures.actions)}`),
);

/** What each node would tell of itself. */
const factsIn = ({ protocol: { facts } }: Run, world: World): string =>
  JSON.stringify(
    world.nodes.map((node) => {
      const log = facts.log(node);
      return [
        node.up,
        node.faults,
        facts.node(node, world),
        log && [log.last, log.committed, entryAt(log, log.last)],
      ];
    }),
  );

/** Both runs have the same results and end alike. Where they go on forever, their timers and counters may differ. */
export const nothingChanges = claimKind(
  'nothing changes',
  (context, { compared }: Pick<EffectTerms, 'compared'>) => {
    const { effects, costs, futures } = compared;
    if (futures.actions.length === 0 || effects.length + costs.length > 0) return false;
    // A delay changes the timing, a rule that fires changes its node, and a message for a paused node matters once that node resumes.
    if (
      futures.actions.some(
        ({ action, message, world, fired }) =>
          action!.kind === 'delay' || fired.length > 0 || (message && isWaiting(world, message)),
      )
    )
      return false;
    const [mine, theirs] = [context.world, latest(baselineOf(compared)).world];
    const conditions = ({ cuts, off, network, byzantine }: World): object => [cuts, off, network, byzantine];
    const states = ({ nodes }: World): object => nodes.map(({ state }) => state);
    return (
      (!futures.actual.forecast.isIdle || isSameValue(states(mine), states(theirs))) &&
      isSameValue(conditions(mine), conditions(theirs)) &&
      factsIn(context, mine) === factsIn(context, theirs)
    );
  },
  () => 'Nothing changes',
);

/** How often watchers come to suspect a process in the time that both forecasts cover. */
export const suspicions = claimKind(
  'suspicions',
  (_, { compared: { futures } }: Pick<EffectTerms, 'compared'>) => {
    const forecasts = [futures.actual.forecast, futures.baseline()?.forecast ?? futures.actual.forecast];
    const endsAt = Math.min(...forecasts.map(({ run }) => latest(run).world.now));
    const [count, usual] = forecasts.map(
      ({ run, events }) =>
        events.filter(
          ({ kind, index }) => kind === 'suspected' && run.branch.moments[index]!.world.now <= endsAt,
        ).length,
    );
    return count !== usual && { count: count!, usual: usual!, endsAt };
  },
  ({ count, usual, endsAt, compared }) =>
    `The next ${Math.round(endsAt - compared.futures.fork.world.now)} ms bring ${plural(count, 'suspicion')} instead of ${usual}`,
);

/** `except` are the nodes whose own results are left out. */
export const sameResults = claimKind(
  'same results',
  (
    context,
    { compared: { effects, costs, lost, regained, futures } }: Pick<EffectTerms, 'compared' | 'isSentence'>,
  ) => {
    const isCalm = !futures.actual.forecast.events.some(({ kind }) => TURNING_POINTS.includes(kind));
    // Once both runs have come to rest, a node's value and how far it has compacted its log count too.
    const stateIn = ({ protocol, branch }: Run): string =>
      branch.moments
        .at(-1)!
        .world.nodes.map((node) =>
          [...lost, ...regained].includes(node.id)
            ? 0
            : JSON.stringify([
                protocol.facts.log(node)?.first,
                protocol.facts.node(node, latest({ protocol, branch }).world).vote,
              ]),
        )
        .join();
    const other = futures.baseline()?.forecast;
    const candidatesIn = (run: Run): readonly NodeId[] => {
      const { world } = latest(run);
      return world.nodes.flatMap((node) => (run.protocol.facts.node(node, world).isElecting ? node.id : []));
    };
    // A candidate that the others keep ignoring has left the cluster, although no link has failed.
    const ignored =
      isCalm && other
        ? candidatesIn(futures.actual.forecast.run).filter((id) => !candidatesIn(other.run).includes(id))
        : [];
    return (
      other !== undefined &&
      (!futures.actual.forecast.isIdle || !other.isIdle || stateIn(context) === stateIn(other.run)) &&
      effects.length === 0 && {
        isCalm,
        except: [...new Set([...lost, ...regained, ...ignored])],
        hasCosts: costs.length > 0,
        hasRequests: [context, futures.baseline()!.forecast.run].some(({ branch }) =>
          branch.moments.slice(futures.fork.index + 1).some(({ by }) => by === 'workload'),
        ),
        headline:
          isCalm && lost.length + ignored.length === 0 ? teachingOf(context.protocol).unchanged : undefined,
      }
    );
  },
  ({ compared, except, hasCosts, hasRequests, headline, isSentence }, context) => {
    const { world } = context;
    const action = actionsInWords(compared.futures.actions);
    const { actual, baseline } = compared.futures;
    const within = actual.forecast.isCutShort ? ' so far' : '';
    // Later requests differ by their timing, so they are not compared.
    if (isSentence && hasRequests)
      return `What was under way ends as it would without ${action}${hasCosts ? `, except for ${listInWords(compared.lost)}` : ''}.`;
    if (isSentence)
      return `${except.length > 0 ? 'Every other' : 'Every'} node reaches the same results as without ${action}${within && ', so far'}.`;
    const affects = `${capitalized(action)} ${compared.futures.actions.length > 1 ? 'affect' : 'affects'}`;
    if (hasRequests && actual.forecast.isTested)
      return `Requests are ${baseline()!.forecast.isLive ? 'still ' : ''}served after ${action}`;
    if (hasRequests && !hasCosts) return `${affects} nothing that was under way`;
    // A cut does not say by itself which nodes it is about.
    if (compared.lost.some((id) => isActive(nodeOf(world, id))))
      return `${affects} ${hasCosts ? `only ${listInWords(except)}${within}` : 'no result so far'}`;
    return (
      (within ? undefined : headline) ??
      `${affects} no ${except.length > 0 ? 'other node' : 'result'}${within}`
    );
  },
);

/** A switch's own list of what it breaks, which the scenes of its protocol demonstrate. */
export const atRisk = claimKind(
  'at risk',
  (
    { protocol, world, moment },
    { compared, hidden }: Pick<EffectTerms, 'compared'> & { readonly hidden: readonly string[] },
  ) => {
    const rules = compared.futures.actions.flatMap(({ action }) =>
      action!.kind === 'switch' && !action.on && world.off.includes(action.rule) ? action.rule : [],
    );
    const property = rules
      .flatMap((id) => protocol.switches[id]!.breaks)
      .find((id) => !hidden.includes(id) && !moment.broken.some((one) => one.property === id));
    return property !== undefined && { rules, property };
  },
  ({ property }, { protocol }) =>
    `This run does not violate “${protocol.properties[property]?.name ?? property}”, which that rule is there to protect.`,
);

/** It follows another claim, in the headline. `holds` tests that claim in the run without the action. */
export const anyway = claimKind(
  'anyway',
  (_, { futures, holds }: { readonly futures: Futures; readonly holds: () => boolean }) =>
    futures.actions.length > 0 && holds(),
  ({ futures }) => `with or without ${actionsInWords(futures.actions)}`,
);
