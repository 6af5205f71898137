/** The safety properties of Multi-Paxos, checked per slot after every step. */
import type { RunEvent } from '../../engine/view-model.ts';
import type { Property } from '../../engine/property.ts';
import { indexOf, type NodeId, type World } from '../../engine/world.ts';
import { durability } from '../kit/durability.ts';
import { type Finding, propertyOfEachCopy } from '../kit/judging.ts';
import { atMostOnce } from '../kit/service.ts';
import {
  changedServer,
  chosenIn,
  learnedNow,
  type PaxosHistory,
  type Server,
  serversOf,
  slotsNoted,
  type Vote,
  votedIn,
} from './history.ts';

import { type Cell, type Entry, isSameValue, majority } from './state.ts';
import { listInWords } from '../../engine/words.ts';

const PMS = 'Lamport, Paxos Made Simple 2001';

const property = propertyOfEachCopy<Server, PaxosHistory>;

const finding = (says: string, nodes: readonly NodeId[], index: number): Finding => ({ says, nodes, index });

/** The first finding among some slots. */
function firstOf(slots: readonly number[], find: (slot: number) => Finding | undefined): Finding | undefined {
  for (const slot of slots) {
    const found = find(slot);
    if (found) return found;
  }
  return undefined;
}

/** Decodes a bit set of voters. */
const voters = (world: World, by: number): readonly NodeId[] =>
  world.setup.cluster.ids.filter((_, i) => (by & (1 << i)) !== 0);

/** The highest vote under a lower ballot that a server cast in a slot; undefined if it cast none. */
function lastBefore(votes: readonly Vote[], bit: number, ballot: number): Cell | undefined {
  let last: Cell | undefined;
  for (const vote of votes)
    if ((vote.by & bit) !== 0 && vote.ballot < ballot && (!last || vote.ballot > last.ballot)) last = vote;
  return last;
}

/**
 * P2c: some majority has no earlier vote, or its highest earlier vote is for this value. It suffices to try
 * the largest candidate: all servers whose last vote is no higher.
 */
function isSafe(votes: readonly Vote[], { ballot, entry }: Cell, world: World): boolean {
  const servers = serversOf(world);
  const needed = majority(servers.length);
  const last = servers.map(({ id }) => lastBefore(votes, 1 << indexOf(world.setup.cluster, id), ballot));
  if (last.filter((vote) => vote === undefined).length >= needed) return true;
  return last.some(
    (top) =>
      top !== undefined &&
      isSameValue(top.entry, entry) &&
      last.filter((vote) => vote === undefined || vote.ballot <= top.ballot).length >= needed,
  );
}

/** Whether the entry was requested by its client or submitted directly. */
function isAsked(entry: Entry, { asked, submittedDirectly }: PaxosHistory): boolean {
  if (entry.client !== undefined) return asked[entry.client]?.at(entry.seq!) === entry.command;
  for (let i = submittedDirectly.length; i > 0; i--)
    if (submittedDirectly.at(i) === entry.command) return true;
  return false;
}

const inWords = ({ entry, ballot }: Cell): string => `${entry.command} (ballot ${ballot})`;

