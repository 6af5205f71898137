/** Claims about the rule that is off, or the assumption that a run exceeds. Their scene is the violation. */
import { teachingOf } from '../../../engine/teaching.ts';
import { listInWords, plural, withVerb } from '../../../engine/words.ts';
import { nodeOf } from '../../../engine/world.ts';
import { endOf } from '../../../simulator/timeline/messages.ts';
import type { Moment } from '../../../simulator/timeline/timeline.ts';
import { liarsIn, targetsOf, unsafeWeakenings } from '../analysis/guarantees.ts';
import { shownBound } from '../display-text.ts';
import { capitalized, present, weakeningInWords } from '../phrases.ts';
import { claimKind } from './claim.ts';
import type { Violated } from './safety.ts';

export interface Traced extends Violated {
  /** It ends with the violation. */
  readonly past: readonly Moment[];
}

const isDelay = ({ action }: Moment): boolean =>
  action?.kind === 'delay' || action?.kind === 'slow' || action?.kind === 'network';

/** With `isCause`, only the switches that are known to break this property count. */
export const weakened = claimKind(
  'weakened',
  (scene, { past, violation, isCause }: Traced & { readonly isCause: boolean }) => {
    const ids = unsafeWeakenings(scene, past).filter(
      (id) => !isCause || scene.protocol.switches[id]?.breaks.includes(violation.property),
    );
    return ids.length > 0 && { ids };
  },
  ({ ids, isCause, hidden }, { protocol, world }) =>
    `${isCause ? 'The cause is' : 'This run uses'} ${weakeningInWords(protocol, world, ids, hidden)}`,
);

/** In synchronous rounds, silence cannot be told from a lie, so crashes and lost messages count toward the bound. */
export const boundExceeded = claimKind(
  'bound exceeded',
  ({ protocol, world, moment }, { past }: Traced) => {
    const shown = shownBound(protocol, moment);
    // While a lesson hides the bound, the violation itself shows that it is exceeded, unless a message is late or lost.
    if (
      (shown ? shown.holds : !teachingOf(protocol).hasTraitors || past.some(isDelay)) ||
      world.off.length > 0
    )
      return false;
    const traitors = Object.keys(world.byzantine);
    const stopped = targetsOf(past, 'crash', 'pause').filter((id) => !traitors.includes(id));
    const unheard = [
      ...new Set(past.flatMap((one) => (endOf(one) === 'lost' ? one.message!.from : []))),
    ].filter((id) => ![...traitors, ...stopped].includes(id));
    return (
      (shown !== undefined || (traitors.length + stopped.length > 0 && unheard.length === 0)) && {
        shown,
        traitors,
        stopped,
        unheard: unheard.sort(),
      }
    );
  },
  ({ shown, traitors, stopped, unheard }, { protocol }) => {
    const { hasTraitors } = teachingOf(protocol);
    const hiddenBound = 'That is more than the algorithm tolerates here.';
    if (stopped.length + unheard.length === 0 || !hasTraitors)
      return `${traitors.length > 0 && hasTraitors ? `${withVerb(traitors, 'is a traitor', 'are traitors')}. ` : ''}${shown ? `The run exceeds what the algorithm promises. ${shown.says}` : hiddenBound}`;
    const faults = present(
      traitors.length > 0 &&
        `${traitors.length > 1 ? 'the traitors' : 'the traitor'} ${listInWords(traitors)}`,
      stopped.length > 0 && `the crash of ${listInWords(stopped)}`,
      unheard.length > 0 && `the lost messages of ${listInWords(unheard)}`,
    );
    const verb = faults.length === 1 && stopped.length > 0 ? 'counts' : 'count';
    return `${capitalized(listInWords(faults))} ${verb} as ${plural(traitors.length + stopped.length + unheard.length, 'fault')}, because a missing message can mislead just like a lie. ${shown?.says ?? hiddenBound}`;
  },
);

