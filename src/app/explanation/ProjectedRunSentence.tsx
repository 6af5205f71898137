/** The words above a run that is projected without a lesson. */
import { type ReactElement, use } from 'react';
import type { Player } from '../../playback/player/player.ts';
import { TEXT_THROTTLE_MS, usePlayer } from '../workbench/hooks.ts';
import { IsVideo } from '../workbench/is-video.ts';
import { useNarration } from '../workbench/useNarration.ts';
import { useEventList } from './useEventList.ts';
import { useExplanation } from './useExplanation.ts';
import './explanation.css';

interface ProjectedRunSentenceProps {
  readonly player: Player;
  /** The last moment of the script. */
  readonly start: number;
  /** The sentence until something happens. */
  readonly title: string;
}

/** During playback single events pass too quickly to be read, so it shows the outcome or the latest key event. */
export function ProjectedRunSentence({ player, start, title }: ProjectedRunSentenceProps): ReactElement {
  const { listed, current } = useEventList(player, start);
  const { playing, moment } = usePlayer(player, TEXT_THROTTLE_MS);
  const narration = useNarration(player, TEXT_THROTTLE_MS);
  const latest = listed[current];
  const isStepping = !use(IsVideo) && !playing && moment.index > (latest?.index ?? start);
  const explained = useExplanation(player, start, 'lab');
  // The class may predict the outcome while the run plays.
  const shown = explained?.isAhead ? undefined : explained;
  const { kind, headline, reasons } = shown?.explanation ?? {};
  // Once a recovery has been seen, the run goes on below its headline.
  const isPast =
    shown &&
    (kind === 'recovers' || kind === 'unchanged') &&
    (latest?.index ?? 0) > shown.explanation.subject.at;
  const reason = isPast ? latest?.text : reasons?.[kind === 'violated' ? 1 : 0];
  return (
    <header className="lab-sentence">
      <h1 className={kind === 'violated' ? 'bad' : undefined}>{headline ?? latest?.text ?? title}</h1>
      <p>{isStepping && !shown?.isDrawn && kind !== 'stuck' ? narration?.happened : reason}</p>
    </header>
  );
}
