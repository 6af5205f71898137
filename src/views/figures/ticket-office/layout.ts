/**
 * Lays out the theater: machines at the top, customers and seats at the bottom, and free room for arrows between them.
 * A pure function of the frame. Lengths are in px.
 */
import type { NodeId } from '../../../engine/world.ts';
import type { Footprint } from '../../shared/arrows/placement.ts';
import type { Point } from '../../shared/drawing/geometry.ts';
import type { Size } from '../../shared/drawing/size.ts';
import { clamp } from '../../ui/clamp.ts';

export interface MachinePlace {
  readonly cabinet: Footprint;
  /** On the cabinet's outer side, or below it in an upright figure. */
  readonly seatList: Footprint;
}

export interface TicketOfficeLayout extends Size {
  readonly fontSize: number;
  readonly machines: ReadonlyMap<NodeId, MachinePlace>;
  /** The bottom center of each customer without a seat. */
  readonly standing: ReadonlyMap<NodeId, Point>;
  /** A person's width. */
  readonly person: number;
  /** From the left. A small figure has none, and its customers keep standing. */
  readonly seats: readonly Footprint[];
  /** The top of the floor, which holds a line of text. */
  readonly floor: number;
}

const [EDGE, GAP] = [8, 6];
/** From a cabinet to the seat list beside it, which leaves room for a highlight. */
const BESIDE = 10;
/** The least width of a seat, and the least height of a figure with seats. */
const SEATED = { width: 44, height: 250 };
/** The height of a line of a seat list, in em. */
export const LINE = 1.4;

function machinePlaces({ width, height }: Size, count: number, em: number): readonly MachinePlace[] {
  // The room above them is for notes and smoke.
  const top = height < SEATED.height ? GAP : 2 * em + GAP;
  const listWidth = 5.2 * em;
  const isBeside = count <= 2 && width > 1.3 * height && width >= 28 * em;
  // An upright figure is often one of two runs side by side, whose machines must not seem to be neighbors.
  const edge = Math.max(EDGE, isBeside ? (width - 200) * 0.06 : Math.min(40, (width - 200) * 0.12));
  const tall = clamp(height * (isBeside ? 0.28 : 0.19), 4.2 * em, 170);
  const wide = Math.min(
    Math.max(5.6 * em, Math.min(tall * (isBeside ? 0.85 : 1.15), width * 0.24)),
    (width - 2 * edge) / count - GAP,
  );
  const margin = edge + wide / 2 + (isBeside ? listWidth + BESIDE : 0);
  const listHeight = (height >= 32 * em ? 5 : 1) * LINE * em + GAP;
  const below = height < SEATED.height ? 2 : GAP;
  return Array.from({ length: count }, (_, i) => {
    const x = count === 1 ? width / 2 : margin + (i * (width - 2 * margin)) / (count - 1);
    const cabinet = { x, y: top + tall / 2, width: wide, height: tall };
    const seatList = isBeside
      ? { ...cabinet, x: x + (i === 0 ? -1 : 1) * ((wide + listWidth) / 2 + BESIDE), width: listWidth }
      : { x, y: top + tall + below + listHeight / 2, width: wide, height: listHeight };
    return { cabinet, seatList };
  });
}

/** `seatCount` seats stand between the customers, half of whom wait on either side. */
export function ticketOfficeLayout(
  frame: Size,
  machines: readonly NodeId[],
  people: readonly NodeId[],
  seatCount: number,
  smallestFont: number,
): TicketOfficeLayout {
  const { width, height } = frame;
  const fontSize = Math.max(
    smallestFont,
    Math.round(Math.min(17, width / 30, height / 26, width / machines.length / 7)),
  );
  const floor = height - 1.6 * fontSize;
  const perSide = Math.ceil(people.length / 2);
  const column = (width - 2 * EDGE) / (seatCount + 2.4 * perSide);
  const hasSeats = column >= SEATED.width && height >= SEATED.height;
  const pitch = Math.min(column, height * 0.21);
  const person = hasSeats
    ? Math.max(46, pitch * 0.86)
    : clamp(Math.min(height * 0.18, width / (4 * perSide)), 40, 72);
  const outermost = hasSeats ? (width - pitch * (seatCount + 2.4 * perSide - 1.2)) / 2 : width * 0.18;
  const seat = { width: pitch * 0.9, height: person * 1.25 };
  const places = machinePlaces(frame, machines.length, fontSize);
  return {
    ...{ width, height, fontSize, person, floor },
    machines: new Map(machines.map((id, i) => [id, places[i]!])),
    standing: new Map(
      people.map((id, i) => {
        const inset = outermost + Math.min(i, people.length - 1 - i) * person * 1.15;
        return [id, { x: i < perSide ? inset : width - inset, y: floor }];
      }),
    ),
    seats: Array.from({ length: hasSeats ? seatCount : 0 }, (_, i) => ({
      ...seat,
      x: width / 2 + (i - (seatCount - 1) / 2) * pitch,
      y: floor - seat.height / 2,
    })),
  };
}
