/** Computes the room that the camp's parts take. Lengths are those of view.css, in px. */
import { clamp } from '../../ui/clamp.ts';
import type { PartFootprints } from '../../shared/arrows/arrangement.ts';
import type { Footprint } from '../../shared/arrows/placement.ts';
import { between } from '../../shared/drawing/geometry.ts';
import { textWidth, wrappedText } from '../../shared/drawing/text-width.ts';
import type { FontSizes } from '../../shared/drawing/font-sizes.ts';
import type { Size } from '../../shared/drawing/size.ts';
import { oneWayCutFootprints } from '../../shared/partition/cut-footprints.ts';
import { healPart } from '../../shared/partition/heal-part.ts';
import { type Detail, nameSideOf } from './general-place.ts';
import { type Box, footprintOf } from './box.ts';
import type { GeneralShape } from './general-shape.ts';
import { type CampLayout, WIDE } from './layout.ts';
import type { MessengerShape } from './messenger-shape.ts';
import type { CampDisplay } from './display.ts';

/** What a runner's head and legs add to the height of a scroll, and what signatures add. */
const [RUNNER, SIGNATURES] = [32, 8];
const CITY_NAME = { width: 40, height: 18 };
/** The count of the messengers that are not drawn. */
const COUNT = { width: 104, height: 22 };
/** The viewpoint menu, with and without its label. */
const MENU = { wide: 176, narrow: 132, height: 34 };

/** A name's font size, a role's letter spacing, and a decision's font size and frame. */
const LETTERING: Readonly<
  Record<
    Detail,
    { name: number; spacing: number; banner?: readonly [size: number, across: number, down: number] }
  >
> = {
  full: { name: 20, spacing: 0.08, banner: [17, 28, 8] },
  brief: { name: 18, spacing: 0.08, banner: [15, 20, 8] },
  bare: { name: 16, spacing: 0.03, banner: [14, 15, 7] },
  tiny: { name: 14.5, spacing: 0, banner: [12.5, 5, 3] },
  least: { name: 14.5, spacing: 0 },
  initials: { name: 14.5, spacing: 0 },
};

const widthOf = (text: string, size: number, spacing = 0): number =>
  textWidth(text, 'sans-measured', size, spacing);

/** Rows in a general's box. `level` is 0.5 if they are in its middle, and 1 if they stand on its lower edge. */
function stacked(rows: readonly Size[], box: Box, level: number, side: number): readonly Footprint[] {
  const { x, width, height } = footprintOf(box);
  let bottom = box.top + level * rows.reduce((left, row) => left - row.height, height);
  return rows.map((row) => {
    bottom += row.height;
    return { ...row, x: x - (side * (width - row.width)) / 2, y: bottom - row.height / 2 };
  });
}

function chipsOf({ chips, more }: GeneralShape, size: number, frame: number): number {
  const texts = chips.map(({ count, text }) => (count > 1 ? `${count}× ${text}` : text));
  return [...texts, ...(more > 0 ? [`+${more}`] : [])].reduce(
    (sum, text) => sum + widthOf(text, size) + frame,
    0,
  );
}

function nameOf(general: GeneralShape, detail: Detail, { smallest }: FontSizes): readonly Footprint[] {
  const { id, plot, role, decision, up, traitor, isFaulty } = general;
  const { name, spacing, banner } = LETTERING[detail];
  const isInitials = detail === 'initials';
  const isInline = isInitials || general.hasTallyBelow;
  const decided =
    !banner && decision && up && !traitor && !isFaulty ? widthOf(decision.text, smallest) + 10 : 0;
  const below =
    (isInline ? 0 : decided) ||
    widthOf(isInitials ? role : role.toUpperCase(), smallest, spacing) ||
    (banner && !general.hasTallyBelow ? 0 : chipsOf(general, smallest, isInitials ? 4 : 12));
  const rows = [
    { width: widthOf(id, name) + (isInline ? decided : 0), height: 1.1 * name },
    ...(below > 0 ? [{ width: below, height: 1.3 * smallest }] : []),
  ];
  return stacked(rows, plot.name, 0.5, nameSideOf(plot));
}

