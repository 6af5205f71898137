import { expect, it } from 'vitest';
import { raft } from '../logic/raft/raft.ts';
import type { TestResult } from './result.ts';
import { csvRows, rowOf, terminalTable } from './table.ts';
import { verdictOf } from './verdict.ts';

const settings = { exercise: 'raft', stages: 2, seed: 1, seconds: 180 };
const stages = raft.stages.slice(0, 2);
const skipped = { status: 'skipped', title: 'Late votes' } as const;

/** Every test passes, except that the first of each stage is changed. */
function reported(...changes: readonly Partial<TestResult>[]) {
  const tests = stages.flatMap((stage, i) =>
    stage.tests.map(({ id, title }, k): TestResult => ({
      stage: i + 1,
      id,
      title,
      status: 'passed',
      ...(k === 0 && changes[i]),
    })),
  );
  const json = rowOf(raft, { name: 'Ada', notes: [] }, verdictOf(stages, { tests }));
  const [heading, cells] = csvRows([json], settings);
  const csv = Object.fromEntries(heading!.map((name, i) => [name, cells![i]]));
  return { json, csv, line: terminalTable([{ name: 'Ada', notes: [] }], settings).lineOf(json) };
}

it('reports a pass only if nothing was skipped', () => {
  const { json, csv, line } = reported();
  expect(json).toMatchObject({ status: 'passed', message: '', skipped: [] });
  expect(csv).toMatchObject({ Result: 'passed', 'Tests skipped': 0 });
  expect(line).toMatch(/2 of 2 +passed$/);
});

it('shows skipped tests in the table, the CSV file and JSON', () => {
  const { json, csv, line } = reported(skipped);
  expect(json).toMatchObject({ status: 'passed', skipped: [{ stage: 'elections', test: 'Late votes' }] });
  expect(json.message).toContain('1 test was skipped');
  expect(csv).toMatchObject({
    Result: 'partial',
    Points: json.maxPoints - 1,
    'elections: Late votes': 'skipped',
    'Tests skipped': 1,
    'Skipped tests': 'elections: Late votes',
  });
  expect(line).toMatch(/2 of 2 +partial +1 test was skipped/);
});

it('shows those before a failure too', () => {
  const { line } = reported(skipped, { status: 'failed', message: 'No leader stays.' });
  expect(line).toContain('heartbeats: No leader stays. Before that, 1 test was skipped.');
});
