/** The tests of a stage: their progress, what a pass means, or the first failure. */
import { type ReactElement, useMemo } from 'react';
import { listInWords, plural } from '../../../engine/words.ts';
import type { BuildExercise } from '../logic/exercise.ts';
import { skippedInWords } from '../logic/skipped.ts';
import { EARLIER, type TestReport, type TestRow, rowsOf } from '../logic/testing/run-tests.ts';
import { writeRoute } from '../../../playback/links/route.ts';
import { Button } from '../../../views/ui/Button.tsx';
import { Icon } from '../../../views/ui/icons.tsx';
import { fetched } from '../../../views/ui/lazy.tsx';
import { misspellingsIn } from '../editor/misspellings.ts';
import type { FailureViewProps } from './FailureView.tsx';
import type { TestRun } from './useTests.ts';
import './results.css';

export const FailureView = fetched(async () => (await import('./FailureView.tsx')).FailureView);

interface Props extends Pick<FailureViewProps, 'onHandler'> {
  readonly exercise: BuildExercise;
  /** Counted from 1. */
  readonly stage: number;
  readonly run: TestRun | undefined;
  /** The code has changed since it was tested. */
  readonly isStale: boolean;
  readonly onLine: (line: number) => void;
  readonly onSearchLonger: () => void;
}

const STATUS: Readonly<Record<TestRow['status'], string>> = {
  waiting: 'Not run',
  running: 'Running',
  passed: 'Passed',
  failed: 'Failed',
  skipped: 'Skipped, because your code could not be brought into this situation',
};

export function TestsPanel(props: Props): ReactElement {
  const { exercise, stage, run, isStale, onLine, onHandler } = props;
  const rows = run?.report?.rows ?? rowsOf(exercise, stage);
  const { failure, isRepeat } = run?.report ?? {};
  const problem = run?.mistake ?? failure;
  const failedCode = failure && run?.code;
  const typo = useMemo(
    () => (failedCode === undefined ? undefined : misspellingsIn(failedCode)[0]),
    [failedCode],
  );
  if (!run || !problem)
    return (
      <div className="build-sheet">
        {(run?.status === 'passed' || run?.status === 'partial') && (
          <Passed {...props} report={run.report!} />
        )}
        <ul className="build-tests" aria-label="Tests">
          {rows.map(({ id, title, status: was }) => {
            const status = was === 'running' && run?.status === 'stopped' ? 'waiting' : was;
            const says =
              id === EARLIER && status === 'skipped'
                ? `Skipped: ${run!.report!.skipped.filter((one) => !rows.some((row) => row.title === one)).join('; ')}`
                : STATUS[status];
            return (
              <li key={id} data-status={status}>
                <span className="build-mark">{status === 'passed' && <Icon name="check" size={16} />}</span>
                <span>
                  {title} <span className={status === 'skipped' ? 'aside' : 'visually-hidden'}>{says}</span>
                </span>
              </li>
            );
          })}
        </ul>
        {run?.status === 'running' && (
          <progress
            className="build-progress"
            aria-label="Progress of the tests"
            value={run.report?.progress ?? 0}
          />
        )}
        {run?.status === 'stopped' && (
          <p className="aside">{run.interruption ?? 'You stopped the tests before they had finished.'}</p>
        )}
      </div>
    );
  const { line } = problem;
  const test = exercise.stages[(failure?.stage ?? 0) - 1]?.tests.find(({ id }) => id === failure?.test);
  const earlier = failure && failure.stage < stage ? `Stage ${failure.stage}: ` : '';
  const passed = rows.filter(({ status }) => status === 'passed').length;
  const note = isStale
    ? 'You have edited the code since.'
    : isRepeat
      ? 'The last failing run still fails.'
      : failure && `${passed} of ${rows.length} passed`;
  return (
    <div className="build-failure">
      <header>
        <h2>
          <Icon name="cross" size={16} />
          <span className="visually-hidden">Failed: </span>
          {test ? earlier + test.title : 'Your code cannot run'}
        </h2>
        <span className="aside">{note}</span>
        <p>
          {failure?.wrong?.says ?? problem.says}{' '}
          {line !== undefined && !failure?.wrong && (
            <button type="button" className="build-link" onClick={() => onLine(line)}>
              {`Go to line ${line}`}
            </button>
          )}
        </p>
        {typo && (
          <button type="button" className="build-link" onClick={() => onLine(typo.line)}>
            {`Line ${typo.line}: ${typo.says}`}
          </button>
        )}
      </header>
      {failure && failure.steps.length > 0 && (
        <FailureView exercise={exercise} code={run.code} failure={failure} onHandler={onHandler} />
      )}
    </div>
  );
}

function Passed({
  exercise,
  stage,
  isStale,
  report: { tried, skipped },
  onSearchLonger,
}: Props & { readonly report: TestReport }): ReactElement {
  const { id, name, stages } = exercise;
  const next = stages[stage];
  const isPartial = skipped.length > 0;
  const what = [
    plural(tried.timed, 'timed run'),
    plural(tried.schedule, 'fault schedule'),
    `${plural(tried.steps, 'step')} of random search`,
  ];
  return (
    <section className="build-passed" data-partial={isPartial || undefined}>
      <h2>
        {isPartial
          ? `Nothing failed, but ${skippedInWords(skipped.length)}`
          : next
            ? `Stage ${stage} passes`
            : `You have built a ${name}`}
      </h2>
      <p>
        {isPartial
          ? `A skipped test has checked nothing, so your code may still have the mistake that it looks for. Nothing went wrong in ${listInWords(what)}.`
          : `Nothing went wrong in ${listInWords(what)}, on three and five servers. That is evidence, and not a proof.`}
        {isStale && ' You have edited the code since.'}
      </p>
      <p className="flow">
        <a
          className="button button-primary button-medium"
          href={next ? writeRoute({ page: 'build', path: [id, next.id] }) : `#/lab/built-${id}/five`}
        >
          {next ? `Next: ${next.title}` : 'Crash it in the lab'}
        </a>
        <Button onClick={onSearchLonger}>Search longer</Button>
      </p>
    </section>
  );
}