export const tooManyByzantine = claimKind(
  'too many Byzantine',
  ({ protocol, world, moment }, { past }: Traced) => {
    const [liars, tolerated] = [liarsIn(past), protocol.tolerates?.(world.setup)];
    return (
      !protocol.inRounds &&
      !shownBound(protocol, moment) &&
      liars.length > (tolerated ?? 0) && { liars, tolerated }
    );
  },
  ({ liars, tolerated }, { world }) => {
    const servers = world.nodes.filter(({ kind }) => kind !== 'client').length;
    return `${withVerb(liars, 'is', 'are')} Byzantine, and ${tolerated === undefined ? 'the protocol assumes that nodes may stop but never lie' : `${servers} replicas tolerate ${tolerated === 0 ? 'no such fault' : `only ${plural(tolerated, 'such fault')}`}`}.`;
  },
);

export const unsyncedDisk = claimKind(
  'unsynced disk',
  (_, { past }: Traced) => {
    const nodes = targetsOf(
      past.filter(
        ({ action, world }) =>
          action?.kind === 'crash' && nodeOf(world, action.node).faults?.synced !== undefined,
      ),
      'crash',
    );
    return nodes.length > 0 && { nodes };
  },
  ({ nodes }) =>
    `The protocol assumes that whatever a node has acknowledged is on its disk, but ${listInWords(nodes)} replied before fsync and then crashed.`,
);

export const wrongClock = claimKind(
  'wrong clock',
  (
    {
      protocol,
      world: {
        nodes,
        setup: { options },
      },
    },
    { past }: Traced,
  ) => {
    const hasLease = Number(options.lease) > 0 || Object.values(options).includes('lease');
    const drifting = nodes.filter(({ faults }) => faults?.clock ?? faults?.pausedAt).map(({ id }) => id);
    const early = hasLease
      ? targetsOf(
          past.filter(({ by }) => by === 'user'),
          'fire',
        )
      : [];
    return (
      (hasLease || protocol.inRounds) && drifting.length + early.length > 0 && { hasLease, drifting, early }
    );
  },
  ({ hasLease, drifting, early }) =>
    `${hasLease ? 'A lease assumes' : 'Synchronous rounds assume'} that all clocks run at about the same rate, but ${drifting.length > 0 ? `that of ${listInWords(drifting)} stood still or drifted` : `a timer of ${listInWords(early)} fired early`}.`,
);

export const lostMessages = claimKind(
  'lost messages',
  ({ protocol }, { past }: Traced) => {
    const { length: count } = past.filter((one) => endOf(one) === 'lost');
    return teachingOf(protocol).assumes !== undefined && count > 0 && { count };
  },
  ({ count }, { protocol }) =>
    `${teachingOf(protocol).assumes} Here ${plural(count, 'message was', 'messages were')} lost.`,
);

export const lateMessages = claimKind(
  'late messages',
  ({ protocol }, { past }: Traced) => {
    const late = protocol.inRounds && past.find(isDelay);
    return late && { message: late.message };
  },
  ({ message }) =>
    `The algorithm assumes that every message arrives within its round, but ${message ? `one from ${message.from} to ${message.to} was delayed` : 'the network was slower than that'}.`,
);

export const commanded = claimKind(
  'commanded',
  ({ protocol, moment }) => moment.action?.kind === 'command' && teachingOf(protocol).idle !== undefined,
  () => 'No algorithm is running: the process did as it was told.',
);

export const knownFlaw = claimKind(
  'known flaw',
  ({ protocol }, { violation }: Traced) => protocol.unsafe?.includes(violation.property),
  (_, { protocol }) => teachingOf(protocol).whyUnsafe ?? 'The published protocol is known to have this flaw.',
);

/** It is made only where no other cause holds. A protocol may have assumptions that it does not declare. */
export const noRuleOff = claimKind(
  'no rule off',
  (scene, { past }: Traced) => unsafeWeakenings(scene, past).length === 0,
  () =>
    'As far as Parley can tell, the protocol should tolerate everything that happens in this run, so its rules are the likely cause.',
);
