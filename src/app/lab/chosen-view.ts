/** The picture and the panel that the reader has chosen, which the address keeps. */
import { type Picture, panels } from '../../course/lesson/picture.ts';
import type { Protocol } from '../../engine/protocol.ts';
import type { World } from '../../engine/world.ts';
import type { ViewRoute } from '../../playback/links/pages.ts';
import { picturesOffered } from '../workbench/panel-choice.ts';
import type { ChosenView } from '../workbench/picture-choice.ts';

/** The menu of panels calls this choice `network`. */
const NO_PANEL = 'none';

export function readView(
  { viewModel, title }: Protocol,
  world: World,
  route: ViewRoute,
): { readonly view: ChosenView; readonly warnings: readonly string[] } {
  const view: ChosenView = {
    picture: picturesOffered(viewModel, world, undefined).find(({ id }) => id === route.picture)?.id,
    panel: route.panel === NO_PANEL ? 'network' : panels.find((id) => id === route.panel),
  };
  const warnings = (['picture', 'panel'] as const).flatMap((part) =>
    route[part] && !view[part] ? `${title} has no ${part} “${route[part].slice(0, 40)}”.` : [],
  );
  return { view, warnings };
}

/** `usual` is the picture that an address without one opens. */
export const writeView = ({ picture, panel }: ChosenView, usual?: Picture): ViewRoute => ({
  picture: picture === usual ? undefined : picture,
  panel: panel === 'network' ? NO_PANEL : panel,
});
