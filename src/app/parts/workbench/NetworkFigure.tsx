/** Loads and renders the main view that a protocol asks for. */
import type { ReactElement } from 'react';
import { load } from '../../../engine/on-demand.ts';
import type { Protocol } from '../../../engine/protocol.ts';
import type { CampView, CampViewProps } from '../../../views/figures/camp/View.tsx';
import { completeViewModel } from '../../../views/shared/drawing/complete-view-model.ts';
import type { NetworkView } from '../../../views/figures/network/View.tsx';
import type { ValencyView } from '../../../views/figures/valency/View.tsx';
import type { TicketOfficeView } from '../../../views/figures/ticket-office/View.tsx';

/** The views loaded so far. */
const here: {
  network?: typeof NetworkView;
  camp?: typeof CampView;
  'ticket-office'?: typeof TicketOfficeView;
  valency?: typeof ValencyView;
} = {};

/** Loads the protocol's main view, then returns the protocol. */
export async function withFigure<P extends Protocol | undefined>(protocol: P): Promise<P> {
  if (protocol?.viewModel.scenery === 'camp') {
    // Prefetch its panel, so that the layout does not shift later.
    void Promise.all([import('./Panels.tsx'), import('../../../views/panels/received/View.tsx')]);
    here.camp ??= (await import('../../../views/figures/camp/View.tsx')).CampView;
  } else if (protocol?.viewModel.scenery === 'ticket-office')
    here['ticket-office'] ??= (
      await import('../../../views/figures/ticket-office/View.tsx')
    ).TicketOfficeView;
  else if (protocol?.viewModel.scenery === 'valency')
    here.valency ??= (await import('../../../views/figures/valency/View.tsx')).ValencyView;
  else if (protocol) here.network ??= (await import('../../../views/figures/network/View.tsx')).NetworkView;
  // Prefetch the rest of the view model for the panels, and the reasons for explanations.
  if (protocol)
    Promise.all([completeViewModel(protocol.viewModel), load(protocol.teaching)]).catch(() => undefined);
  return protocol;
}

/** Throws unless `withFigure` has finished. */
export function NetworkFigure(props: CampViewProps): ReactElement {
  const View = here[props.viewModel.scenery ?? 'network'];
  if (!View) throw new Error('the figure of this protocol was never fetched');
  return <View {...props} />;
}
