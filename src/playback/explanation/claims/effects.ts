/** Claims about what an action changes. Their moment is the end of the run with the action. */
import { latest, type Run } from '../../../simulator/drivers/run.ts';
import { entryAt, isSameValue } from '../../../engine/facts.ts';
import { isActive } from '../../../engine/node-faults.ts';
import { actionsInWords } from '../actions.ts';
import { entryText } from '../display-text.ts';
import { listInWords, plural, withVerb } from '../../../engine/words.ts';
import { type Node, type NodeId, nodeOf } from '../../../engine/world.ts';
import type { Moment } from '../../../simulator/timeline/timeline.ts';
import { keyEventText } from '../../../views/narration/key-event-text.ts';
import {
  absentFrom,
  type Comparison,
  type Difference,
  ownersOf,
  roundTripIn,
  timeOf,
} from '../analysis/differences.ts';

import { keyEventAt } from '../analysis/events.ts';
import { type Forecast } from '../analysis/forecast.ts';
import type { Futures } from '../analysis/futures.ts';
import type { Value } from '../../../engine/declarations.ts';
import { heldAt, isReplicaResult, type Result } from '../analysis/results.ts';
import { type Claim, claimKind, type RunContext } from './claim.ts';
import { resultInWords, storedText, valueText } from './result-text.ts';

export interface Compared extends Comparison {
  readonly futures: Futures;
}

export interface EffectTerms {
  readonly compared: Compared;
  readonly difference: Difference;
  /** It stands among the reasons, and is not the headline. */
  readonly isSentence?: true;
  /** It names what is stored, even by a node that was behind. */
  readonly isPlain?: true;
  /** The moment that the figure shows. What comes after it is told in the future tense. */
  readonly shownAt?: number | undefined;
}

export const baselineOf = ({ futures }: Compared): Run => futures.baseline()!.forecast.run;

export const moodOf = ({ difference, shownAt = Infinity }: EffectTerms): 'does' | 'will' =>
  difference.actual[0]!.index > shownAt ? 'will' : 'does';

const stop = ({ isSentence }: EffectTerms): string => (isSentence ? '.' : '');

/** Whether a forecast has gone on long enough to show that something of that time does not happen in it. */
const outlasts = ({ run, isIdle }: Forecast, time: number): boolean =>
  isIdle || latest(run).world.now > time + roundTripIn(latest(run).world);

/** Whether the result overwrites entries in its node's log. */
function isRepair(
  { protocol }: RunContext,
  { futures: { fork } }: Compared,
  { kind, owner, positions }: Result,
): boolean {
  return (
    kind === 'stored' &&
    owner !== undefined &&
    (positions?.some((at) => entryAt(protocol.facts.log(nodeOf(fork.world, owner)), at)) ?? false)
  );
}

/** What the result's node gives up: all from the first position that changes, unless positions are decided one by one. */
function overwrittenText(
  { protocol }: RunContext,
  { futures: { fork } }: Compared,
  { owner, positions }: Result,
): string {
  const node = nodeOf(fork.world, owner!);
  const log = protocol.facts.log(node)!;
  const tail = Array.from({ length: log.last - positions![0]! + 1 }, (_, i) => positions![0]! + i);
  const old = (protocol.commitment?.countsOwnEpoch ? tail : positions!).filter((at) => entryAt(log, at));
  return old.length > 3
    ? plural(old.length, 'entry')
    : listInWords(old.map((at) => entryText(protocol, node, at)));
}

/** What takes their place. Where positions are decided one by one, the node's other new entries replace nothing. */
function replacementText(run: Run, { futures: { fork } }: Compared, result: Result): string {
  const log = run.protocol.facts.log(nodeOf(fork.world, result.owner!));
  const positions = result.positions!.filter(
    (at) => run.protocol.commitment?.bySlot !== true || entryAt(log, at),
  );
  // A count would include entries that the node only gets afterwards.
  return positions.length > 3 ? 'the leader’s entries' : valueText(run, { ...result, positions });
}

/** Whether the node lacked entries that were already committed, or held wrong ones. */
export function wasBehind(context: RunContext, compared: Compared, result: Result): boolean {
  const { world, history } = compared.futures.fork;
  const through = context.protocol.commitment?.log(world, history).through ?? 0;
  // A leader writes its entries by its own choice.
  const leads = ({ world: then }: Moment): boolean =>
    context.protocol.facts.node(nodeOf(then, result.owner!), then).leads;
  const isActual = [...compared.effects, ...compared.unchanged].some(({ actual }) => actual.includes(result));
  const { branch } = isActual ? context : baselineOf(compared);
  return (
    result.kind === 'stored' &&
    !leads(branch.moments[result.index]!) &&
    (isRepair(context, compared, result) || (result.positions?.[0] ?? Infinity) <= through)
  );
}

