import { expect, it } from 'vitest';
import type { Quorum } from '../../../engine/view-model.ts';
import { register } from '../../../protocols/register/register.ts';
import { latest, startRun } from '../../../simulator/drivers/run.ts';
import { setupOf } from '../../../simulator/drivers/setup.ts';
import { arrangeFigure } from '../../shared/arrows/arrangement.ts';
import type { Annotations } from '../../shared/arrows/annotations.ts';
import { USUAL_FONTS } from '../../shared/drawing/font-sizes.ts';
import { networkDisplay } from './display.ts';
import { overlayParts } from './overlay-parts.ts';
import { rowsLayout } from './rows.ts';

it('puts the label of a quorum above its outline if the room below is taken', () => {
  const { world } = latest(startRun(register, setupOf(register, { nodes: { server: 3, client: 2 } })));
  const rows = [
    { ids: ['S1', 'S2', 'S3'], cards: true },
    { ids: ['C1', 'C2'], cards: false },
  ];
  const layout = rowsLayout(840, 600, rows, false);
  const quorum = { members: ['S2', 'S3'], says: 'quorum for the read' } as unknown as Quorum;
  const display = networkDisplay(world, register.viewModel, layout, [quorum]);
  const overlay = overlayParts(display, [], layout, USUAL_FONTS, false);
  const { key, y, height } = overlay.movable[0]!;
  const below = { x: 420, y: y + 30, width: 840, height: 60 + height };
  const parts = {
    nodes: layout.ring
      .map((id) => layout.places.get(id)!)
      .map(({ at, radius, card }) => ({ ...at, width: card?.width ?? 2 * radius, height: 2 * radius })),
    ...overlay,
    frame: layout,
    texts: [below],
  };
  const nothing = { tokens: [], trails: [], notes: [] } as unknown as Annotations;
  const { translate } = arrangeFigure(parts, nothing, undefined, 12).moves[key]!;
  const bottom = Number.parseInt(String(translate).split(' ')[1]!, 10) + height;
  const top = Math.min(...display.loops[0]!.corners!.map((corner) => corner.y));
  expect(top - bottom).toBeGreaterThanOrEqual(0);
  expect(top - bottom).toBeLessThan(10);
});
