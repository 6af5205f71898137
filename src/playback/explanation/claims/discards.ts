/** Claims about a leader that has been replaced, and about what becomes of the entries that it could not commit. */
import { isSameValue } from '../../../engine/facts.ts';
import { listInWords, plural, withVerb } from '../../../engine/words.ts';
import { type NodeId, nodeOf } from '../../../engine/world.ts';
import { reachesIn } from '../../../simulator/liveness/reach.ts';
import type { Discard } from '../analysis/discards.ts';
import { keyEventAt } from '../analysis/events.ts';
import { type Forecast, waitingIn } from '../analysis/forecast.ts';
import { pastOf, targetsOf } from '../analysis/guarantees.ts';
import { committedText, committedWord, entryText, positionText } from '../display-text.ts';
import { claimKind, type RunContext } from './claim.ts';
import type { Stake } from '../analysis/stake.ts';

/** Until a leader has the replies, its picture counts too few copies of an entry that is committed. */
function knownAt({ run: { protocol, branch } }: Forecast, leader: NodeId, index: number): number {
  const commit = branch.moments[index]!;
  const position = protocol.commitment?.log(commit.world, commit.history).through ?? 0;
  const known = branch.moments
    .slice(index)
    .find(({ world }) => (protocol.facts.log(nodeOf(world, leader))?.committed ?? 0) >= position);
  return known?.index ?? index;
}

/** The claim's moment is an election. The `old` leader is running without a quorum, and the winner knows of a commit on its side from moment `since`. */
export const oneSideCommits = claimKind(
  'one side commits',
  (context, { old, forecast }: { readonly old: NodeId; readonly forecast: Forecast }) => {
    const reaches = reachesIn(context.protocol, context.world);
    const leader = keyEventAt(context, context.index)!.subject!;
    const [short, full] = [old, leader].map((id) => reaches?.find(({ node }) => node === id));
    const commit = forecast.events.find(
      ({ kind, index }) => (kind === 'committed' || kind === 'executed') && index > context.index,
    );
    return (
      short?.suffices === false &&
      full?.present.every((id) => !short.present.includes(id)) === true &&
      commit && { leader, since: knownAt(forecast, leader, commit.index) }
    );
  },
  ({ leader }) => `and only ${leader}’s side can commit`,
);

export const inMinority = claimKind(
  'in minority',
  ({ protocol, world }, { node }: { readonly node: NodeId }) => {
    const reach = reachesIn(protocol, world)?.find((one) => one.node === node);
    return reach && reach.present.length < reach.need.needed && { reach };
  },
  ({ node, reach: { need, present } }) =>
    `A commit takes ${need.needed} of the ${plural(need.voters.length, need.noun)}, and ${node}’s side has only ${present.length}.`,
);

/** The claim's moment is the step. */
export const stepsDown = claimKind(
  'steps down',
  (context) => {
    const event = keyEventAt(context, context.index);
    return event?.kind === 'deposed' && { node: event.subject! };
  },
  ({ node }) => `${node} steps down`,
);

interface Discarded {
  readonly discard: Discard;
}

/** A client's retries leave copies of one command, which are named once. */
function entriesInWords({ protocol }: RunContext, { before, entries }: Discard): string {
  const distinct = entries.filter(
    ({ value }, i) => entries.findIndex((one) => isSameValue(one.value, value)) === i,
  );
  return distinct.length > 2
    ? 'entries'
    : listInWords(distinct.map(({ position }) => entryText(protocol, before, position)));
}

/** The moment of this and the following claims is the end of the run. With `follows`, the node has just been named. With `isSecond`, another has. */
export const discards = claimKind(
  'discards entries',
  (_, { discard }: Discarded & { readonly follows: boolean; readonly isSecond?: true }) =>
    discard.entries.length > 0,
  ({ discard, follows, isSecond }, context) =>
    `${follows ? 'and' : `${isSecond ? 'and ' : ''}${discard.before.id}`} discards its uncommitted ${entriesInWords(context, discard)}`,
);

/** `nodes` all give up the first of the entries. */
export const superseded = claimKind(
  'superseded',
  (_, { discard }: Discarded & { readonly nodes: readonly NodeId[] }) => discard.entries[0],
  ({ discard, nodes, position, value }, { protocol, moment }) => {
    const other = protocol.commitment!.log(moment.world, moment.history).at(position)?.value;
    const winner =
      typeof other === 'string' && other !== value
        ? committedText(protocol, moment, position)
        : 'a newer entry';
    return `${withVerb(nodes, 'has', 'have')} to give up ${entryText(protocol, discard.before, position)} at ${positionText(protocol, position)}, because a quorum accepts ${winner} there.`;
  },
);

/** A discarded command may soon be in the log again, which must not pass for its survival. */
export const resubmitted = claimKind(
  'resubmitted',
  (context, { discard, since }: Discarded & { readonly since: number }) => {
    const { protocol, branch, world, moment } = context;
    const fork = branch.moments[since]!;
    const [was, is] = [fork, moment].map((one) => protocol.commitment!.log(one.world, one.history));
    const past = pastOf(context, since);
    for (const client of waitingIn(protocol, fork.world)) {
      const { action } =
        past.findLast((one) => one.action?.kind === 'command' && one.action.node === client) ?? {};
      const entry =
        action?.kind === 'command' && discard.entries.find(({ value }) => value === action.command);
      if (!entry || nodeOf(world, client).kind !== 'client') continue;
      for (let position = was!.through + 1; position <= is!.through; position++)
        if (is!.at(position)?.value === entry.value) return { client, position, value: entry.value };
    }
    return false;
  },
  ({ client, position }, { protocol, moment }) =>
    `${client} was never told that ${committedText(protocol, moment, position)} had succeeded, so it keeps asking, and the command gets a new entry at ${positionText(protocol, position)}.`,
);

/** What a change of leader does to an entry that existed at moment `since`. */
export const entryFate = claimKind(
  'entry fate',
  (
    context,
    { stake, since }: { readonly stake: Stake; readonly since: number; readonly isHeadline?: true },
  ) => {
    const past = pastOf(context, context.index);
    const [client] = targetsOf(
      past
        .filter(
          ({ index, action }) =>
            index <= since && action?.kind === 'command' && action.command === stake.value,
        )
        .slice(-1),
      'command',
    );
    const next = past.find(
      ({ index, action }) =>
        index > since && (action?.kind === 'fire' || action?.kind === 'command') && action.node === client,
    );
    return {
      until: stake.index,
      client:
        next?.action!.kind === 'fire' && nodeOf(context.world, client!).kind === 'client'
          ? client
          : undefined,
    };
  },
  ({ stake: { leader, position, holders, fate, committedAt }, client, isHeadline }, { protocol, moment }) => {
    const [entry, word] = [entryText(protocol, holders[0]!, position), committedWord(protocol, moment)];
    if (isHeadline) return `and ${entry} is ${fate === 'inherited' ? 'carried over' : fate}`;
    const place = positionText(protocol, position);
    if (fate === 'inherited')
      return `${leader} inherits ${entry} at ${place} and keeps it, ${committedAt === undefined ? `but it is not ${word} yet` : `so it ends up ${word} there`}.`;
    const ids = listInWords(holders.map(({ id }) => id));
    const loss = `${ids} had ${entry} at ${place}, but it was not ${word}, and ${leader} ${fate === 'overwritten' ? 'overwrites it with its own log' : 'starts without it'}.`;
    return committedAt === undefined
      ? loss
      : `${loss} ${client ? `${client} retries, and the` : 'The'} command will be ${word} as a new entry.`;
  },
);