export const properties: Readonly<Record<string, Property<PaxosHistory>>> = {
  X1: property(
    'X1',
    'Agreement',
    `${PMS}, §2.1`,
    'In every slot only one value is ever chosen.',
    (_change, event, history) =>
      firstOf(slotsVoted(event), (slot) => {
        const [first, ...others] = chosenIn(history, slot, event.after);
        const rival = others.find(({ entry }) => !isSameValue(entry, first!.entry));
        return (
          rival &&
          finding(
            `In slot ${slot} both ${inWords(first!)} and ${inWords(rival)} are chosen.`,
            voters(event.after, rival.by),
            slot,
          )
        );
      }),
  ),

  X2: property(
    'X2',
    'Validity',
    `${PMS}, §2.1`,
    'Only a submitted command or a no-op is ever accepted.',
    ({ is }, event, history, was) =>
      firstOf(votedIn(event), (slot) => {
        const { entry } = is.state.log.at(slot)!;
        if (entry.noop || was.votes.at(slot)?.some((vote) => isSameValue(vote.entry, entry)))
          return undefined;
        return isAsked(entry, history)
          ? undefined
          : finding(
              `${is.id} accepts ${entry.command} for slot ${slot}, but it was never submitted.`,
              [is.id],
              slot,
            );
      }),
  ),

  X3: property(
    'X3',
    'Learning',
    `${PMS}, §2.1`,
    'A server learns a value only if it is chosen.',
    (change, event, history) =>
      firstOf(learnedNow(change), (slot) => {
        const { entry } = change.is.state.log.at(slot)!;
        const chosen = chosenIn(history, slot, event.after);
        if (chosen.some((vote) => isSameValue(vote.entry, entry))) return undefined;
        const truth = chosen.length > 0 ? `${chosen[0]!.entry.command} is` : 'nothing is yet';
        return finding(
          `${change.is.id} believes that ${entry.command} is chosen in slot ${slot}; ${truth}.`,
          [change.is.id],
          slot,
        );
      }),
  ),

  X4: property(
    'X4',
    'One value per ballot',
    `${PMS}, §2.2`,
    'Only one value is accepted per slot and ballot.',
    ({ is }, event, history) =>
      firstOf(slotsVoted(event), (slot) => {
        const ballots = (history.votes.at(slot) ?? []).map(({ ballot }) => ballot);
        const twice = ballots.find((ballot, i) => ballots.indexOf(ballot) !== i);
        return twice === undefined
          ? undefined
          : finding(`Ballot ${twice} has two values in slot ${slot}.`, [is.id], slot);
      }),
  ),

  X5: {
    aliases: ['Promises are kept'],
    ...property(
      'X5',
      'Monotonicity',
      `${PMS}, §2.2, §2.5`,
      'np never decreases, even across a crash, and equals the ballot of a proposal that was just accepted.',
      ({ was, is }, event) => {
        if (is.state.np < was.state.np && event.action.kind !== 'given')
          return {
            says: `The promise of ${is.id} decreased from ballot ${was.state.np} to ${is.state.np}.`,
            nodes: [is.id],
          };
        return firstOf(votedIn(event), (slot) => {
          const { ballot } = is.state.log.at(slot)!;
          if (ballot === is.state.np) return undefined;
          return finding(
            `${is.id} accepts ballot ${ballot} in slot ${slot}, but its np is ${is.state.np}.`,
            [is.id],
            slot,
          );
        });
      },
    ),
  },

  P2c: property(
    'P2c',
    'P2c',
    `${PMS}, §2.2, P2c`,
    'For every proposal, some majority has accepted no lower ballot in that slot, or the highest such ballot has the same value.',
    ({ is }, event, _history, was) =>
      firstOf(slotsNoted(event.fired, ['proposed']), (slot) => {
        const cell = is.state.log.at(slot)!;
        const votes = was.votes.at(slot) ?? [];
        if (votes.length === 0 || isSafe(votes, cell, event.after)) return undefined;
        const rivals = votes.filter(({ entry }) => !isSameValue(entry, cell.entry)).map(inWords);
        return finding(
          `${is.id} proposes ${inWords(cell)} for slot ${slot}, where ${listInWords(rivals)} may be chosen already.`,
          [is.id],
          slot,
        );
      }),
  ),

  X7: property(
    'X7',
    'State machine safety',
    `${PMS}, §3`,
    'All servers execute the same commands, in slot order.',
    ({ was, is }, event, history) => {
      let before = was.state.executed;
      return firstOf(slotsNoted(event.fired, ['executed', 'repeated']), (slot) => {
        const expected = ++before;
        before = slot;
        if (slot !== expected)
          return finding(`${is.id} executes slot ${slot} before slot ${expected}.`, [is.id], slot);
        const [mine, first] = [is.state.log.at(slot)!.entry, history.executed.at(slot)!];
        return isSameValue(mine, first)
          ? undefined
          : finding(
              `${is.id} executes ${mine.command} in slot ${slot}, where ${first.command} was executed before.`,
              [is.id],
              slot,
            );
      });
    },
  ),

  X8: atMostOnce('X8', 'Kirsch & Amir 2008, Paxos for System Builders: Last_Executed') as Property,

  X9: durability('X9', `${PMS}, §2.5`, 'Some server stores each chosen value, even after a crash.'),
};

/** The slots voted on in this step, by rules or by a `given` state. */
function slotsVoted(event: RunEvent): readonly number[] {
  if (event.action.kind !== 'given') return votedIn(event);
  const change = changedServer(event);
  return change ? [...change.is.state.log.entries()].map(([slot]) => slot) : [];
}
