/** A button that plays the run behind an answer, and the steps of that run. */
import { type ReactElement, useState } from 'react';
import { forkRun, type Run } from '../../../drivers/run.ts';
import type { Player } from '../../../player/player.ts';
import type { Witness } from '../../../protocols/kit/states/witness.ts';
import { schedule } from '../../../timeline/schedule.ts';
import { Button } from '../../../ui/Button.tsx';
import { TEXT_THROTTLE_MS, usePlayer } from '../../workbench/hooks.ts';
import { appendWitness } from '../../../lab/reach-state.ts';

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

export function WitnessRun({ player, witness, about, from, onPlay }: WitnessRunProps): ReactElement {
  const { current, index } = usePlayer(player, TEXT_THROTTLE_MS);
  /** The branch that holds the run, once it has been played. */
  const [line, setLine] = useState<number>();
  const base = from?.index ?? 0;
  const play = (): void => {
    const id = line ?? (from ? player.store.getState().runs.length : 0);
    onPlay?.(id, base + witness.actions.length);
    if (from && line === undefined) {
      const run = forkRun(from.run, base, id);
      appendWitness(run, witness);
      player.adopt(run, base);
    }
    setLine(id);
    // On a phone, the figure is above this panel.
    document.querySelector('.figure-main')?.scrollIntoView({ block: 'nearest' });
    // Without motion, the user goes through the list of steps instead.
    if (matchMedia('(prefers-reduced-motion: reduce)').matches)
      return player.goTo(id, base + (witness.steps[0]?.after ?? 0));
    player.goTo(id, base);
    player.playOut(
      schedule({ ...player.run(), from: base, to: base + witness.actions.length }, 0, undefined, Infinity),
    );
  };
  const here = witness.steps.find(({ after }) => base + after >= index) ?? witness.steps.at(-1);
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
        <ol className="ask-steps">
          {witness.steps.map((step) => (
            <li key={`${step.after} ${step.says}`}>
              <button
                type="button"
                aria-current={step === here ? 'step' : undefined}
                onClick={() => player.seekIndex(base + step.after)}
              >
                {step.says}
              </button>
            </li>
          ))}
        </ol>
      )}
    </>
  );
}
