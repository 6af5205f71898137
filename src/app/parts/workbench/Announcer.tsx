/** Screen reader output: announces the last event when paused outside a stop, and offers the full state as text. */
import { type ReactElement, useEffect, useState } from 'react';
import type { Player } from '../../../playback/player/player.ts';
import { summary } from '../../../views/narration/narration.ts';
import type { World } from '../../../engine/world.ts';
import { Settled } from '../../../views/ui/Settled.tsx';
import { usePlayer } from './hooks.ts';
import { useNarration } from './useNarration.ts';
import { useShownExplanation } from './shown-explanation.ts';
import { isOffScript } from '../../../playback/player/position.ts';
import { RunFailure, type RunFailureProps } from './RunFailure.tsx';

/** Announcements within this many ms are batched. */
const BATCH = 500;

const Summary = ({ player, world }: { readonly player: Player; readonly world: World }): string =>
  summary(player.protocol, world);

/** A polite live region, and the state of every node as text to explore. Every page that plays a run has one, so it also reports exceptions. */
export function Announcer({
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
        <div aria-live="polite" aria-atomic data-testid="explained">
          {interim ?? announcement}
        </div>
        <section
          aria-label={title === undefined ? 'State description' : `State description of ${title}`}
          data-testid="summary"
        >
          {playing ? (
            'The figure is playing. Pause it to read its state.'
          ) : (
            <Settled>
              <Summary player={player} world={moment.world} />
            </Settled>
          )}
        </section>
      </div>
    </>
  );
}