/** A node may have an epoch, a vote or a commit index on its way to a later one, which is then its only result. */
function passesThrough(
  { protocol, branch }: Run,
  { futures: { fork } }: Compared,
  { kind, owner, epoch, value, positions }: Result,
): boolean {
  if (kind === 'applied')
    return protocol.facts.log(nodeOf(branch.moments.at(-1)!.world, owner!))!.committed >= positions![0]!;
  if (kind !== 'joined' && (kind !== 'stored' || positions)) return false;
  return branch.moments.slice(fork.index + 1).some(({ world }) => {
    const facts = protocol.facts.node(nodeOf(world, owner!), world);
    return kind === 'joined'
      ? (facts.epoch ?? 0) + Number(!facts.isElecting) > epoch!
      : isSameValue(facts.vote, value);
  });
}

export const broughtAbout = claimKind(
  'brought about',
  (context, { compared, difference: { change, actual } }: EffectTerms) => {
    const other = compared.futures.baseline()?.forecast;
    return (
      change === 'brought about' &&
      !(other && actual.some((one) => passesThrough(other.run, compared, one))) &&
      (!other ||
        (!other.isLive && !isReplicaResult(actual[0]!)) ||
        outlasts(other, timeOf(context, actual[0]!)))
    );
  },
  (effect, context) => {
    const { compared, difference } = effect;
    const [first] = difference.actual as [Result];
    const owners = ownersOf(difference);
    if (effect.isPlain || !wasBehind(context, compared, first))
      return resultInWords(context, difference.actual, moodOf(effect)) + stop(effect);
    if (!effect.isSentence) return withVerb(owners, 'catches up', 'catch up');
    const will = (verb: string): string =>
      moodOf(effect) === 'will' ? `${listInWords(owners)} will ${verb}` : withVerb(owners, `${verb}s`, verb);
    const isOld = compared.futures.fork.world.nodes.some(
      (node) => (context.protocol.facts.log(node)?.last ?? 0) >= first.positions!.at(-1)!,
    );
    return isRepair(context, compared, first)
      ? `${will('replace')} ${overwrittenText(context, compared, first)} with ${replacementText(context, compared, first)}.`
      : `${will('get')} ${storedText(context, first)}${isOld ? `, which ${owners.length > 1 ? 'they' : 'it'} had missed` : ''}.`;
  },
);

/** Whether any of the result's nodes has some of its entries at the end. */
function hasSomeOf(
  context: RunContext,
  owners: readonly NodeId[],
  { kind, positions = [], value }: Result,
): boolean {
  const holds = (id: NodeId, at: number, i: number): boolean =>
    isSameValue(
      heldAt(context.protocol, context.moment, nodeOf(context.world, id), at),
      (value as readonly Value[])[i],
    );
  return kind === 'stored' && owners.some((id) => positions.some((at, i) => holds(id, at, i)));
}

/** A node that is within reach may yet get its result, so unless nothing is left to happen, the claim covers only the time `within`. */
export const prevented = claimKind(
  'prevented',
  (context, { compared, difference }: EffectTerms) => {
    const {
      actual: { forecast },
      fork,
    } = compared.futures;
    const [first] = difference.baseline;
    const owners = ownersOf(difference);
    if (difference.change !== 'prevented' || hasSomeOf(context, owners, first!)) return false;
    if (difference.baseline.some((one) => passesThrough(context, compared, one))) return false;
    // That a working watcher does not trust again is told as a suspicion for good, and no suspicion at all as just that.
    if (first!.kind === 'trusted' && !compared.lost.includes(owners[0]!)) return false;
    if (
      first!.kind === 'suspected' &&
      first!.value !== undefined &&
      !forecast.events.some(({ kind, by }) => kind === 'suspected' && owners.includes(by!)) &&
      compared.effects
        .concat(compared.costs)
        .some((one) => one !== difference && one.baseline[0]?.kind === 'suspected')
    )
      return false;
    // A leader that stops has not kept its role, and a node that no longer compares has not kept its majority.
    if (first!.kind === 'deposed' && !isActive(nodeOf(context.world, owners[0]!))) return false;
    if (
      first!.kind === 'lost majority' &&
      compared.futures.actions.some(({ action }) => action!.kind !== 'switch')
    )
      return false;
    const absent = absentFrom(context, context.world, compared.witness);
    if (forecast.isIdle || (owners.length > 0 && owners.every((id) => absent.includes(id))))
      return { within: undefined };
    if (!outlasts(forecast, timeOf(baselineOf(compared), first!))) return false;
    const isOpen = isReplicaResult(first!) || first!.kind === 'decided' || !forecast.isLive;
    return { within: isOpen ? Math.floor((context.world.now - fork.world.now) / 100) * 100 : undefined };
  },
  (effect, context) => {
    const { compared, difference, within } = effect;
    const [first] = difference.baseline as [Result];
    const owners = ownersOf(difference);
    if (first.kind !== 'stored' || within)
      return `${resultInWords(baselineOf(compared), difference.baseline, 'does not')}${within ? ' for now' : ''}${stop(effect)}`;
    if (effect.isSentence || !wasBehind(context, compared, first))
      return `${withVerb(owners, 'misses', 'miss')} ${storedText(baselineOf(compared), first)}${stop(effect)}`;
    // A crash may have erased the wrong entries too.
    const keepsEntries =
      entryAt(context.protocol.facts.log(nodeOf(context.world, first.owner!)), first.positions![0]!) !==
      undefined;
    return isRepair(context, compared, first) && keepsEntries
      ? `The ${owners.length > 1 ? 'logs' : 'log'} of ${withVerb(owners, 'is', 'are')} not repaired`
      : withVerb(owners, 'does not catch up', 'do not catch up');
  },
);

