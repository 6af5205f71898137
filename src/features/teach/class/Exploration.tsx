/** A student's private copy of the lecturer's run. */
import { type ReactElement, useEffect, useState } from 'react';
import { act, forkRun, latest, type Run } from '../../../simulator/drivers/run.ts';
import { createPlayer, type Player } from '../../../playback/player/player.ts';
import { Button } from '../../../views/ui/Button.tsx';
import { LabExplanation } from '../../../app/explanation/LabExplanation.tsx';
import { Header } from '../../../app/shell/Header.tsx';
import { PageDialogs } from '../../../app/dialogs/PageDialogs.tsx';
import { usePage } from '../../../app/controls/usePage.ts';
import { Workbench } from '../../../app/workbench/Workbench.tsx';
import { PropertyStatus } from '../../../app/workbench/PropertyStatus.tsx';

function playerFrom(run: Run): Player {
  const copy = forkRun(run, latest(run).index, 0);
  // Lessons pause the timers, and without them nothing would react to a fault.
  if (latest(copy).world.held) act(copy, { kind: 'hold', held: false });
  return createPlayer({ ...copy, branch: { ...copy.branch, forked: undefined } }, latest(copy).index);
}

export function Exploration({
  run,
  onRejoin,
}: {
  readonly run: Run;
  readonly onRejoin: () => void;
}): ReactElement {
  const [player] = useState(() => playerFrom(run));
  const [start] = useState(player.moment().index);
  const page = usePage(player);
  useEffect(() => {
    scrollTo(0, 0);
  }, []);
  useEffect(() => () => player.close(), [player]);
  return (
    <>
      <Workbench
        view={{ player }}
        hasAnswers
        handlers={page.handlers}
        onToggle={() => player.toggle()}
        header={
          <Header
            actions={
              <Button variant="primary" onClick={onRejoin}>
                Rejoin the class
              </Button>
            }
          />
        }
        side={
          <div className="phone-text">
            <h1>Your private copy</h1>
            <LabExplanation player={player} start={start} />
            <p>
              Select a node or a message to cause a fault, then press Play. Only you see this run. It ends
              when the next vote opens.
            </p>
            <PropertyStatus player={player} compact={1} />
          </div>
        }
      />
      <PageDialogs page={page} player={player} />
    </>
  );
}
