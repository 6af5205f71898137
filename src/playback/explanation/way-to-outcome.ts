/** The way from a fault to its outcome, as the lab and a lesson's what-if play it. */
import { type Highlights, highlightSchedule } from '../../simulator/timeline/highlights.ts';
import { endOf, type MessageRecord, messagesUpTo } from '../../simulator/timeline/messages.ts';
import type { Schedule, Stretch } from '../../simulator/timeline/schedule.ts';
import { expiredTimer, raceWinners } from './analysis/election-starts.ts';
import { TURNING_POINTS } from './analysis/forecast.ts';
import { explainKeyEvent } from './answers/step.ts';
import { isHeartbeat } from './display-text.ts';
import type { ExplainedOutcome } from './outcomes/outcome.ts';

/** In real ms at speed 1. A longer way loses its earliest causes, and is never played faster. */
const LONGEST_WAY = 15_000;
/** A message is traced back through this many that led to it. */
const MOST_CAUSES = 4;

/** A stretch, and what an explanation says about it. */
export interface ExplainedStretch extends Stretch {
  /** The moments that the text is about. */
  readonly events: readonly number[];
  /** The messages that it draws. */
  readonly cited: readonly MessageRecord[];
}

export function stretchTo({ outcome, subject, claims, since, opening }: ExplainedOutcome): ExplainedStretch {
  const { run, from, events: keyEvents } = outcome.forecast;
  const told = [...claims, ...(opening ? [opening] : [])].map((claim) => claim.context.index);
  // A change of leader explains the picture even where the text takes it for granted.
  const turn = keyEvents.findLast(({ kind, index }) => TURNING_POINTS.includes(kind) && index <= subject.at);
  const events = [...new Set([...told, since ?? subject.at, subject.at, turn?.index ?? from])];
  return {
    ...{ ...run, from, to: subject.at },
    events: events.filter((index) => index > from && index <= subject.at),
    cited: subject.messages,
  };
}

/** The messages that the explanation rests on. */
export function decidingMessages(stretch: ExplainedStretch): readonly MessageRecord[] {
  const { branch, from, to, events, cited } = stretch;
  const evidence = events.flatMap((index) => explainKeyEvent(stretch, index)?.subject.messages ?? []);
  const ids = new Set([...cited, ...evidence].map(({ message }) => message.id));
  return messagesUpTo(branch, to).filter(
    ({ message, ended }) =>
      (ended?.index ?? Infinity) > from && (ids.has(message.id) || events.includes(ended?.index ?? -1)),
  );
}

/** What lets the eye follow: the messages that were moving when the user acted, and those that an event sends. */
function context({ branch, from, to, events }: ExplainedStretch): readonly MessageRecord[] {
  const { now, network } = branch.moments[from]!.world;
  return messagesUpTo(branch, to).filter(
    ({ sent, ended }) =>
      ended &&
      ended.index > from &&
      (events.includes(sent.index) || (sent.index <= from && ended.world.now <= now + network.latencyMax)),
  );
}

/** The first message that the fault stops. */
const firstLost = ({ protocol, branch, from, to }: Stretch): MessageRecord | undefined =>
  messagesUpTo(branch, to).find(
    (one) =>
      one.ended && one.ended.index > from && endOf(one.ended) === 'lost' && !isHeartbeat(protocol, one),
  );

const causesOf = (messages: readonly MessageRecord[]): readonly MessageRecord[] =>
  messages.flatMap(({ cause }) => cause ?? []);

/** From the most essential to the least. */
function tiersOf(stretch: ExplainedStretch): readonly (readonly MessageRecord[])[] {
  const [deciding, lost] = [decidingMessages(stretch), firstLost(stretch)];
  const tiers = [deciding, [...causesOf(deciding), ...(lost ? [lost] : [])]];
  while (tiers.length <= MOST_CAUSES) tiers.push(causesOf(tiers.at(-1)!));
  return tiers.toSpliced(2, 0, context(stretch));
}

/** Further attempts at an election are skipped. */
const MOST_RACES = 2;

/** The wait for the first timeout of each attempt at an election. */
function racesIn(stretch: ExplainedStretch): NonNullable<Highlights['races']> {
  const timeOf = (index: number): number => stretch.branch.moments[index]!.world.now;
  let since = timeOf(stretch.from);
  return raceWinners(stretch, stretch.from, stretch.to)
    .slice(0, MOST_RACES)
    .flatMap(({ index, world }) => {
      const from = Math.max(since, expiredTimer(stretch.branch, index).startedAt);
      since = world.now;
      return from < world.now ? [[from, world.now] as const] : [];
    });
}

/**
 * `stretches` are the run, and then any run beside it. The first must have all its events up to the end of the others.
 * With `showsRaces`, the waits before an election are played instead of skipped, which may exceed the longest way.
 */
export function wayToOutcome(
  stretches: readonly [ExplainedStretch, ...ExplainedStretch[]],
  showsRaces = false,
): Schedule {
  const all = stretches.map(tiersOf);
  const rests = stretches.flatMap(({ branch, events }) => events.map((i) => branch.moments[i]!.world.now));
  const start = stretches[0].branch.moments[stretches[0].from]!.world.now;
  const overdue = all[0]![0]!.flatMap(({ message, ended }) =>
    ended?.world.now === start && endOf(ended) === 'delivered' ? message.id : [],
  );
  const upTo = (count: number): Highlights => ({
    end: Math.max(...stretches.map(({ branch, to }) => branch.moments[to]!.world.now)),
    rests,
    overdue,
    flights: all
      .flatMap((tiers) => tiers.slice(0, count).flat())
      .map(({ message: { sentAt, endsAt }, ended }) => ({ sentAt, endsAt: ended?.world.now ?? endsAt })),
  });
  for (let count = all[0]!.length; ; count--) {
    const way = highlightSchedule(stretches[0], upTo(count));
    if (way.ms > LONGEST_WAY && count > 1) continue;
    const races = showsRaces ? racesIn(stretches[0]) : [];
    return races.length === 0 ? way : highlightSchedule(stretches[0], { ...upTo(count), races });
  }
}
