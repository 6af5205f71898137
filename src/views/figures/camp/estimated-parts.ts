/** Estimates the room that the camp's parts take, for a figure that cannot be measured. Lengths are those of view.css, in px. */
import { clamp } from '../../ui/clamp.ts';
import type { PartFootprints } from '../../shared/arrows/arrangement.ts';
import type { Footprint } from '../../shared/arrows/placement.ts';
import { between } from '../../shared/drawing/geometry.ts';
import { textWidth, wrappedText } from '../../shared/drawing/text-width.ts';
import type { Box } from './box.ts';
import type { GeneralShape } from './general-shape.ts';
import type { CampLayout } from './layout.ts';
import type { MessengerShape } from './messenger-shape.ts';
import type { CampScene } from './scene.ts';

/** The heights of a decision, of the received values, and of a runner's head and legs together. */
const [BANNER, CHIPS, RUNNER] = [32, 22, 34];
const CITY_NAME = { width: 44, height: 18 };

const footprintOf = ({ left, top, right, bottom }: Box): Footprint => ({
  x: (left + right) / 2,
  y: (top + bottom) / 2,
  width: right - left,
  height: bottom - top,
});

/** What is stacked above a general, from the bottom of its box. */
function headOf({ plot: { head }, decision, chips, thought }: GeneralShape): readonly Box[] {
  const { lines } = wrappedText(thought, head.right - head.left - 26, (line) => textWidth(line, 'serif', 13));
  const height = (decision ? BANNER : 0) + (chips.length > 0 ? CHIPS : 0) + (lines > 0 ? 16 * lines + 10 : 0);
  return height > 0 ? [{ ...head, top: Math.max(head.top, head.bottom - height) }] : [];
}

function messengerAt({ path, sentAt, endsAt, size, level }: MessengerShape, time: number): Footprint {
  const gone = clamp((time - sentAt) / (endsAt - sentAt) || 0, 0, 1) * (path.length - 1);
  const { x, y } = between(path[Math.floor(gone)]!, path[Math.ceil(gone)]!, gone % 1);
  return {
    x: Math.round(x),
    y: Math.round(y),
    width: size.width,
    height: size.height + (level === 'runner' ? RUNNER : 0),
  };
}

/** The movable parts are the messengers. `shown` says which of the optional texts are drawn. */
export function estimatedParts(
  layout: CampLayout,
  { generals, flights, clock }: CampScene,
  time: number,
  shown: { readonly hasCityName: boolean; readonly hasBound: boolean },
): PartFootprints {
  const city = shown.hasCityName && layout.city?.at;
  const boxes = [
    ...generals.flatMap((general) => [general.plot.name, ...headOf(general)]),
    ...(clock && layout.clock ? [layout.clock] : []),
    ...(shown.hasBound ? [layout.bound] : []),
  ];
  return {
    frame: layout,
    nodes: layout.plots.map(({ figure }) => footprintOf(figure)),
    texts: [
      ...boxes.map(footprintOf),
      ...(city ? [{ x: city.x, y: city.y + CITY_NAME.height / 2, ...CITY_NAME }] : []),
    ],
    movable: flights.map((flight) => ({ ...messengerAt(flight, time), key: String(flight.id) })),
  };
}
