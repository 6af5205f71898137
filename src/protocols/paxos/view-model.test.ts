import { describe, expect, it } from 'vitest';
import { playLines } from '../../../tools/testing/scenes.ts';
import { act, advance, latest, startRun } from '../../simulator/drivers/run.ts';
import { setupOf } from '../../simulator/drivers/setup.ts';
import { nodeOf } from '../../engine/world.ts';
import { eventAt } from '../../simulator/timeline/timeline.ts';
import { paxos } from './paxos.ts';
import { viewModel } from './view-model.ts';

it('shows the value on a learner once it is learned', () => {
  const run = startRun(paxos, setupOf(paxos, { nodes: { proposer: 1, acceptor: 3, learner: 1 } }));
  const result = () => viewModel.nodeDisplay(nodeOf(latest(run).world, 'L1'), latest(run).world).result;
  act(run, { kind: 'command', node: 'P1', command: 'cat' });
  expect(result()).toBeUndefined();
  advance(run, 1000);
  expect(result()).toBe('cat');
});

it('shows the value that a proposer adopts, and the rejection of a ballot that was promised', () => {
  const run = startRun(paxos, setupOf(paxos, { nodes: { proposer: 2, acceptor: 3, learner: 1 } }));
  const result = () => viewModel.nodeDisplay(nodeOf(latest(run).world, 'P2'), latest(run).world).result;
  playLines(run, [
    'propose cat by P1',
    'prepare P1 with A1 A2',
    'deliver Accept P1->A1',
    'propose dog by P2',
  ]);
  expect(result()).toBeUndefined();
  playLines(run, ['prepare P2 with A1 A2', 'deliver Accept P1->A2']);
  expect(result()).toBe('cat');
  const { world, history } = latest(run);
  const cells = viewModel.ledger(world, history).rows[1]!.cells;
  expect(cells.map(({ state }) => state)).toEqual(['accepted', 'refused', 'none']);
  playLines(run, ['settle']);
  expect(result()).toBe('✓cat');
});

/** The outline of the chosen value and the ledger after these actions. */
function viewsAfter(lines: readonly string[], viewer?: string) {
  const run = startRun(paxos, setupOf(paxos, { nodes: { proposer: 2, acceptor: 3, learner: 1 } }));
  playLines(run, lines);
  const { world, history, index } = latest(run);
  const ledger = viewModel.ledger(world, history, viewer);
  return {
    ledger,
    violating: ledger.rows.filter(({ violates }) => violates).map(({ epoch }) => epoch.number),
    outline: viewModel.quorums(eventAt(run.branch, index)!, history).find(({ tone }) => tone !== 'accent'),
  };
}

describe('a chosen value', () => {
  const CAT = ['propose cat by P1', 'prepare P1 with A1 A2'];
  const DOG = ['propose dog by P2', 'prepare P2 with A1 A2'];

  it('is a violation if it is chosen second, even in the lower ballot', () => {
    const { violating, outline } = viewsAfter([
      'switch off PSW-CHECK',
      ...CAT,
      ...DOG,
      'A2 A3 receive Accept from P2',
      'A1 A3 receive Accept from P1',
    ]);
    expect(violating).toEqual([1]);
    expect(outline).toMatchObject({ members: ['A1', 'A3'], tone: 'bad' });
  });

  it('is a violation if a higher ballot has proposed another value', () => {
    const { violating, outline, ledger } = viewsAfter([
      'switch off PSW-PHASE1',
      'propose cat by P1',
      'propose dog by P2',
      'A1 A2 receive Accept from P1',
    ]);
    expect([violating, outline?.tone]).toEqual([[1], 'bad']);
    expect(ledger.says).toBe('cat is chosen in ballot 1, but ballot 2 has proposed dog.');
  });

  it('is sound if an acceptor promised a higher ballot only after accepting it', () => {
    const { violating, outline } = viewsAfter([
      ...CAT,
      'deliver Accept P1->A1',
      ...DOG,
      'deliver Accept P1->A3',
    ]);
    expect(violating).toEqual([]);
    expect(outline?.members).toEqual(['A1', 'A3']);
    expect(outline?.tone).toBeUndefined();
  });

  it('stays outlined when an acceptor loses its disk', () => {
    const lines = ['switch off PSW-DISK', ...CAT, 'A1 A2 receive Accept from P1', 'crash A1'];
    expect(viewsAfter(lines).outline).toMatchObject({
      members: ['A1', 'A2'],
      says: 'ballot 1: cat remains chosen',
    });
  });
});

describe('the ledger with a rule disabled', () => {
  it('mentions neither phases nor promises if there is no phase 1', () => {
    const { ledger } = viewsAfter(['switch off PSW-PHASE1', 'propose cat by P1'], 'P1');
    expect(ledger.rows).toHaveLength(1);
    expect([ledger.phases, ledger.promised]).toEqual([[{ request: 'Accept', reply: 'Accepted' }], {}]);
    expect([ledger.says, ledger.quorums, ledger.rows[0]!.says].join()).not.toMatch(/phase|promise/);
  });

  it('does not claim that quorums intersect if one promise is enough', () => {
    expect(viewsAfter(['switch off PSW-MAJ']).ledger.quorums).toBe(
      'quorum sizes: 1 in phase 1, 2 in phase 2 · may be disjoint',
    );
  });
});
