import { expect, it } from 'vitest';
import { falseClaims } from '../../../../tools/testing/claims/verify.ts';
import type { Action } from '../../../engine/action.ts';
import { allProtocols } from '../../../protocols/index.ts';
import { act, latest } from '../../../simulator/drivers/run.ts';
import { openRun } from '../../lab/open-run.ts';
import { explainPresent } from './present.ts';

const protocols = await allProtocols();

/** A word delivers or drops all waiting messages. */
type HandMove = Action | 'deliver' | 'drop';

/** The explanation of each move. */
function told(protocol: string, scenario: string, moves: readonly HandMove[]): readonly string[] {
  const { run, start } = openRun(protocols[protocol]!, { protocol, scenario, options: '', userActions: '' });
  return moves.map((move) => {
    const { now, inFlight } = latest(run).world;
    const ids = inFlight.map(({ id }) => id).sort((a, b) => a - b);
    for (const action of typeof move === 'string' ? ids.map((message) => ({ kind: move, message })) : [move])
      act(run, action, 'user', now + 4);
    const cause = latest(run);
    const explained = explainPresent(run, cause.index, start, [], true);
    expect(falseClaims(explained, { run, start, cause, from: cause.index })).toEqual([]);
    return `${explained.headline}: ${explained.reasons.join(' ')}`;
  });
}

const timeOut = (node: string): Action => ({ kind: 'fire', node, timer: 'election' });
const command = (node: string, text: string): Action => ({ kind: 'command', node, command: text });
const waves = (count: number): readonly HandMove[] => Array.from({ length: count }, () => 'deliver');

it('tells what every receiver did, also if the messages differ', () => {
  const moves: readonly HandMove[] = [command('P1', 'cat'), 'deliver', command('P2', 'dog'), 'drop'];
  expect(told('paxos', 'three', moves).filter((_, i) => i % 2 === 1)).toMatchInlineSnapshot(`
    [
      "Each of A1, A2 and A3 answers P1’s Prepare with Promise: A1 promises 1 to P1: it will accept no lower ballot. It has no accepted value to report. A2 and A3 do the same.",
      "6 messages are lost: The Prepare and Promise messages to A1, A2, A3 and P1 never arrive.",
    ]
  `);
});

it('says why the majority of Figure 8 commits nothing, when it forms and when the leader hears of it', () => {
  const lead = (node: string, text: string): readonly HandMove[] => [
    timeOut(node),
    ...waves(2),
    command(node, text),
    'drop',
    { kind: 'crash', node },
  ];
  const texts = told('raft', 'five', [
    ...lead('S1', 'X=1'),
    ...lead('S5', 'X=2'),
    { kind: 'restart', node: 'S1' },
    timeOut('S1'),
    timeOut('S1'),
    ...waves(6),
  ]);
  expect(texts.slice(-4, -1)).toMatchInlineSnapshot(`
    [
      "S4’s log does not match: S4 rejects prevLogIndex 1, prevLogTerm 1 from S1: its log ends at 0. S2 and S3 do the same. A follower appends only where its log matches the leader’s, so the leader must go back until it finds that place.",
      "S1 receives AppendEntriesReply messages: S1 lowers nextIndex[S2] from 2 to 1 and retries. S1 lowers nextIndex[S3] from 2 to 1 and retries. S1 lowers nextIndex[S4] from 2 to 1 and retries.",
      "X=1 is on a majority, but not committed: S1, S2, S3 and S4 store it at position 1, which is 4 of the 5 servers. It is from term 1, so a later leader may not commit it by counting copies, but only together with an entry of its own term. S5 lacks it, but its log is up to date enough to win an election, and a leader overwrites what it lacks.",
    ]
  `);
  expect(texts.at(-1)).toBe(texts.at(-2));
});

it('tells both stories of a primary that equivocates', () => {
  const texts = told('pbft', 'four', [
    { kind: 'turn', node: 'S1', way: 'equivocates to S2 S4 C2' },
    command('C2', 'X=2'),
    'deliver',
    'deliver',
  ]);
  expect(texts.at(-1)).toMatch(/accepts the PRE-PREPARE for X=2/);
  expect(texts.at(-1)).toMatch(/S3 accepts the PRE-PREPARE for X=1/);
});
