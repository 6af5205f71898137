/** The room that the theater's parts take, which labels keep free. Lengths are in px. */
import type { PartFootprints } from '../../shared/arrows/arrangement.ts';
import type { PlacedNodes } from '../../shared/partition/Partition.tsx';
import { oneWayCutFootprints } from '../../shared/partition/cut-footprints.ts';
import type { TheaterLink } from './links.ts';
import type { TicketOfficeDisplay } from './display.ts';

const HEAL = { key: 'heal', width: 64, height: 34, style: {} };

export function theaterParts(
  { layout, people, unequal }: TicketOfficeDisplay,
  isCut: boolean,
  links: readonly TheaterLink[],
): PartFootprints {
  const { width, height, floor } = layout;
  return {
    frame: layout,
    nodes: [
      ...[...layout.machines.values()].flatMap(({ cabinet, seatList }) => [cabinet, seatList]),
      ...people.flatMap(({ box, slip }) => (slip ? [box, slip] : [box])),
      ...layout.seats,
      { x: width / 2, y: (floor + height) / 2, width, height: height - floor },
    ],
    cuts: links.flatMap(({ line, cut }) => oneWayCutFootprints(line, cut)),
    texts: [],
    movable: [
      ...(unequal ? [{ ...unequal, key: 'unequal' }] : []),
      ...(isCut ? [{ ...HEAL, x: width / 2, y: height * (layout.seats.length > 0 ? 0.55 : 0.68) }] : []),
    ],
  };
}

/** What a partition line passes between. */
export function placedNodes({ layout, people }: TicketOfficeDisplay): PlacedNodes {
  const boxes = [
    ...[...layout.machines].map(([id, { cabinet }]) => ({ id, box: cabinet })),
    ...people.flatMap(({ id, box }) => (id === undefined ? [] : { id, box })),
  ];
  const places = new Map(
    boxes.map(({ id, box }) => [id, { at: box, radius: Math.min(box.width, box.height) / 2 }]),
  );
  // A partition line ends above the seats and the floor.
  const height = Math.min(layout.floor, ...layout.seats.map((seat) => seat.y - seat.height / 2));
  return { width: layout.width, height, places };
}
