/** The network's messages as arrows. */
import type { ViewModel } from '../../engine/view-model.ts';
import type { World } from '../../engine/world.ts';
import { type ArrowShape, arrowOf } from '../arrows/arrow-shape.ts';
import { hueOfTone } from '../epoch.ts';
import type { PartitionLine } from '../partition/partition-line.ts';
import { fractionUntil } from '../path.ts';
import type { NetworkLayout } from './layout.ts';
import { pathBetween } from './route.ts';

/** The fraction of its link at which a message is lost: if the link is cut but not torn, and otherwise. */
const CUT = 0.48;
const ASTRAY = 0.6;

export function flightsOf(
  world: World,
  viewModel: ViewModel,
  layout: NetworkLayout,
  partitionLines: readonly PartitionLine[],
): readonly ArrowShape[] {
  const lines = partitionLines.map((partitionLine) => partitionLine.middle);
  return world.inFlight.flatMap((message) => {
    const { from, to, lost } = message;
    if (from === to || !layout.places.has(from) || !layout.places.has(to)) return [];
    const { label, glyph, shape, says, tone, epoch } = viewModel.messageDisplay(message, world);
    const link = pathBetween(layout, from, to);
    const end = lost === '' ? 1 : lost === 'cut' ? (fractionUntil(link, lines) ?? CUT) : ASTRAY;
    return arrowOf(message, world, link, end, {
      ...{ glyph, shape, says },
      label: shape === 'success' && !label.startsWith('✓') ? `✓ ${label}` : label,
      hue: hueOfTone(tone, epoch, viewModel.firstEpoch),
      isForged: message.meant !== undefined,
    });
  });
}
