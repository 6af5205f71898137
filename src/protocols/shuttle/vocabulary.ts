/** Lesson claims and verbs for the Shuttle model. */
import type { Action } from '../../engine/action.ts';
import type { ClaimSpec, ScriptDriver, VerbSpec } from '../../engine/protocol.ts';
import { listInWords } from '../../engine/words.ts';
import type { World } from '../../engine/world.ts';
import { claim, each, deliverAllMatching, unless, verb, messagesWere } from '../kit/phrases.ts';
import { ofKind } from '../kit/node-groups.ts';
import { valueClaim } from '../kit/value-claim.ts';
import { votedOut, splitOf } from './split.ts';
import { type Computer, computersOf } from './properties.ts';
import type { MdmState, ComputerState } from './state.ts';

const computers = ofKind<Computer>('computer');

/** What it read last: `0`, `1` or `nothing`. */
function lastRead({ phase, reading, readings }: ComputerState): string {
  const bit = phase === 'reading' ? reading : readings.at(-1);
  return bit === undefined || bit === null || bit === '-' ? 'nothing' : bit;
}

const outInWords = (world: World): string => {
  const out = votedOut(world);
  return out.length === 0
    ? 'nobody is voted out'
    : `${listInWords(out)} ${out.length === 1 ? 'is' : 'are'} voted out`;
};

export const claims: readonly ClaimSpec[] = [
  valueClaim(computers, '{nodes} read|reads {word}', 'GPC4 read 0', ({ state }) => lastRead(state)),
  valueClaim(
    computers,
    'state of {node} is {word}',
    'state of GPC4 is 10',
    ({ state }) => state.state || null,
  ),
  valueClaim(computers, 'input of {node} is {word}', 'input of GPC4 is 1110', ({ state }) =>
    state.inputs.at(-1),
  ),
  claim<{ word: string }>('the split is {word}', 'the split is 3-1', ({ world }, { word }) => {
    const split = splitOf(world);
    return unless(split === word, split === '' ? 'there has been no sample' : `it is ${split}`);
  }),
  claim<{ nodes: unknown }>('{nodes} is|are voted out', 'GPC4 is voted out', ({ world }, { nodes }) => {
    const out = votedOut(world);
    return each(
      computers.named(world, nodes),
      ({ id }) => out.includes(id),
      () => outInWords(world),
    );
  }),
  claim('nobody is voted out', 'nobody is voted out', ({ world }) =>
    unless(votedOut(world).length === 0, outInWords(world)),
  ),
  claim('no majority is left', 'no majority is left', ({ world }) =>
    unless(
      computersOf(world).some(({ state }) => state.split),
      'there is a majority',
    ),
  ),
  claim<{ number: number }>(
    '{number} computers are down',
    '0 computers are down',
    ({ world }, { number }) => {
      const count = computersOf(world).filter(({ up }) => !up).length;
      return unless(
        count === number,
        `${count === 0 ? 'none is' : count === 1 ? '1 is' : `${count} are`} down`,
      );
    },
  ),
  claim<{ number: number }>('samples taken are {number}', 'samples taken are 2', ({ world }, { number }) => {
    const { next } = (world.nodes.find(({ kind }) => kind === 'box')?.state as MdmState | undefined) ?? {
      next: 0,
    };
    return unless(next === number, `it is ${next}`);
  }),
  messagesWere('Heard'),
];

/** Fires that timer of every computer on which it runs. */
function fireAll(driver: ScriptDriver, timer: string): void {
  for (const { id, timers, up } of computersOf(driver.world))
    if (up && timers[timer]) driver.perform({ kind: 'fire', node: id, timer });
}

const runAll = (driver: ScriptDriver): void => deliverAllMatching(driver, () => true);

/** Sends a sample, and delivers the signal and the exchanged readings. */
function signal(driver: ScriptDriver): void {
  const mdm = driver.world.nodes.find(({ kind }) => kind === 'box');
  if (!mdm?.timers.sample)
    throw new Error(mdm?.up === false ? `${mdm.id} is down` : 'there is no further sample');
  driver.perform({ kind: 'fire', node: mdm.id, timer: 'sample' });
  runAll(driver);
}

/** Makes the computers compute, exchange and compare their states. */
function vote(driver: ScriptDriver): void {
  const isOpen = computersOf(driver.world).some(({ timers }) => timers.exchange ?? timers.compare);
  if (!isOpen) throw new Error('there is no input yet: use "next signal" first');
  fireAll(driver, 'exchange');
  runAll(driver);
  fireAll(driver, 'compare');
}

export const verbs: readonly VerbSpec[] = [
  verb('next signal', 'The MDM broadcasts a sample, and every computer reads it.', signal),
  verb('vote', 'The computers compute, compare their states, and vote.', vote),
  verb('next sample', 'Runs "next signal" and then "vote".', (driver) => {
    signal(driver);
    vote(driver);
  }),
];

/** There are no requests: the MDM runs on a timer. */
export const requests = (world: World): readonly Action[] => [{ kind: 'wait', until: world.now }];

/** Only the MDM is faulty: it can crash or reach only some computers. */
export function faults(world: World): readonly Action[] {
  return [
    ...world.nodes
      .filter(({ kind }) => kind === 'box')
      .map(({ id, up }): Action => ({ kind: up ? 'crash' : 'restart', node: id })),
    ...world.inFlight
      .filter(({ body }) => body.type === 'Signal')
      .map(({ id }): Action => ({ kind: 'drop', message: id })),
  ];
}
