/** Lays out the theater's machines, customers and seats. A pure function of the frame. */
import type { NodeId } from '../../../engine/world.ts';
import type { Point } from '../../shared/drawing/geometry.ts';
import type { Size } from '../../shared/drawing/size.ts';
import { textWidth } from '../../shared/drawing/text-width.ts';
import { clamp } from '../../ui/clamp.ts';

/** A machine and its seat list, in CSS px. */
export interface MachinePlace extends Point, Size {
  /** The seat list: on the machine's inner side, or below it in narrow figures. */
  readonly seatList: Point & Size;
}

/** CSS px. */
export interface TicketOfficeLayout extends Size {
  readonly machines: ReadonlyMap<NodeId, MachinePlace>;
  /** The bottom center of each customer without a seat. */
  readonly standing: ReadonlyMap<NodeId, Point>;
  /** A person's width. */
  readonly person: number;
  /** The bottom center of each seat, from the left. */
  readonly seats: readonly Point[];
  readonly seat: Size;
}

/** The width from which there is a caption, and its height, in px. */
const CAPTIONED = 560;
const CAPTION = 40;
const EDGE = 12;
/** Maximum sizes in px. */
const LARGEST = { machine: 190, seatList: 168, height: 196 } as const;
const GAP = 14;
/** The seat list's minimum width, and the height needed to stack it below its machine instead. */
const NARROWEST = 68;
const STACKED = 120;

/** The font size of a label in a small theater, in px. */
const LABEL_SIZE = 13;

/** The line below a machine and its seat list. Undefined if the label would not fit, since customers stand below it. */
export function labelPlace(
  { x, y, width, height, seatList }: MachinePlace,
  label: string,
): (Point & Size) | undefined {
  const left = Math.min(x, seatList.x) - EDGE / 2;
  const room = Math.max(x + width, seatList.x + seatList.width) + EDGE / 2 - left;
  if (textWidth(label, 'sans-measured', LABEL_SIZE) > room) return undefined;
  return { x: left, y: Math.max(y + height, seatList.y + seatList.height), width: room, height: GAP };
}

/** Lays everything out in a frame. `seats`: how many there are. */
export function ticketOfficeLayout(
  { width, height }: Size,
  machines: readonly NodeId[],
  people: readonly NodeId[],
  seats: number,
): TicketOfficeLayout {
  const seatHeight = clamp(height * 0.29, 64, 178);
  const pitch = Math.min((width - 16) / Math.max(seats, 1), seatHeight * 0.98);
  const seat = { width: pitch * 0.86, height: seatHeight };
  const person = Math.min(seat.width * 0.84, seatHeight * 0.7);
  const floor = height - 6;
  // Behind the seats, a little hidden by them.
  const standY = floor - seatHeight * 0.99;
  const upper = width < CAPTIONED ? EDGE : CAPTION;

  const slot = (width - 2 * EDGE) / Math.max(machines.length, 1);
  const room = standY - person - upper - GAP;
  const tall = clamp(room, 56, LARGEST.height);
  const wide = Math.min(LARGEST.machine, tall * 0.95, slot * 0.4);
  const bookWidth = Math.min(LARGEST.seatList, slot - wide - GAP * 2.2);
  const isStacked = bookWidth < NARROWEST && room >= STACKED;
  const top = upper + Math.max(0, (room - tall) / 2);
  const seatX = (i: number): number => width / 2 + (i - (seats - 1) / 2) * pitch;
  const both = wide + GAP + bookWidth;
  return {
    width,
    height,
    machines: new Map(
      machines.map((id, i) => {
        if (isStacked) {
          const box = { x: EDGE + slot * i + GAP, width: slot - 2 * GAP };
          const seatList = { ...box, y: upper + room * 0.44, height: room * 0.56 };
          return [id, { ...box, y: upper, height: room * 0.42, seatList }];
        }
        const left = EDGE + slot * i + (machines.length === 2 ? i * (slot - both) : (slot - both) / 2);
        // With two machines, both lists face inward.
        const isRight = machines.length === 2 && i === 1;
        const x = isRight ? left + bookWidth + GAP : left;
        const bookX = isRight ? left : left + wide + GAP;
        const seatList = { x: bookX, y: top + tall * 0.04, width: bookWidth, height: tall * 0.94 };
        return [id, { x, y: top, width: wide, height: tall, seatList }];
      }),
    ),
    standing: new Map(
      people.map((id, i) => [
        id,
        { x: seatX(Math.round(((i + 0.5) / people.length) * seats - 0.5)), y: standY },
      ]),
    ),
    person,
    seats: Array.from({ length: seats }, (_, i) => ({ x: seatX(i), y: floor })),
    seat,
  };
}
