/** The ways between the theater's nodes, and the messages on them. Lengths are in px. */
import type { ViewModel } from '../../../engine/view-model.ts';
import type { Message, NodeId, World } from '../../../engine/world.ts';
import type { Moment } from '../../../simulator/timeline/timeline.ts';
import { type Annotations, annotationsOf } from '../../shared/arrows/annotations.ts';
import { tokenOf, LANE } from '../../shared/arrows/token-shape.ts';
import { hueOfTone } from '../../shared/drawing/epoch.ts';
import { between, type Point } from '../../shared/drawing/geometry.ts';
import { offsetPath } from '../../shared/drawing/path.ts';
import { cutBetween, groupsOfRing } from '../../shared/partition/cuts.ts';
import type { Marks } from '../../shared/subject/marks.ts';
import { clamp } from '../../ui/clamp.ts';
import type { MachinePlace } from './layout.ts';
import type { TicketOfficeDisplay } from './display.ts';

export interface TheaterLink {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly line: readonly Point[];
  readonly cut: ReturnType<typeof cutBetween>;
}

/** Between a node and its arrows, and between a link and the lanes on either side of it. */
const [CLEARANCE, SHOULDER] = [7, 10];
/** The number of pieces of a curve, and how far it hangs down for each machine that it passes. */
const [PIECES, SAG] = [12, 16];
/** The distance between the messages of a link in em, and how many get that much. */
const [LANE_PITCH, ROOMY_LANES] = [1.9, 3];

/** How far the customers' lines fan out below a machine, in its widths. */
const FAN = 1.45;

/** The point of a machine's lower edge that faces `x`. */
function outlet({ cabinet, seatList }: MachinePlace, x: number): Point {
  const reach = cabinet.width * 0.4;
  return {
    x: cabinet.x + clamp((x - cabinet.x) * 0.15, -reach, reach),
    y: seatList.y + seatList.height / 2 + CLEARANCE,
  };
}

/** From the edge of one node to that of the other. */
function lineBetween({ layout, people }: TicketOfficeDisplay, from: NodeId, to: NodeId): readonly Point[] {
  const [a, b] = [layout.machines.get(from), layout.machines.get(to)];
  if (!a || !b) {
    // Without seats, the arrows are upright and need all the height.
    const clearance = layout.seats.length > 0 ? CLEARANCE : 1;
    const headOf = (node: NodeId): Point => {
      const { box, slip } = people.find(({ id }) => id === node)!;
      return { x: slip?.x ?? box.x, y: (slip ?? box).y - (slip ?? box).height / 2 - clearance };
    };
    // A far customer's line is flat, so it starts well to the side, or it would cross that of a near one.
    const below = ({ cabinet, seatList }: MachinePlace, { x }: Point): Point => {
      const far = (x - cabinet.x) / layout.width;
      return {
        x: cabinet.x + FAN * cabinet.width * far * Math.abs(far),
        y: seatList.y + seatList.height / 2 + 2 * clearance,
      };
    };
    return [a ? below(a, headOf(to)) : headOf(from), b ? below(b, headOf(from)) : headOf(to)];
  }
  const ids = [...layout.machines.keys()];
  const steps = ids.indexOf(to) - ids.indexOf(from);
  const { x, y, width } = a.cabinet;
  if (Math.abs(steps) === 1 && Math.abs(b.cabinet.x - x) > 1.7 * width) {
    const reach = steps * (width / 2 + CLEARANCE / 2);
    return [
      { x: x + reach, y },
      { x: b.cabinet.x - reach, y },
    ];
  }
  return Array.from({ length: PIECES + 1 }, (_, i) => {
    const at = between(outlet(a, b.cabinet.x), outlet(b, x), i / PIECES);
    return { x: at.x, y: at.y + SAG * Math.abs(steps) * Math.sin((Math.PI * i) / PIECES) };
  });
}

/** The lines between machines, and any other link that is cut. A partition line stands for the cuts across it. */
export function linksOf(
  display: TicketOfficeDisplay,
  world: World,
  viewModel: ViewModel,
  ids: readonly NodeId[],
): readonly TheaterLink[] {
  const groups = groupsOfRing(world, ids);
  const isConnected = viewModel.isConnected?.(world) ?? true;
  return ids.flatMap((from, i) =>
    ids.slice(i + 1).flatMap((to) => {
      const isAcross = groups.some((group) => group.includes(from) !== group.includes(to));
      const cut = isAcross ? 'none' : cutBetween(world, from, to);
      const machines = [from, to].filter((id) => display.layout.machines.has(id)).length;
      const isDrawn = cut === 'none' ? machines === 2 && isConnected : machines > 0;
      return isDrawn ? { from, to, cut, line: lineBetween(display, from, to) } : [];
    }),
  );
}

const lossOf = ({ lost }: Message): number => (lost === 'cut' ? 0.32 : 0.6);

/** Messages to the `unused` machines are left out with them. */
export function messagesOf(
  display: TicketOfficeDisplay,
  { world, index }: Moment,
  viewModel: ViewModel,
  marks: Marks,
  unused: readonly NodeId[] = [],
): Annotations {
  const named =
    marks.subject?.messages.toSorted((a, b) => a.sent.index - b.sent.index).map(({ message }) => message) ??
    [];
  // The messages of a link run side by side. Between machines they read from the top, in the order of sending.
  const linkOf = ({ id, from, to }: Message): readonly Point[] => {
    const line = lineBetween(display, from, to);
    const onLink = named.filter((one) => [one.from, one.to].every((end) => end === from || end === to));
    const rank = onLink.findIndex((one) => one.id === id);
    if (rank < 0) return offsetPath(line, SHOULDER);
    const [start, end] = [line[0]!, line.at(-1)!];
    const pitch = (LANE_PITCH * display.layout.fontSize) / Math.max(1, onLink.length / ROOMY_LANES);
    return offsetPath(
      line,
      Math.sign(end.x - start.x || end.y - start.y) * (rank - (onLink.length - 1) / 2) * pitch,
    );
  };
  const tokens = world.inFlight
    .filter(({ from, to }) => from !== to && !unused.includes(to))
    .map((message) => {
      const { label, glyph, shape, tone, epoch, says } = viewModel.messageDisplay(message, world);
      const look = {
        label,
        wording: { text: shape === 'heartbeat' ? glyph : label },
        name: message.body.type,
        shape,
        says,
        hue: hueOfTone(tone, epoch),
        isForged: message.meant !== undefined,
      };
      return tokenOf(
        message,
        world,
        offsetPath(linkOf(message), -LANE),
        message.lost === '' ? 1 : lossOf(message),
        look,
      );
    });
  return annotationsOf(marks, index, tokens, {
    ...{ viewModel, lossOf },
    linkOf: (message) => (unused.includes(message.to) ? undefined : linkOf(message)),
    hasOwnLanes: true,
    // Notes prefer the room above a node.
    centerOf(node) {
      const box =
        display.layout.machines.get(node)?.cabinet ?? display.people.find(({ id }) => id === node)?.box;
      return box && { x: box.x, y: box.y - box.height * 0.3 };
    },
    labelsOf: ({ label, glyph }) => [{ text: label }, { text: glyph }],
  });
}
