/**
 * The totals of each room, which stay in the lecturer's browser after the room and its server have gone. The questions with
 * their hands, and the phones' tallies, are stored apart, because different windows write them.
 */
import * as v from 'valibot';
import type { PollResult, PollTally } from './logic/messages.ts';
import { hasVotes, type PollTotals } from './logic/votes-table.ts';
import { recall, remember, storedNames, storedText } from '../../../app/shell/local-storage.ts';
import type { HostedRoom } from './room.ts';

const [ASKED, TALLIES] = ['class-asked/', 'class-tallies/'];

const numbers = v.pipe(v.array(v.number()), v.readonly());
const byRound = v.pipe(v.array(numbers), v.readonly());
const wording = { question: v.string(), options: v.pipe(v.array(v.string()), v.readonly()) };

const askedSchema = v.object({
  id: v.string(),
  /** Of the lesson or lecture. */
  title: v.string(),
  ...wording,
  correct: numbers,
  many: v.boolean(),
  hands: v.optional(byRound),
});
export type AskedPoll = v.InferOutput<typeof askedSchema>;

/** The server's wording stands in for a question of which this browser has no record. */
const tallySchema = v.object({
  id: v.string(),
  voters: numbers,
  counts: byRound,
  ...v.partial(v.object({ ...wording, correct: numbers })).entries,
});

export interface KeptRoom {
  readonly code: string;
  /** In ms since 1970. */
  readonly opened: number;
  readonly title: string;
  /** Those with votes, in the order of asking. */
  readonly polls: readonly PollTotals[];
}

type RoomName = Pick<HostedRoom, 'code' | 'opened'>;

/** A server may use a code again. */
const nameOf = ({ code, opened }: RoomName): string => `${code}/${opened}`;

const listAt = <T>(name: string, schema: v.GenericSchema<unknown, T>): readonly T[] =>
  recall(name, (value): value is T[] => v.is(v.array(schema), value)) ?? [];

function merge(
  name: string,
  schema: v.GenericSchema<unknown, { id: string }>,
  changes: readonly { id: string }[],
): void {
  const polls = new Map(listAt(name, schema).map((poll) => [poll.id, poll]));
  for (const change of changes) polls.set(change.id, { ...polls.get(change.id), ...change });
  const merged = [...polls.values()];
  if (merged.length > 0 && JSON.stringify(merged) !== storedText(name)) remember(name, merged);
}

/** Without `hands`, those that were counted earlier stay. */
export const keepAsked = (room: RoomName, poll: AskedPoll): void =>
  merge(ASKED + nameOf(room), askedSchema, [poll]);

export const keepTallies = (room: RoomName, tallies: readonly (PollTally | PollResult)[]): void =>
  merge(TALLIES + nameOf(room), tallySchema, tallies);

export function keptRoom(room: RoomName): KeptRoom {
  const asked = listAt(ASKED + nameOf(room), askedSchema);
  const tallies = listAt(TALLIES + nameOf(room), tallySchema);
  const polls = [
    ...tallies
      .filter(({ id }) => !asked.some((poll) => poll.id === id))
      .map(({ question = '', options = [], ...tally }) => ({ ...tally, question, options, title: '' })),
    ...asked.map(({ hands = [], ...poll }) => ({
      voters: [],
      counts: [],
      ...tallies.find(({ id }) => id === poll.id),
      ...poll,
      hands,
    })),
  ].filter(hasVotes);
  return { code: room.code, opened: room.opened, title: polls.at(-1)?.title ?? '', polls };
}

/** Those with votes, newest first. */
export const keptRooms = (): readonly KeptRoom[] =>
  [
    ...new Set(
      [ASKED, TALLIES].flatMap((start) => storedNames(start).map((name) => name.slice(start.length))),
    ),
  ]
    .map((name) => name.split('/'))
    .map(([code = '', opened]) => keptRoom({ code, opened: Number(opened) }))
    .filter(({ polls }) => polls.length > 0)
    .toSorted((a, b) => b.opened - a.opened);

export function deleteKeptRoom(room: RoomName): void {
  for (const start of [ASKED, TALLIES]) remember(start + nameOf(room), undefined);
}
