// @vitest-environment dom
import { expect, it, vi } from 'vitest';
import { all, click, hrefOf, show, text, texts, withCleanPage } from '../../../../tools/testing/dom.ts';
import type { Run } from '../../../simulator/drivers/run.ts';
import { exercises } from '../logic/index.ts';
import type { Failure } from '../logic/testing/failure.ts';
import { HandlerSteps } from './HandlerSteps.tsx';
import { KeySteps } from './KeySteps.tsx';
import { TestsPanel } from './TestsPanel.tsx';
import type { TestRun } from './useTests.ts';

withCleanPage();

const exercise = await Object.values(exercises)[0]!();
const REPORT = { rows: [], skipped: [], progress: 1, tried: { timed: 2, schedule: 3, search: 4, steps: 5 } };

async function showRun(stage: number, run: TestRun, isStale = false) {
  const handlers = { onLine: vi.fn(), onSearchLonger: vi.fn(), onHandler: vi.fn() };
  await show(<TestsPanel {...{ exercise, stage, run, isStale }} {...handlers} />);
  return handlers;
}

it('leads from a passed stage to the next, and from the last to the lab', async () => {
  const [, second] = exercise.stages;
  await showRun(1, { code: '', status: 'passed', report: REPORT });
  expect(text('h2')).toBe('Stage 1 passes');
  expect(text('.build-passed')).toContain('2 timed runs, 3 fault schedules and 5 steps of random search');
  expect(text()).not.toContain('edited');
  expect(hrefOf(`Next: ${second!.title}`)).toBe(`#/build/${exercise.id}/${second!.id}`);
  await showRun(exercise.stages.length, { code: '', status: 'passed', report: REPORT }, true);
  expect(text()).toContain('You have edited the code since.');
  expect(hrefOf('Crash it in the lab')).toBe(`#/lab/built-${exercise.id}/five`);
});

it('does not call a run passed if tests were skipped or stopped', async () => {
  await showRun(1, { code: '', status: 'partial', report: { ...REPORT, skipped: ['A split vote'] } });
  expect(text('h2')).toMatch(/^Nothing failed, but/);
  await showRun(1, { code: '', status: 'stopped' });
  expect(all('.build-passed, progress, .build-tests li:not([data-status=waiting])')).toEqual([]);
  expect(text()).toContain('You stopped the tests');
});

it('leads to the line at which the code cannot run', async () => {
  const { onLine } = await showRun(1, {
    code: '',
    status: 'failed',
    mistake: { says: 'Missing brace.', line: 7 },
  });
  expect(text('h2')).toBe('Failed: Your code cannot run');
  await click('Go to line 7');
  expect(onLine.mock.calls).toEqual([[7]]);
});

it('links to a wrong step and its evidence, and says if no harm was found', async () => {
  const lemma = { lemma: 'kept', name: 'Votes last', requires: '', cite: 'Figure 2' };
  const wrong = {
    ...lemma,
    at: 3,
    node: 'S1',
    handler: 'onVote',
    says: '',
    evidence: [{ at: 2, says: 'S1 votes.' }],
  };
  const onChoose = vi.fn();
  const showFailure = (failure: Partial<Failure>) =>
    show(<KeySteps run={{} as Run} failure={failure as Failure} current={3} onChoose={onChoose} />);
  await showFailure({ wrong });
  expect(text()).toMatch(/Figure 2.*A short search found none/);
  await click('3 First wrong step: onVote breaks the rule “Votes last”. Figure 2', '2 Evidence: S1 votes.');
  await showFailure({ wrong, property: 'safety', says: 'Two lead.', steps: Array.from({ length: 7 }) });
  expect(text()).not.toContain('found none');
  await click('7 Harm: Two lead.');
  expect(onChoose.mock.calls).toEqual([[3], [2], [7]]);
});

it('shows what the current step received, changed and sent', async () => {
  const term = { name: 'term', before: '1', after: '2' };
  const steps = [4, 5].map((at) => ({
    at,
    says: 'S1 runs onMessage.',
    node: 'S1',
    handler: 'onMessage',
    calls: [
      ['from S2', 'Vote'],
      ['send', 'Reply'],
    ] as const,
    changes: [term],
    state: [term, { name: 'role', before: 'follower', after: 'follower' }],
    output: [],
    isRoutine: false,
  }));
  const onChoose = vi.fn();
  await show(<HandlerSteps wrong={undefined} steps={steps} current={5} onChoose={onChoose} />);
  expect([text('[aria-current] .step-number'), text('[aria-current] code')]).toEqual(['5', 'onMessage']);
  expect(texts('dd')).toEqual(['Vote', '1 → 2', 'Reply']);
  await click('Show all of S1’s state', all('li > button')[0]!);
  expect(texts('dd')).toEqual(['Vote', '1 → 2', 'follower', 'Reply']);
  expect(onChoose.mock.calls).toEqual([[4]]);
});