/** A general's decision, thought and received values. */
function headOf(general: GeneralShape, detail: Detail, { scale, smallest }: FontSizes): readonly Footprint[] {
  const {
    plot: { head, words: placement, facing },
    decision,
    thought,
  } = general;
  const { banner } = LETTERING[detail];
  if (!banner) return [];
  const [size, across, down] = banner;
  const text = wrappedText(thought, head.right - head.left - 26, (line) =>
    textWidth(line, 'serif-measured', 13 * scale),
  );
  const chips = general.hasTallyBelow ? 0 : chipsOf(general, smallest, 12);
  const words = {
    width: Math.max(chips, text.lines && text.width + 26),
    height: (chips && 1.3 * smallest + 8) + (text.lines && 15.6 * scale * text.lines + 10),
  };
  const rows = [
    ...(decision
      ? [
          {
            width: widthOf(decision.text, size * scale, 0.08) + across,
            height: 1.2 * size * scale + down + 2,
          },
        ]
      : []),
    ...(words.width > 0 ? [words] : []),
  ];
  return stacked(rows, head, 1, placement === 'stacked' ? 0 : facing);
}

function messengerAt(
  { path, sentAt, endsAt, size, level, signatures }: MessengerShape,
  time: number,
): Footprint {
  const gone = clamp((time - sentAt) / (endsAt - sentAt) || 0, 0, 1) * (path.length - 1);
  const { x, y } = between(path[Math.floor(gone)]!, path[Math.ceil(gone)]!, gone % 1);
  const below = level !== 'runner' && signatures.length > 0 ? SIGNATURES : 0;
  return {
    x: Math.round(x),
    y: Math.round(y + below / 2),
    width: size.width,
    height: size.height + (level === 'runner' ? RUNNER : below),
  };
}

/** Which of the optional parts are drawn. */
interface Shown {
  readonly hasCityName: boolean;
  readonly hasBound: boolean;
  readonly hasHeal: boolean;
  readonly hasMenu: boolean;
  readonly compact: boolean | undefined;
  /** The labels of the arrows that stay. */
  readonly labels: readonly Footprint[];
}

const menuOf = ({ width, height }: Size, scale: number, compact = false): Box => {
  const top = width >= WIDE && !compact ? 0 : height - MENU.height;
  return {
    left: width - scale * MENU[width >= WIDE ? 'wide' : 'narrow'],
    right: width,
    top,
    bottom: top + MENU.height,
  };
};

/** Messengers step aside only while the figure is paused, which is when there is a `time`. */
export function estimatedParts(
  layout: CampLayout,
  { generals, flights, clock, more, roads }: CampDisplay,
  fonts: FontSizes,
  time: number | undefined,
  shown: Shown,
): PartFootprints {
  const { city, detail } = layout;
  const boxes = [
    ...(clock && layout.clock ? [layout.clock] : []),
    ...(shown.hasBound ? [layout.bound] : []),
    ...(shown.hasMenu ? [menuOf(layout, fonts.scale, shown.compact)] : []),
  ];
  const foot = city?.at ?? (layout.clock && { x: footprintOf(layout.clock).x, y: layout.clock.bottom });
  const words = more > 0 ? COUNT : shown.hasCityName && city && CITY_NAME;
  return {
    frame: layout,
    nodes: layout.plots.map(({ sprite }) => footprintOf(sprite)),
    cuts: [...roads.flatMap(({ line, cut }) => oneWayCutFootprints(line, cut)), ...shown.labels],
    texts: [
      ...generals.flatMap((general) => [
        ...nameOf(general, detail, fonts),
        ...headOf(general, detail, fonts),
      ]),
      ...boxes.map(footprintOf),
      ...(foot && words
        ? [
            {
              x: foot.x,
              y: foot.y + 2 + (words.height * fonts.scale) / 2,
              width: words.width * fonts.scale,
              height: words.height * fonts.scale,
            },
          ]
        : []),
    ],
    movable: [
      ...(shown.hasHeal ? [healPart('Heal', layout, fonts)] : []),
      ...(time === undefined
        ? []
        : flights.map((flight) => ({ ...messengerAt(flight, time), key: String(flight.id) }))),
    ],
  };
}