/** It follows a result whose reason does not mention the action. */
export const notOtherwise = claimKind(
  'not otherwise',
  (context, effect: EffectTerms) =>
    effect.compared.futures.actions.length > 0 && broughtAbout(context, effect) !== undefined,
  ({ compared }) => `That does not happen without ${actionsInWords(compared.futures.actions)}.`,
);

/** What the run without the action has instead. */
export const otherwise = claimKind(
  'otherwise',
  (_, { difference: { change } }: EffectTerms) => change === 'prevented' || change === 'replaced',
  ({ compared, difference }, context) => {
    const other = baselineOf(compared);
    const [first] = difference.baseline as [Result];
    const isOwn =
      compared.lost.length > 0 &&
      compared.lost.join() === ownersOf(difference).join() &&
      compared.futures.actions.length === 1;
    const without = isOwn ? 'Otherwise' : `Without ${actionsInWords(compared.futures.actions)}`;
    if (first.kind === 'answered' && difference.change === 'replaced')
      return `${without}: ${keyEventText(other.protocol, other.branch, keyEventAt(other, first.index)!)}`;
    if (isRepair(context, compared, first))
      return `${without}, ${listInWords(ownersOf(difference))} would replace ${overwrittenText(context, compared, first)} with ${replacementText(other, compared, first)}.`;
    return `${without}, ${resultInWords(other, difference.baseline, 'would')}.`;
  },
);

export const replaced = claimKind(
  'replaced',
  (_, { difference }: EffectTerms) => difference.change === 'replaced',
  (effect, context) => {
    const { compared, difference } = effect;
    const [mine, theirs] = [difference.actual[0]!, difference.baseline[0]!];
    const { epoch } = context.protocol;
    if (mine.kind === 'answered')
      return `${withVerb(ownersOf(difference), 'gets', 'get')} a different reply${stop(effect)}`;
    const result = resultInWords(context, difference.actual, moodOf(effect));
    if (mine.kind !== 'elected')
      return `${result} instead of ${mine.kind === 'installed' && mine.epoch !== theirs.epoch ? `view ${theirs.epoch} with ` : ''}${valueText(baselineOf(compared), theirs)}${stop(effect)}`;
    // The other winner belongs to a run that the reader does not see.
    if (mine.subject !== theirs.subject) return result + stop(effect);
    return `${mine.subject} leads ${epoch} ${mine.epoch} instead of ${epoch} ${theirs.epoch}${stop(effect)}`;
  },
);

export const shifted = claimKind(
  'shifted',
  (_, { difference }: EffectTerms) => difference.change === 'shifted',
  (effect, context) => {
    const { actual, delay } = effect.difference;
    // Of several entries, it is the last whose time is compared.
    const last = actual.map(({ positions, ...rest }) => ({
      ...rest,
      ...(positions && { positions: positions.slice(-1) }),
    }));
    return `${resultInWords(context, last, moodOf(effect))}, ${delay > 0 ? 'but ' : ''}${Math.round(Math.abs(delay))} ms ${delay > 0 ? 'later' : 'sooner'} than without ${actionsInWords(effect.compared.futures.actions)}${stop(effect)}`;
  },
);

export const effectClaim = (end: RunContext, effect: EffectTerms): Claim | undefined =>
  broughtAbout(end, effect) ?? replaced(end, effect) ?? shifted(end, effect) ?? prevented(end, effect);

/** The first of some differences that the run bears out, as a sentence. */
export function sentenceAbout(
  end: RunContext,
  compared: Compared,
  differences: readonly Difference[],
  shownAt?: number,
): Claim | undefined {
  for (const difference of differences) {
    const claim = effectClaim(end, { compared, difference, isSentence: true, shownAt });
    if (claim) return claim;
  }
  return undefined;
}

/** A value that is committed only without the action has not even been stored. */
export const inNoLog = claimKind(
  'in no log',
  (
    { protocol: { facts }, world },
    {
      difference: {
        change,
        baseline: [first],
      },
    }: EffectTerms,
  ) => {
    const holds = (node: Node): boolean => {
      const { first: from = 1, last = 0 } = facts.log(node) ?? {};
      return Array.from({ length: last - from + 1 }).some((_, i) =>
        isSameValue(entryAt(facts.log(node), from + i)?.value, first!.value),
      );
    };
    return (
      change === 'prevented' &&
      first!.kind === 'committed' &&
      world.nodes.every((node) => (facts.log(node)?.first ?? 1) <= first!.positions![0]! && !holds(node))
    );
  },
  () => 'No replica keeps it in its log.',
);
