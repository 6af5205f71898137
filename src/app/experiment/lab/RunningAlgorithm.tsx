/** The whole algorithm, below the part of it that the current event ran. */
import type { ReactElement } from 'react';
import type { Player } from '../../../playback/player/player.ts';
import { excerptOf } from '../../../views/panels/pseudocode/excerpt.ts';
import { traceOf } from '../../../views/panels/pseudocode/trace.ts';
import { AlgorithmView, PseudocodeView } from '../../../views/panels/pseudocode/View.tsx';
import { usePlayer } from '../../parts/workbench/hooks.ts';

/** Events pass too quickly to be read during playback, so lines are highlighted only while it is paused. */
export function RunningAlgorithm({ player }: { readonly player: Player }): ReactElement {
  const { event, moment, playing } = usePlayer(player, Infinity);
  const trace = traceOf(player.protocol, playing ? undefined : event, moment.world.off);
  return (
    <>
      {trace.node === undefined ? (
        <p className="aside">
          {playing
            ? 'Press Step to see which lines each event runs.'
            : 'This event ran none of these lines. Press Step.'}
        </p>
      ) : (
        <section aria-label="The lines that ran">
          <h2 className="label">What {trace.node} runs</h2>
          <PseudocodeView procedures={excerptOf(trace)} />
        </section>
      )}
      <AlgorithmView procedures={trace.procedures} />
    </>
  );
}
