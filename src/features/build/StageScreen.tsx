/** One stage of an exercise: the editor beside the task, the tests and the interface. */
import { type ReactElement, useEffect, useMemo, useState } from 'react';
import { flushSync } from 'react-dom';
import { useStore } from 'zustand';
import type { BuildExercise, Stage } from './logic/exercise.ts';
import { lineOf } from './logic/sandbox/compile.ts';
import { skippedInWords } from './logic/skipped.ts';
import { writeRoute } from '../../playback/links/route.ts';
import { Button } from '../../views/ui/Button.tsx';
import { useStableCallback } from '../../views/shared/drawing/memo.ts';
import { keepAddress } from '../../app/shell/address.ts';
import { BackupOffer } from '../../app/shell/BackupOffer.tsx';
import { EXERCISE_TITLES } from '../../app/shell/exercises.ts';
import { useTitle } from '../../app/workbench/hooks.ts';
import { BuildHeader } from './BuildHeader.tsx';
import type { CodeEditor } from './editor/code-editor.ts';
import { CodePane } from './editor/CodePane.tsx';
import { membersFor } from './editor/interface.ts';
import { InterfacePanel } from './InterfacePanel.tsx';
import { FailureView, TestsPanel } from './results/TestsPanel.tsx';
import { type TestRun, useTests } from './results/useTests.ts';
import { TaskPanel } from './TaskPanel.tsx';
import { useCodeMenu } from './work/useCodeMenu.tsx';
import { isCleared, openHints } from './work/saved-work.ts';
import { createWorkStore } from './work/work-store.ts';
import './build.css';

/** In a wide window the code is always shown, and its tab is not. */
const TABS = ['Task', 'Code', 'Tests', 'Interface'] as const;

type Tab = (typeof TABS)[number];

interface Props {
  readonly exercise: BuildExercise;
  readonly stage: Stage;
  /** The packed code in the address, if any. */
  readonly linked: string | undefined;
}

const announcementOf = ({ status, report, mistake, interruption = 'Stopped.' }: TestRun): string =>
  status === 'failed'
    ? `Failed. ${(mistake ?? report?.failure)?.says}`
    : status === 'partial'
      ? `Nothing failed, but ${skippedInWords(report!.skipped.length)}.`
      : { running: 'Running the tests.', stopped: interruption, passed: 'All tests passed.' }[status];

