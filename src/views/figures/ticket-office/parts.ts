/** The room that the theater's parts take, which labels keep free. Lengths are in px. */
import type { PartFootprints } from '../../shared/arrows/arrangement.ts';
import type { TicketOfficeScene } from './scene.ts';

const HEAL = { key: 'heal', width: 64, height: 34, style: {} };

export function theaterParts({ layout, people, unequal }: TicketOfficeScene, isCut: boolean): PartFootprints {
  const { width, height, floor } = layout;
  return {
    frame: layout,
    nodes: [
      ...[...layout.machines.values()].flatMap(({ cabinet, seatList }) => [cabinet, seatList]),
      ...people.flatMap(({ box, slip }) => (slip ? [box, slip] : [box])),
      ...layout.seats,
      { x: width / 2, y: (floor + height) / 2, width, height: height - floor },
    ],
    texts: [],
    movable: [
      ...(unequal ? [{ ...unequal, key: 'unequal' }] : []),
      ...(isCut ? [{ ...HEAL, x: width / 2, y: height * 0.65 }] : []),
    ],
  };
}
