/** A button that plays the run behind an answer, and the steps of that run. */
import { type ReactElement, useState } from 'react';
import { forkRun, type Run } from '../../../simulator/drivers/run.ts';
import type { Player } from '../../../playback/player/player.ts';
import type { Witness } from '../../../protocols/kit/states/witness.ts';
import { schedule } from '../../../simulator/timeline/schedule.ts';
import { Button } from '../../../views/ui/Button.tsx';
import { prefersReducedMotion } from '../../../views/ui/reduced-motion.ts';
import { TEXT_THROTTLE_MS, usePlayer } from '../../../app/workbench/hooks.ts';
import { StepList } from '../../../app/workbench/steps/StepList.tsx';
import { appendWitness } from '../../../playback/lab/reach-state.ts';

interface WitnessRunProps {
  readonly player: Player;
  readonly witness: Witness;
  /** Tells this button from the others, for screen readers. */
  readonly about: string;
  /** The moment from which it branches. Undefined: it is the start of the first branch. */
  readonly from?: { readonly run: Run; readonly index: number };
  /** Reports the branch that holds the run, and the index of its last moment. */
  readonly onPlay?: (line: number, end: number) => void;
}

/** On a phone, the figure is above this panel. */
const revealFigure = (): void => document.querySelector('.figure-main')?.scrollIntoView({ block: 'nearest' });

export function WitnessRun({ player, witness, about, from, onPlay }: WitnessRunProps): ReactElement {
  const { current, index } = usePlayer(player, TEXT_THROTTLE_MS);
  /** The branch that holds the run, once it has been played. */
  const [line, setLine] = useState<number>();
  const base = from?.index ?? 0;
  const end = base + witness.actions.length;
  const play = (): void => {
    const id = line ?? (from ? player.store.getState().runs.length : 0);
    onPlay?.(id, end);
    if (from && line === undefined) {
      const run = forkRun(from.run, base, id);
      appendWitness(run, witness);
      player.adopt(run, base);
    }
    setLine(id);
    revealFigure();
    // Without motion, the user goes through the list of steps instead.
    if (prefersReducedMotion()) return player.goTo(id, base + (witness.steps[0]?.after ?? 0));
    player.goTo(id, base);
    player.playOut(schedule({ ...player.run(), from: base, to: end }, 0, undefined, Infinity));
  };
  const steps = witness.steps.map(({ says, after }) => ({ at: base + after, says }));
  const here = steps.find(({ at }) => at >= index) ?? steps.at(-1);
  const show = (at: number): void => {
    player.seekIndex(at);
    revealFigure();
  };
  return (
    <>
      <Button
        size="small"
        icon="play"
        variant={from ? 'default' : 'primary'}
        aria-label={`Play run: ${about}`}
        onClick={play}
      >
        Play run
      </Button>
      {line === current && (
        <StepList label="Steps" steps={steps} current={here?.at} onChoose={show} follows={index < end} />
      )}
    </>
  );
}
