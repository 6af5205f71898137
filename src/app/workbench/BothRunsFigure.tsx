/** The last picture of a challenge, in which the generals keep their faces. */
import type { ReactElement } from 'react';
import type { ViewModel } from '../../engine/view-model.ts';
import type { Cluster } from '../../engine/world.ts';
import { BothRunsView } from '../../views/figures/both-runs/View.tsx';
import { Portrait } from '../../views/figures/camp/Portrait.tsx';
import type { TokenLook } from '../../views/shared/node/token.ts';
import type { BothRuns } from '../../views/shared/subject/both-runs.ts';

interface BothRunsFigureProps {
  readonly picture: BothRuns;
  readonly viewModel: Pick<ViewModel, 'firstEpoch' | 'scenery'>;
  readonly cluster: Cluster;
}

export function BothRunsFigure({ picture, viewModel, cluster }: BothRunsFigureProps): ReactElement {
  const generalOf = (token: TokenLook, size: number): ReactElement => (
    <Portrait token={token} index={cluster.ids.indexOf(token.id)} size={size} />
  );
  return (
    <BothRunsView
      picture={picture}
      firstEpoch={viewModel.firstEpoch}
      portraitOf={viewModel.scenery === 'camp' ? generalOf : undefined}
    />
  );
}
