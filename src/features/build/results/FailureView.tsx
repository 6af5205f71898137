/** Repeats a failing run on the page, with the code that failed, so that it can be shown. */
import { type ReactElement, useEffect, useState } from 'react';
import type { Protocol } from '../../../engine/protocol.ts';
import { act, type Run } from '../../../simulator/drivers/run.ts';
import { messageOf } from '../../../engine/words.ts';
import type { BuildExercise } from '../logic/exercise.ts';
import { type Failure, runOf } from '../logic/testing/failure.ts';
import { Loading } from '../../../views/ui/lazy.tsx';
import { protocolOnPage } from '../page-protocol.ts';
import { FailingRun } from './FailingRun.tsx';

export interface FailureViewProps {
  readonly exercise: BuildExercise;
  readonly code: string;
  readonly failure: Failure;
  readonly onHandler: (handler: string | undefined, isFirst: boolean) => void;
}

/** A run with a long log takes seconds to repeat, so the page gets a turn after this many ms. */
const SLICE = 50;

async function repeated(protocol: Protocol, failure: Failure, isWanted: () => boolean): Promise<Run> {
  const run = runOf(protocol, { ...failure, steps: [] });
  let began = performance.now();
  for (const { action, at } of failure.steps) {
    if (!isWanted()) break;
    act(run, action, 'user', at);
    if (performance.now() - began < SLICE) continue;
    await new Promise((resume) => void setTimeout(resume));
    began = performance.now();
  }
  return run;
}

export function FailureView({ exercise, code, failure, onHandler }: FailureViewProps): ReactElement {
  const [run, setRun] = useState<Run | string>();
  useEffect(() => {
    let isCurrent = true;
    void protocolOnPage(exercise, code, failure.stage)
      .then((protocol) => repeated(protocol, failure, () => isCurrent))
      .catch(messageOf)
      .then((result) => isCurrent && setRun(result));
    return () => {
      isCurrent = false;
    };
  }, [exercise, code, failure]);
  if (run === undefined) return <Loading />;
  if (typeof run === 'string')
    return <p className="build-note">{`The run could not be repeated here: ${run}`}</p>;
  return <FailingRun run={run} failure={failure} onHandler={onHandler} />;
}
