/** The explanation of a run that has no lesson. */
import { type ReactElement, useCallback } from 'react';
import type { Player } from '../../playback/player/player.ts';
import { ExplanationView } from './ExplanationView.tsx';
import { useExplanation } from './useExplanation.ts';

interface LabExplanationProps {
  readonly player: Player;
  /** The last moment of the scenario's script. */
  readonly start: number;
  /** Shows what a repair leads to. By default, the run plays. */
  readonly onRepaired?: () => void;
}

export function LabExplanation({ player, start, onRepaired }: LabExplanationProps): ReactElement | undefined {
  const current = useExplanation(player, start, 'lab');
  const play = useCallback(() => player.position().time === 'idle' && player.play(), [player]);
  return current && <ExplanationView {...{ player, current }} onRepaired={onRepaired ?? play} />;
}

/** Only the explanation's headline. The figure still gets the evidence. */
export function LabHeadline({ player, start }: LabExplanationProps): ReactElement | undefined {
  const current = useExplanation(player, start, 'lab');
  if (!current || (current.isAhead && current.interim === undefined)) return undefined;
  const { kind, headline } = current.explanation;
  return (
    <p className="lab-headline" data-kind={current.isAhead ? undefined : kind} lang="en">
      {current.interim ?? headline}
    </p>
  );
}
