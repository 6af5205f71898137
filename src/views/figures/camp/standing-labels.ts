/** Places the labels of the arrows that stay. They are drawn during playback too, so each lane keeps a place for its own. */
import type { NodeId } from '../../../engine/world.ts';
import type { PlacedLabel } from '../../shared/arrows/labels.ts';
import { onPaths } from '../../shared/arrows/on-path.ts';
import { type Footprint, place, type PlacementAttempt } from '../../shared/arrows/placement.ts';
import { trailFootprints } from '../../shared/arrows/trail-footprints.ts';
import { widthOf } from '../../shared/arrows/wording.ts';
import { lengthOf, poseAt, subpath } from '../../shared/drawing/path.ts';
import { footprintOf } from './box.ts';
import { type CampLayout, WIDE } from './layout.ts';
import type { Road } from './road.ts';
import type { Lane } from './standing-arrows.ts';

/** The room that is kept for a label that has not arrived, for each of an arrow's wordings. */
const USUAL = ['† C said RETREAT', '† RETREAT', '† R'];
/** The part of a two-way road that each direction leaves to the other's label. */
const ONCOMING = 0.36;
/** The side of the mark on a cut road, in px. */
const GAP = 26;
/** How far the shortest label may leave its arrow, in px. */
const REACH = 14;

/** `followed` gets a note that says so. `em` is the size of the figure's smallest text. */
export function standingLabels(
  lanes: readonly Lane[],
  cutRoads: readonly Road[],
  layout: CampLayout,
  followed: NodeId | undefined,
  em: number,
): readonly PlacedLabel[] {
  const { plots, width, bound, clock } = layout;
  const boxes = [...plots.flatMap(({ sprite, name, head }) => [sprite, name, head]), bound, clock ?? []];
  const gaps = cutRoads.map(({ line }) => ({
    ...poseAt(line, lengthOf(line) / 2).at,
    width: GAP,
    height: GAP,
  }));
  const room = { frame: layout, taken: [...boxes.flat().map(footprintOf), ...gaps] };
  const sized = (text: string): Pick<Footprint, 'width' | 'height'> => ({
    width: widthOf({ text }, em) + 1,
    height: Math.ceil(em) + 8,
  });
  const isNarrow = width < WIDE;
  const labels = lanes.flatMap((lane): readonly PlacedLabel[] => {
    const { from, to, arrow } = lane;
    const whole = lengthOf(lane.path);
    const isTwoWay = lanes.some((other) => other.from === to && other.to === from);
    const path = isTwoWay ? subpath(lane.path, ONCOMING * whole, whole) : lane.path;
    const others = lanes.filter((other) => other.from !== to && other !== lane).map((other) => other.path);
    const attempt = (i: number): PlacementAttempt<Footprint & { readonly text: string }> => {
      const usual = USUAL[i]!;
      const text = arrow?.labels[i]!.text ?? usual;
      const size = sized(text.length > usual.length ? text : usual);
      return onPaths([{ text, path, ...size }], others, layout);
    };
    // On a phone only a few words fit, and those go to the commander's orders.
    const isCrowded =
      followed !== undefined || (isNarrow && (isTwoWay || arrow?.state === 'absent') && plots.length > 3);
    const fullest = Number(isNarrow) + Number(isCrowded);
    const found = place(room, [...[0, 1, 2].slice(fullest).map(attempt), { ...attempt(2), reach: REACH }]);
    return found && arrow
      ? [{ ...found, ...sized(found.text), id: arrow.id, hue: arrow.hue, fontSize: em }]
      : [];
  });
  const name = plots.find(({ id }) => id === followed)?.name;
  if (!name || lanes.some(({ to }) => to !== followed)) return labels;
  const text = `messages to ${followed} only`;
  const candidates = [{ ...footprintOf(name), ...sized(text), text, id: 'followed', fontSize: em }];
  const avoided = trailFootprints(lanes.flatMap(({ arrow }) => arrow ?? []));
  const note = place(room, [{ candidates, reach: Infinity, avoided }]);
  return note ? [...labels, note] : labels;
}
