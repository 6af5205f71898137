/** Provides the protocol that this browser's saved code implements, for `#/lab/built-raft`. No link can supply that code. */
import { type ReactElement, useEffect, useState } from 'react';
import { CodeError } from '../../api/handlers/program.ts';
import type { Protocol } from '../../engine/protocol.ts';
import { messageOf } from '../../engine/words.ts';
import { exerciseCalled } from './logic/index.ts';
import { Loading } from '../../views/ui/lazy.tsx';
import { withFigure } from '../../app/workbench/NetworkFigure.tsx';
import { protocolOnPage } from './page-protocol.ts';
import { workIn } from './work/saved-work.ts';
import { NoticePage } from '../../app/workbench/NoticePage.tsx';

async function load(id: string): Promise<Protocol> {
  const [exercise, work] = [await exerciseCalled(id), workIn(id)];
  if (!exercise || !work)
    throw new Error('This page runs the code that you write in this browser, and there is none yet.');
  const stage = Math.max(1, exercise.stages.findIndex((one) => one.id === work.stage) + 1);
  const protocol = await protocolOnPage(exercise, work.code, stage);
  // The lab would offer a scenario's description as something to try.
  const scenarios = protocol.scenarios.map((scenario) => ({ ...scenario, says: '' }));
  return withFigure({ ...protocol, id: `built-${id}`, scenarios });
}

interface Props {
  readonly exercise: string;
  readonly page: (protocol: Protocol) => ReactElement;
}

export function OwnProtocol({ exercise, page }: Props): ReactElement {
  const [protocol, setProtocol] = useState<Protocol | string>();
  useEffect(() => {
    let isCurrent = true;
    void load(exercise)
      .catch(
        (error: unknown) =>
          (error instanceof CodeError && error.line ? `Line ${error.line}: ` : '') + messageOf(error),
      )
      .then((result) => isCurrent && setProtocol(result));
    return () => {
      isCurrent = false;
    };
  }, [exercise]);
  if (protocol === undefined) return <Loading />;
  if (typeof protocol !== 'string') return page(protocol);
  return (
    <NoticePage title="Your code cannot run">
      <p role="alert">{protocol}</p>
      <p>
        <a href={`#/build/${encodeURIComponent(exercise)}`}>Go to the editor</a>
      </p>
    </NoticePage>
  );
}