export function StageScreen({ exercise, stage, linked }: Props): ReactElement {
  const { id, name, stages } = exercise;
  const number = stages.indexOf(stage) + 1;
  const [work] = useState(() => createWorkStore(exercise, stage));
  useEffect(() => work.connect(), [work]);
  useEffect(() => keepAddress(writeRoute({ page: 'build', path: [id, stage.id] })), [id, stage]);
  useTitle(`${stage.title} · ${EXERCISE_TITLES[id]}`);
  const passed = useStore(work.store, (state) => state.passed);
  const partial = useStore(work.store, (state) => state.partial);
  const hints = useStore(work.store, (state) => openHints(state, stage.id));
  const hadCode = work.store.getInitialState().changed > 0;
  const [editor, setEditor] = useState<CodeEditor>();
  const [side, setSide] = useState<Exclude<Tab, 'Code'>>('Task');
  const [isAtCode, setAtCode] = useState(false);
  const show = (tab: Tab): void => {
    setAtCode(tab === 'Code');
    if (tab !== 'Code') setSide(tab);
  };
  const members = useMemo(() => membersFor(stages.at(-1)!.reference), [stages]);
  const menu = useCodeMenu(exercise, stage, work, linked);

  const tests = useTests(exercise, number, ({ code, report, mistake }) => {
    const problem = mistake ?? report?.failure;
    work.record(code, stage, problem?.says.slice(0, 200), report?.skipped.length);
    if (code !== work.store.getState().code || problem?.line === undefined) return;
    editor?.mark(problem);
    editor?.highlight(problem.line);
  });
  const { run } = tests;
  const isStale = useStore(work.store, ({ code }) => run !== undefined && code !== run.code);
  const start = (isLonger: boolean): void => {
    work.save();
    editor?.mark(undefined);
    editor?.highlight(undefined);
    tests.start(work.store.getState().code, isLonger);
    show('Tests');
    void FailureView.fetch();
  };
  const onRun = useStableCallback(() => start(false));
  const onHandler = useStableCallback((handler: string | undefined, isFirst: boolean) => {
    // An exception's own line says more than the handler around it.
    if (isFirst && run?.report?.failure?.line !== undefined) return;
    editor?.highlight(handler === undefined ? undefined : lineOf(work.store.getState().code, handler));
  });
  const onLine = (line: number): void => {
    flushSync(() => setAtCode(true));
    editor?.goTo(line);
  };
  const onFind = (): void => {
    flushSync(() => setAtCode(true));
    editor?.find();
  };
  // The first comment that names this stage shows where to begin.
  const firstLine = useStore(
    work.store,
    ({ code }) => code.split('\n').findIndex((text) => text.startsWith(`// Stage ${number}:`)) + 1,
  );

  const isRunning = run?.status === 'running';
  return (
    <div className="build">
      <BuildHeader
        exercise={exercise}
        stage={stage}
        passed={
          run?.status === 'failed' || run?.status === 'partial'
            ? passed.filter((one) => one !== stage.id)
            : passed
        }
        partial={(partial ?? []).filter((one) => run?.status !== 'failed' || one !== stage.id)}
      >
        {menu.items}
      </BuildHeader>
      <main className="build-main" id="main" data-at-code={isAtCode || undefined}>
        <div className="build-tabs" role="group" aria-label="Panel">
          {TABS.map((tab) => (
            <button
              key={tab}
              type="button"
              data-tab={tab}
              aria-pressed={tab === 'Code' ? isAtCode : tab === side}
              onClick={() => show(tab)}
            >
              {tab}
            </button>
          ))}
        </div>
        <section className="build-side" aria-label={side}>
          <div hidden={side !== 'Task'}>
            {(hadCode || run) && <BackupOffer id={id} subject="your code" />}
            <TaskPanel
              exercise={exercise}
              stage={number}
              isAhead={
                number > 1 &&
                ![stages[number - 2]!, stage].some((one) => isCleared({ passed, partial }, one.id))
              }
              shown={hints}
              onHint={work.openHint}
              onOffer={menu.onOffer}
              onBegin={firstLine > 0 ? () => onLine(firstLine) : undefined}
            />
          </div>
          {side !== 'Task' && <h1 className="visually-hidden">{stage.heading}</h1>}
          <div hidden={side !== 'Tests'}>
            <TestsPanel
              exercise={exercise}
              stage={number}
              {...{ run, isStale, onLine, onHandler }}
              onSearchLonger={() => start(true)}
            />
          </div>
          {side === 'Interface' && (
            <div>
              <InterfacePanel exercise={exercise} members={members} />
            </div>
          )}
        </section>
        <CodePane work={work} members={members} onRun={onRun} onReady={setEditor} />
        <div className="build-bar build-actions">
          <Button
            variant={
              (run?.status === 'passed' || run?.status === 'partial') && !isStale ? 'default' : 'primary'
            }
            aria-keyshortcuts="Control+Enter"
            onClick={isRunning ? tests.stop : onRun}
          >
            {isRunning ? 'Stop' : 'Run tests'}
          </Button>
          <span className="aside build-keys">Ctrl+Enter</span>
          <Button variant="quiet" onClick={onFind}>
            Find
          </Button>
          <a href={`#/lab/built-${id}/three`} onClick={work.save}>{`Open my ${name} in the lab`}</a>
        </div>
      </main>
      <p className="visually-hidden" role="status">
        {run && announcementOf(run)}
      </p>
      {menu.dialogs}
    </div>
  );
}
