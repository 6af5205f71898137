/** Screen reader output: announces the last event when paused outside a stop. */
import { type ReactElement, useEffect, useState, memo } from 'react';
import { usePlayer } from './hooks.ts';
import { useNarration } from './useNarration.ts';
import { useShownExplanation } from './shown-explanation.ts';
import { isOffScript } from '../../../playback/player/position.ts';
import { RunFailure, type RunFailureProps } from './RunFailure.tsx';
import { SpokenDescription } from './SpokenDescription.tsx';

/** Announcements within this many ms are batched. */
const BATCH = 500;

/** A polite live region. Every page that plays a run has one, so it also reports exceptions. */
export const Announcer = memo(function Announcer({
  player,
  title,
}: RunFailureProps & {
  /** Identifies the figure if there are several. */
  readonly title?: string | undefined;
}): ReactElement {
  const happened = useNarration(player, Infinity)?.happened;
  const { playing, moment, notice, mode } = usePlayer(player, Infinity);
  const isAtStop = useShownExplanation(player, 'describedMoment') === moment.index && !isOffScript({ mode });
  // Where the lab rests on an outcome, its explanation says what happened.
  const isAtOutcome =
    useShownExplanation(player, 'evidence')?.subject !== undefined &&
    mode === 'lab' &&
    moment.by !== 'user' &&
    player.position().time === 'idle';
  const narration = isAtStop || isAtOutcome || player.task() ? '' : happened;
  const announcement = useShownExplanation(player, 'announcement');
  const interim = useShownExplanation(player, 'interim');
  const [said, setSaid] = useState('');
  useEffect(() => {
    if (playing || narration === undefined) return;
    const timer = setTimeout(() => setSaid(narration), BATCH);
    return () => {
      clearTimeout(timer);
    };
  }, [narration, playing]);
  return (
    <>
      <RunFailure player={player} />
      <div className="visually-hidden">
        <div
          role="log"
          aria-live="polite"
          aria-label={title === undefined ? 'What happened' : `What happened in ${title}`}
          data-testid="announcer"
        >
          {said && title !== undefined ? `${title}: ${said}` : said}
        </div>
        <div role="status">{notice}</div>
        <SpokenDescription player={player} />
        <div aria-live="polite" aria-atomic data-testid="explained">
          {interim ?? announcement}
        </div>
      </div>
    </>
  );
});
