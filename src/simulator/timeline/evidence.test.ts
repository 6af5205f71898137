import { describe, expect, it } from 'vitest';
import { playLines } from '../../../tools/testing/scenes.ts';
import { act, advance, latest, type Run, startRun } from '../drivers/run.ts';
import { setupOf } from '../drivers/setup.ts';
import { workloadOf } from '../../playback/lab/workload.ts';
import { openScenario } from '../../playback/player/scenario.ts';
import { allProtocols } from '../../protocols/index.ts';
import { explainedEventAt } from './evidence.ts';
import { keyEventsOf } from './key-events.ts';
import type { Moment } from './timeline.ts';

const protocols = await allProtocols();

function played(id: string, nodes: Record<string, number>, lines: readonly string[]): Run {
  const run = startRun(protocols[id]!, setupOf(protocols[id]!, { nodes, held: true }));
  playLines(run, lines);
  return run;
}

const stepOf = ({ message, action }: Moment): string =>
  message
    ? `${message.body.type} ${message.from}→${message.to}`
    : `${action!.kind} ${(action as { node: string }).node}`;

/** The last key event of a kind. */
function why({ protocol, branch }: Run, kind: string) {
  const event = branch.moments
    .map(({ index }) => explainedEventAt(protocol, branch, index))
    .findLast((one) => one?.kind === kind)!;
  return { subject: event.subject, rule: event.rule, steps: event.evidence.map(stepOf) };
}

describe('Raft', () => {
  const votes = (...voters: string[]) =>
    voters.flatMap((id) => [`deliver RequestVote S1->${id}`, `deliver RequestVoteReply ${id}->S1`]);

  it('traces an election to the timeout and the votes of its majority, not to earlier attempts', () => {
    const run = played('raft', { server: 5 }, [
      'timeout S1',
      ...votes('S5'),
      'drop all',
      'timeout S1',
      ...votes('S2', 'S4', 'S3'),
    ]);
    expect(why(run, 'elected')).toEqual({
      subject: 'S1',
      rule: 'SRV.C2w',
      steps: ['fire S1', 'RequestVoteReply S2→S1', 'RequestVoteReply S4→S1'],
    });
  });

  it('counts a duplicated vote once', () => {
    const run = played('raft', { server: 5 }, ['timeout S1', 'deliver RequestVote S1->S2']);
    const { id } = latest(run).world.inFlight.find(({ from }) => from === 'S2')!;
    act(run, { kind: 'duplicate', message: id });
    playLines(run, ['deliver RequestVoteReply S2->S1', 'deliver RequestVoteReply S2->S1', ...votes('S3')]);
    expect(why(run, 'elected').steps).toEqual([
      'fire S1',
      'RequestVoteReply S2→S1',
      'RequestVoteReply S3→S1',
    ]);
  });

  it('traces a commit to the step in which each server stored the entry', () => {
    const run = played('raft', { server: 5 }, [
      'elect S1',
      'settle',
      'submit X=1 to S1',
      'deliver AppendEntries S1->S4',
      'deliver AppendEntries S1->S2',
    ]);
    expect(why(run, 'committed').steps).toEqual(['command S1', 'AppendEntries S1→S4', 'AppendEntries S1→S2']);
  });

  it('traces a refused vote to the entry that the candidate lacks', () => {
    const run = played('raft', { server: 3 }, [
      'elect S1',
      'settle',
      'submit X=1 to S1',
      'deliver AppendEntries S1->S2',
      'drop all',
      'timeout S3',
      'deliver RequestVote S3->S2',
    ]);
    expect(why(run, 'refused')).toEqual({
      subject: 'S3',
      rule: 'RV.2b',
      steps: ['AppendEntries S1→S2', 'RequestVote S3→S2'],
    });
  });
});

describe('Paxos', () => {
  const nodes = { proposer: 2, acceptor: 3, learner: 1 };
  const first = ['submit cat to P1', 'prepare P1 with A1 A2', 'deliver Accept P1->A1'];

  it('traces a chosen value to its acceptors', () => {
    expect(why(played('paxos', nodes, [...first, 'deliver Accept P1->A3']), 'chosen').steps).toEqual([
      'Accept P1→A1',
      'Accept P1→A3',
    ]);
  });

  it('traces a refusal to the higher ballot', () => {
    const run = played('paxos', nodes, [
      ...first,
      'submit dog to P2',
      'deliver Prepare P2->A2',
      'deliver Accept P1->A2',
    ]);
    expect(why(run, 'refused').steps).toEqual(['Prepare P2→A2', 'Accept P1→A2']);
  });

  it('traces an adopted value to the promises', () => {
    const run = played('paxos', nodes, [...first, 'submit dog to P2', 'prepare P2 with A1 A3']);
    expect(why(run, 'proposed')).toMatchObject({
      subject: 'P2',
      steps: ['command P2', 'Promise A3→P2', 'Promise A1→P2'],
    });
  });
});

it('keeps every order that a general received, because a missing one would count as RETREAT too', () => {
  const protocol = protocols.generals!;
  const { run } = openScenario(protocol, protocol.scenarios[0]!);
  advance(run, Infinity);
  const { subject, steps } = why(run, 'decided');
  const others = ['C', 'L1', 'L2', 'L3'].filter((id) => id !== subject);
  expect(steps.toSorted()).toEqual([...others.map((id) => `Order ${id}→${subject}`), `fire ${subject}`]);
});

it.each(Object.values(protocols))(
  '$id: every key event has a rule that fired and a few earlier steps',
  (protocol) => {
    const { run, start } = openScenario(protocol, protocol.scenarios[0]!);
    advance(run, Infinity, 80, workloadOf(protocol));
    act(run, { kind: 'crash', node: latest(run).world.nodes.find(({ up }) => up)!.id });
    advance(run, Infinity, 120, workloadOf(protocol));
    const { branch } = run;
    const events = keyEventsOf({ protocol, branch, start }).events;
    expect(events.length).toBeGreaterThan(0);
    for (const { index, kind } of events) {
      const { fired } = branch.moments[index]!;
      const explained = explainedEventAt(protocol, branch, index);
      if (kind === 'violated') continue;
      if (kind === 'user action' || fired.length === 0) {
        expect(explained?.kind ?? 'requested').toBe('requested');
        continue;
      }
      const indexes = explained!.evidence.map((moment) => moment.index);
      expect(fired.map(({ rule }) => rule)).toContain(explained!.rule);
      expect(indexes).toEqual([...new Set(indexes)].sort((a, b) => a - b));
      expect(indexes.at(-1)).toBe(index);
    }
  },
);
