/** Screen reader output: announces the last event when paused outside a stop. */
import { memo, type ReactElement, useEffect, useState } from 'react';
import { usePlayer } from './hooks.ts';
import { useNarration } from './useNarration.ts';
import { useShownExplanation } from './shown-explanation.ts';
import { isOffScript } from '../../playback/player/position.ts';
import { RunFailure, type RunFailureProps } from './RunFailure.tsx';
import type { Player } from '../../playback/player/player.ts';
import { useShortcuts } from '../shell/keyboard.ts';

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

/** Speaks the description of the page's figures when M is pressed. */
function SpokenDescription({ player }: { readonly player: Player }): ReactElement {
  const [said, setSaid] = useState('');
  const describe = (): void => {
    setSaid('');
    import('./Sentence.tsx').then(
      ({ figuresInWords }) => requestAnimationFrame(() => setSaid(figuresInWords(player))),
      () => setSaid('The description could not be loaded. Check your connection, and reload the page.'),
    );
  };
  // A screen reader keeps the letters for itself while it browses.
  useShortcuts([{ keys: ['M', 'Alt M'], does: 'Describe the figure to a screen reader', run: describe }]);
  // The spoken text is cleared, or a closing dialog would have it spoken again.
  useEffect(() => {
    const clear = (): void => setSaid('');
    document.addEventListener('focusin', clear);
    return () => document.removeEventListener('focusin', clear);
  }, []);
  return <div role="status">{said}</div>;
}
