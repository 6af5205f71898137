/** Tests of Paxos scenarios, message complexity and panels. */
import { describe, expect, it } from 'vitest';
import { act, advance, latest, startRun } from '../../simulator/drivers/run.ts';
import { setupOf } from '../../simulator/drivers/setup.ts';
import type { Options } from '../../engine/world.ts';
import { languageOf } from '../../course/lesson/language/script.ts';
import { openScenario } from '../../playback/player/scenario.ts';
import { boardNodes, ledger } from './ledger.ts';
import { paxos } from './paxos.ts';
import { scenarios } from './scenarios.ts';

/**
 * Measures an uncontended decision: messages sent by `until` (virtual ms), and 10 ms delays until all
 * learners know. The default ends before any retransmission.
 */
function decision(nodes: Readonly<Record<string, number>>, options: Options, until = 100) {
  const network = { latencyMin: 10, latencyMax: 10 };
  const run = startRun(paxos, setupOf(paxos, { nodes, options, network }));
  const asker = nodes.server ? 'S1' : 'P1';
  act(run, { kind: 'command', node: asker, command: 'X' });
  advance(run, until);
  const messages = latest(run)
    .world.nodes.flatMap(({ sent }) => sent)
    .reduce((sum, count) => sum + count, 0);
  const knows = (moment: (typeof run.branch.moments)[number]) =>
    moment.world.nodes.every(({ state }) => (state as { chosen?: unknown }).chosen !== null);
  expect(latest(run).world.nodes.some(({ state }) => (state as { chosen?: unknown }).chosen)).toBe(true);
  return { messages, trips: run.branch.moments.find(knows)!.world.now / 10 };
}

describe('the cost of a decision', () => {
  const asked = [3, 5, 7];
  const q = (n: number) => Math.floor(n / 2) + 1;
  /** One Decided and one acknowledgment per learner. */
  const told = (learners: number) => 2 * learners;

  it.each(['all', 'distinguished'])('stops growing once all learners have acknowledged (%s)', (learn) => {
    const [early, later, latest] = [100, 1_000, 100_000].map(
      (until) => decision({ server: 5 }, { learn }, until).messages,
    );
    expect([later! - early!, latest! - later!]).toEqual([learn === 'all' ? told(4) : 0, 0]);
  });

  it.each(asked)('is 4(N−1) plus N−1 announcements with %i servers and a distinguished learner', (n) => {
    expect(decision({ server: n }, { learn: 'distinguished' })).toEqual({
      messages: 4 * (n - 1) + told(n - 1),
      trips: 5,
    });
  });

  it.each(asked)('is 2(N−1) + N(N−1) with %i servers that all learn', (n) => {
    expect(decision({ server: n }, { learn: 'all' })).toEqual({
      messages: 2 * (n - 1) + n * (n - 1),
      trips: 4,
    });
  });

  it.each(asked)('is 4(q−1) plus N−1 announcements with %i servers if only a majority is contacted', (n) => {
    const options = { learn: 'distinguished', reach: 'majority' };
    expect(decision({ server: n }, options)).toEqual({ messages: 4 * (q(n) - 1) + told(n - 1), trips: 5 });
  });

  it.each(asked)('is 4N plus L announcements with %i acceptors and a distinguished learner', (n) => {
    const nodes = { proposer: 1, acceptor: n, learner: 2 };
    expect(decision(nodes, { learn: 'distinguished' })).toEqual({ messages: 4 * n + told(2), trips: 5 });
  });

  it.each(asked)('is 4N + N·L with %i acceptors that notify both learners', (n) => {
    const nodes = { proposer: 1, acceptor: n, learner: 2 };
    expect(decision(nodes, { learn: 'all' })).toEqual({ messages: 4 * n + 2 * n, trips: 4 });
  });

  it('is 4q + q·L if only a majority is contacted', () => {
    const nodes = { proposer: 1, acceptor: 5, learner: 2 };
    expect(decision(nodes, { learn: 'all', reach: 'majority' })).toEqual({
      messages: 4 * 3 + 2 * 3,
      trips: 4,
    });
  });

  it('is two message delays in an open fast ballot', () => {
    const network = { latencyMin: 10, latencyMax: 10 };
    const nodes = { proposer: 2, acceptor: 5, learner: 1 };
    const run = startRun(paxos, setupOf(paxos, { nodes, network, options: { fast: true } }));
    advance(run, 100);
    act(run, { kind: 'command', node: 'P2', command: 'X' }, 'user', 100);
    advance(run, 120);
    expect(latest(run).world.nodes.find(({ id }) => id === 'L1')!.state).toMatchObject({
      chosen: { n: 1, v: 'X' },
    });
  });
});

/** The end of a scenario of the lab, after some more lines. */
function endOf(id: string, lines: readonly string[] = []) {
  const { run } = openScenario(
    paxos,
    scenarios.find((scenario) => scenario.id === id)!,
  );
  const scope = { nodes: latest(run).world.setup.cluster.ids };
  for (const line of lines) {
    const action = languageOf(paxos).action(line, scope);
    if (!action.ok) throw new Error(action.message);
    action.play(run, 0);
  }
  return latest(run);
}

