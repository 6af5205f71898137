/** The whole algorithm, with the lines that the current event ran. */
import type { ReactElement } from 'react';
import type { Player } from '../../player/player.ts';
import { traceOf } from '../../views/pseudocode/trace.ts';
import { AlgorithmView } from '../../views/pseudocode/View.tsx';
import { TEXT_THROTTLE_MS, usePlayer } from './hooks.ts';

export function RunningAlgorithm({ player }: { readonly player: Player }): ReactElement {
  const { event, moment } = usePlayer(player, TEXT_THROTTLE_MS);
  const { node, procedures } = traceOf(player.protocol, event, moment.world.off);
  return (
    <section aria-label="The algorithm">
      <p className="detail">
        {node === undefined ? 'This event ran none of these lines.' : `${node} ran the highlighted lines.`}{' '}
        Pause and step to follow them.
      </p>
      <AlgorithmView procedures={procedures} />
    </section>
  );
}
