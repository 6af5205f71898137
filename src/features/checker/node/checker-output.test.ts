import { expect, it, onTestFinished, vi } from 'vitest';
import { outcomeAsJson, printOutcome, progressLine } from './checker-output.ts';
import { act, startRun } from '../../../simulator/drivers/run.ts';
import { setupOf } from '../../../simulator/drivers/setup.ts';
import type { Search, SearchOutcome, SearchProgress } from '../logic/search.ts';
import { raft } from '../../../protocols/raft/raft.ts';

it('reports states for an exhaustive search, and runs for a random one', () => {
  const line = (more: Partial<SearchProgress>) =>
    progressLine({
      where: 'here',
      walks: 1,
      steps: 1200,
      states: 34_000,
      rate: 5.6,
      depth: 7,
      bytes: 8e6,
      seconds: 9.2,
      ...more,
    } as SearchProgress);
  expect(line({ doing: 'exhaustive' })).toBe('  9 s  exhaustive here: 34,000 states, 6/s, depth 7, 8 MB');
  expect(line({ doing: 'random' })).toBe('  9 s  random here: 1 run, 1,200 steps, 6/s');
  expect(line({ doing: 'random', walks: 2, best: 0 })).toMatch(/2 runs.*; shortest so far 0$/);
});

function printed(search: Partial<Search>, found?: object): string {
  const log = vi.spyOn(console, 'log').mockImplementation(() => undefined);
  onTestFinished(() => log.mockRestore());
  const run = startRun(raft, setupOf(raft, { nodes: { server: 3 }, held: true }));
  act(run, { kind: 'crash', node: 'S2' });
  const outcome = {
    found,
    ending: 'time',
    progress: { seconds: 2, explored: {} },
    never: [],
    warnings: ['little'],
  } as unknown as SearchOutcome;
  printOutcome(raft, { off: [], seek: ['P'], ...search } as Search, outcome, () => run, []);
  return log.mock.calls.join('\n');
}
it('says what was checked, and why a search found nothing', () => {
  expect(printed({})).toMatch(
    /^Raft, all rules on\nchecked P for 2\.0 s\n[^]*found nothing: the time limit was reached\nprogress was not checked.*\nwarning: little$/,
  );
});

it('prints a counterexample with its cluster, steps and link', () => {
  const start = { scenario: 'three', seed: 1, options: 'a:1', userActions: '' };
  const text = printed(
    { off: ['A', 'B'], offAt: 'S1' },
    {
      by: 'exhaustive',
      cluster: '3 servers',
      property: 'P',
      length: 1,
      shortest: true,
      says: 'It broke.',
      start,
    },
  );
  for (const part of [
    'Raft without A, B at S1\n',
    'found by exhaustive search, without a guide',
    'cluster: 3 servers (a:1)',
    'after 1 step, and by no shorter run within the bounds: It broke.',
    'S2: crashes',
    'to watch it: #/lab/raft/three',
  ])
    expect(text).toContain(part);
  expect(text).not.toMatch(/found nothing|all rules on|punctual/);
});

it('writes the kinds of search in JSON as the manual says, and each field once', () => {
  const outcome = { found: { by: 'random' }, progress: { doing: 'exhaustive' } } as SearchOutcome;
  expect(JSON.parse(outcomeAsJson(outcome, { search: 'random' } as Search))).toEqual({
    found: { by: 'dice' },
    progress: { doing: 'breadth' },
    settings: { search: 'dice' },
  });
});