describe('the ledger', () => {
  it('shows the chosen value and the quorum intersection in scenario 9001', () => {
    const { world, history } = endOf('9001');
    const { rows, says, quorums } = ledger(world, history);
    expect(rows.map((row) => [row.epoch.number, row.epoch.hue, row.by, row.says, row.chosen])).toEqual([
      [9002, 2, 'P2', '3 promises sent', false],
      [9001, 1, 'P1', 'chosen: 3 of 5', true],
    ]);
    expect(rows[0]!.cells.map(({ state, report }) => report ?? state)).toEqual([
      'none',
      'none',
      'cat @ 9001',
      'promised',
      'promised',
    ]);
    expect(says).toBe('A3 accepted cat in ballot 9001, and reports it to ballot 9002.');
    expect(quorums).toBe('quorums: any 3 of 5 · always intersect');
  });

  it('limits a node’s view to its own knowledge', () => {
    const { world, history } = endOf('9001', ['deliver Promise A4->P2', 'deliver Promise A5->P2']);
    const of = (id: string) => ledger(world, history, id).rows.map((row) => [row.epoch.number, row.says]);
    expect(of('A3')).toEqual([
      [9002, '1 promise, needs 3'],
      [9001, '1 of 5, not chosen'],
    ]);
    expect(of('P2')).toEqual([[9002, '2 promises, needs 3']]);
    expect(of('L1')).toEqual([]);
  });

  it('marks preempted ballots and votes lost with a disk', () => {
    const duel = endOf('duel', ['accept P2 with A1 A2 A3']);
    expect(ledger(duel.world, duel.history).rows.map((row) => row.says)).toEqual([
      'proposes cat',
      'preempted',
      'preempted',
    ]);
    const lost = endOf('duel', ['switch off PSW-DISK', 'crash A1']);
    expect(ledger(lost.world, lost.history).rows[0]!.cells[0]).toMatchObject({ node: 'A1', forgotten: true });
  });

  it('does not strike out a value that was accepted after the disk was lost', () => {
    const { world, history } = endOf('duel', [
      'switch off PSW-DISK',
      'crash A1',
      'restart A1',
      'accept P1 with A1',
    ]);
    const [cell] = ledger(world, history).rows[0]!.cells;
    expect(cell).toMatchObject({ node: 'A1', value: 'cat' });
    expect(cell).not.toHaveProperty('forgotten');
  });

  it('warns when quorums need not intersect', () => {
    const run = startRun(
      paxos,
      setupOf(paxos, {
        nodes: { proposer: 1, acceptor: 4 },
        options: { quorums: 'flexible', phase1: 2, phase2: 2 },
      }),
    );
    const { world, history } = latest(run);
    expect(ledger(world, history).quorums).toBe('quorum sizes: 2 in phase 1, 2 in phase 2 · may be disjoint');
  });
});

describe('a ballot’s proposal', () => {
  const newest = (id: string, lines: readonly string[]) => {
    const { world, history } = endOf(id, lines);
    return ledger(world, history).rows[0]!;
  };
  const heard = ['deliver Promise A3->P2', 'deliver Promise A4->P2', 'deliver Promise A5->P2'];
  const adopted = {
    value: 'cat',
    heard: ['A3', 'A4', 'A5'],
    report: { node: 'A3', ballot: 9001, isIgnored: false },
  };

  it('waits for a quorum of promises', () => {
    const ballot = newest('9001', heard.slice(0, 1));
    expect(ballot.proposal).toBeUndefined();
    expect(ballot.replies).toEqual([
      { had: ['A3'], needed: 3, isAwaited: true },
      { had: [], needed: 3, isAwaited: false },
    ]);
  });

  it('names the vote that it adopts, also after its proposer has forgotten the promises', () => {
    expect(newest('9001', heard).proposal).toEqual(adopted);
    const crashed = newest('9001', [...heard, 'crash P2']);
    expect([crashed.proposal, crashed.replies]).toEqual([adopted, undefined]);
  });

  it('names the vote that a weakened proposer ignores, even if the rule is back', () => {
    expect(newest('9001', ['switch off PSW-VALUE', ...heard, 'switch on PSW-VALUE']).proposal).toMatchObject({
      value: 'dog',
      report: { node: 'A3', isIgnored: true },
    });
  });

  it('names none if no value was reported', () => {
    expect(newest('duel', []).proposal).toEqual({ value: 'cat', heard: ['A1', 'A3'] });
  });
});

it('says what each learner and proposer wants or knows, and has no board for servers', () => {
  expect(boardNodes(endOf('unlearned', []).world)).toEqual([
    { node: 'L1', says: 'learner' },
    { node: 'P1', says: 'wants', value: 'cat' },
    { node: 'P2', says: 'proposer' },
  ]);
  expect(boardNodes(endOf('flexible', []).world)[0]).toMatchObject({ says: 'knows', value: 'cat' });
  expect(boardNodes(endOf('servers', []).world)).toEqual([]);
});
