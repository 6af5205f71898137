/** The presenter's note on faults that are worth trying at this stop, with what will come of them. */
import { type ReactElement, useEffect, useState } from 'react';
import { useStore } from 'zustand';
import type { LessonPlayer } from '../../playback/player/lesson-player.ts';
import { shownBeside } from '../../playback/player/shown-beside.ts';
import { isOffScript } from '../../playback/player/position.ts';
import { Button } from '../../views/ui/Button.tsx';
import { reportingFailure } from '../explanation/report-failure.ts';
import { useTeaching } from '../workbench/useTeaching.ts';
import { candidateFaults, type TriedFault, tryFault, worthTrying } from './faults-to-try.ts';
import { awaitsAnswer, currentStopView } from '../../playback/player/stop-view.ts';

/** Stops that are passed faster than this cost no forecast. In ms. */
const REST_MS = 250;

function Suggestions({ lessonPlayer }: { readonly lessonPlayer: LessonPlayer }): ReactElement | null {
  const [faults, setFaults] = useState<readonly TriedFault[]>([]);
  useEffect(() => {
    const untried = [...candidateFaults(lessonPlayer)];
    const tried: TriedFault[] = [];
    // The projector's window shares this thread, so each task makes one forecast.
    let timer = setTimeout(function tryNext() {
      const fault = untried.shift();
      if (!fault) return setFaults(worthTrying(tried));
      const found = reportingFailure(() => tryFault(lessonPlayer, fault), lessonPlayer);
      if (found) tried.push(found);
      timer = setTimeout(tryNext);
    }, REST_MS);
    return () => clearTimeout(timer);
  }, [lessonPlayer]);
  if (faults.length === 0) return null;
  return (
    <section className="presenter-faults" lang="en">
      <h3>Worth trying</h3>
      <ul>
        {faults.map(({ label, action, headline }) => (
          <li key={label}>
            <Button onClick={() => lessonPlayer.player.act(action)}>{label}</Button>
            <span>
              {shownBeside(lessonPlayer) && 'Left: '}
              {headline}.
            </span>
          </li>
        ))}
      </ul>
    </section>
  );
}

export function FaultsToTry({ lessonPlayer }: { readonly lessonPlayer: LessonPlayer }): ReactElement | null {
  const { player } = lessonPlayer;
  useTeaching(player.protocol);
  const { stopIndex, mode, runNumber } = useStore(lessonPlayer.store);
  const moment = useStore(player.store, (state) =>
    state.playing || isOffScript(state) ? undefined : state.index,
  );
  // An outcome could sound like one of the options, or give the answer away.
  if (mode !== 'resting' || moment === undefined || awaitsAnswer(currentStopView(lessonPlayer))) return null;
  return <Suggestions key={[stopIndex, runNumber, moment].join()} lessonPlayer={lessonPlayer} />;
}
