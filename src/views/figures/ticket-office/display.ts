/** Computes the theater's shapes from a moment, view model and frame. */
import { isPaused } from '../../../engine/node-faults.ts';
import type { Protocol } from '../../../engine/protocol.ts';
import type { ViewModel } from '../../../engine/view-model.ts';
import type { Node, NodeId, World } from '../../../engine/world.ts';
import type { Moment } from '../../../simulator/timeline/timeline.ts';
import type { Footprint } from '../../shared/arrows/placement.ts';
import type { Point } from '../../shared/drawing/geometry.ts';
import type { Size } from '../../shared/drawing/size.ts';
import { textWidth } from '../../shared/drawing/text-width.ts';
import { clamp } from '../../ui/clamp.ts';
import { LINE, type TicketOfficeLayout, ticketOfficeLayout } from './layout.ts';

/** A facial expression. */
export type Mood = 'calm' | 'happy' | 'sad' | 'angry';

type Source = Pick<Protocol, 'facts' | 'viewModel'>;

/** A customer or bystander. */
export interface PersonShape {
  /** Undefined for bystanders, who are not nodes. */
  readonly id: NodeId | undefined;
  readonly name: string;
  /** The index of the appearance. */
  readonly look: number;
  readonly box: Footprint;
  /** The ticket that they hold up. */
  readonly slip?: Footprint;
  readonly mood: Mood;
  /** The seat on their ticket; empty for none. */
  readonly ticket: string;
  /** On which side they hold it up. */
  readonly side: 1 | -1;
  /** The state of a request that has not succeeded, such as `waiting`. */
  readonly status?: string | undefined;
  readonly up: boolean;
  readonly says: string;
}

/** A seat and its owner. */
export interface SeatLine {
  readonly seat: string;
  readonly owner: string;
  /** The owner is one of the clients. */
  readonly isClientSeat: boolean;
}

export interface MachineShape {
  readonly id: NodeId;
  readonly up: boolean;
  readonly isPaused: boolean;
  readonly leads: boolean;
  readonly lines: readonly SeatLine[];
  /** Its other state, such as `price 6`. */
  readonly rest: string;
  readonly says: string;
}

export interface TicketOfficeDisplay {
  readonly layout: TicketOfficeLayout;
  readonly machines: readonly MachineShape[];
  readonly people: readonly PersonShape[];
  readonly seats: readonly string[];
  /** The place of the ≠ sign, if two machines disagree and no message in flight can fix that. */
  readonly unequal: Footprint | undefined;
  /** A note about a violation; empty for none. */
  readonly remark: string;
}

const isSeat = (name: string): boolean => /^\d+$/.test(name);

/** Clients are drawn as people, and other nodes as machines. */
const isPerson = (node: Node, world: World, viewModel: ViewModel): boolean =>
  viewModel.nodeDisplay(node, world).mark === 'client';

const machinesOf = (world: World, viewModel: ViewModel): readonly Node[] =>
  world.nodes.filter((node) => !isPerson(node, world, viewModel));

/** The range of seats that any machine knows. */
function seatsIn(world: World, viewModel: ViewModel): readonly string[] {
  const all = machinesOf(world, viewModel).flatMap((node) =>
    viewModel.machine(node).flatMap(([name]) => (isSeat(name) ? [Number(name)] : [])),
  );
  if (all.length === 0) return [];
  const first = Math.min(...all);
  return Array.from({ length: Math.max(...all) - first + 1 }, (_, i) => String(first + i));
}

function machineShape(
  node: Node,
  world: World,
  { facts, viewModel }: Source,
  seats: readonly string[],
  fits: number,
): MachineShape {
  const kept = new Map(viewModel.machine(node));
  const lines = seats.map((seat) => {
    const owner = kept.get(seat) ?? '';
    return { seat, owner, isClientSeat: world.setup.cluster.index.has(owner) };
  });
  // If space is short, prefer free seats and those sold to clients.
  const shown = [...lines]
    .sort((a, b) => Number(b.isClientSeat || b.owner === '') - Number(a.isClientSeat || a.owner === ''))
    .slice(0, fits);
  const { role, badge } = viewModel.nodeDisplay(node, world);
  return {
    id: node.id,
    up: node.up,
    isPaused: isPaused(node),
    leads: node.up && facts.node(node, world).role === 'leader',
    lines: lines.filter((line) => shown.includes(line)),
    rest: [...kept].flatMap(([name, value]) => (isSeat(name) ? [] : [`${name}\u00a0${value}`])).join(', '),
    says: [
      node.id,
      role,
      badge,
      ...lines.map(({ seat, owner }) => `${seat} ${owner === '' ? 'free' : owner}`),
    ]
      .filter(Boolean)
      .join(', '),
  };
}

/** The offset between two people on one seat, as a fraction of their width. */
const SQUEEZED = 0.7;

function peopleIn(
  world: World,
  { facts, viewModel }: Source,
  layout: TicketOfficeLayout,
  seats: readonly string[],
): readonly PersonShape[] {
  const { cluster } = world.setup;
  const faces = world.nodes
    .filter((node) => isPerson(node, world, viewModel))
    .map((node) => ({ node, display: viewModel.nodeDisplay(node, world) }));
  const holders = (seat: string) => faces.filter(({ display }) => display.decision?.text === seat);
  const { person, fontSize } = layout;
  const seated = (seat: string): Point | undefined => {
    const place = layout.seats[seats.indexOf(seat)];
    return place && { x: place.x, y: layout.floor - place.height * 0.3 };
  };
  const above = ({ x, y }: Point): Footprint => ({ x, y: y - person / 2, width: person, height: person });
  const heldUp = ({ x, y }: Point, side: number): Footprint => {
    const [width, height] = [4.4 * fontSize, 1.6 * fontSize];
    const reach = Math.max(0.3 * person, width * 0.3);
    return {
      x: clamp(x + side * reach, width / 2 + 2, layout.width - width / 2 - 2),
      // Above all heads.
      y: y - 0.5 * person - height / 2,
      width,
      height,
    };
  };
  const known = faces.map(({ node, display }, i): PersonShape => {
    const ticket = display.decision?.text ?? '';
    const same = ticket === '' ? [] : holders(ticket);
    const rank = same.findIndex(({ node: { id } }) => id === node.id);
    const side = same.length > 1 ? (rank === 0 ? -1 : 1) : i * 2 < faces.length ? -1 : 1;
    const seat = seated(ticket);
    const aside = same.length > 1 ? (rank - (same.length - 1) / 2) * person * SQUEEZED : 0;
    const box = above(seat ? { x: seat.x + aside, y: seat.y } : layout.standing.get(node.id)!);
    return {
      id: node.id,
      name: node.id,
      look: i,
      box,
      ...(ticket !== '' && { slip: heldUp(box, side) }),
      mood:
        same.length > 1
          ? 'angry'
          : ticket !== ''
            ? 'happy'
            : node.up && facts.node(node, world).role === 'refused'
              ? 'sad'
              : 'calm',
      ticket,
      status: display.tag,
      side,
      up: node.up,
      ...(isPaused(node) && { status: 'paused' }),
      says: [node.id, ticket === '' ? display.badge : `has seat ${ticket}`].filter(Boolean).join(', '),
    };
  });
  const audience = seats.flatMap((seat, i): readonly PersonShape[] => {
    const owners = machinesOf(world, viewModel).map((node) => new Map(viewModel.machine(node)).get(seat));
    const name = owners.find((owner) => owner !== undefined && !cluster.index.has(owner));
    const at = seated(seat);
    return !at || name === undefined || holders(seat).length > 0
      ? []
      : [
          {
            id: undefined,
            name,
            look: 4 + i,
            box: above(at),
            mood: 'happy',
            ticket: '',
            side: 1,
            up: true,
            says: '',
          },
        ];
  });
  return [...audience, ...known];
}

/** The theater at a moment. */
export function ticketOfficeDisplay(
  { world, broken }: Moment,
  source: Source,
  frame: Size,
  smallestFont: number,
): TicketOfficeDisplay {
  const { viewModel } = source;
  const seats = seatsIn(world, viewModel);
  const machines = machinesOf(world, viewModel);
  const ids = machines.map(({ id }) => id);
  const isCustomer = (id: NodeId): boolean => !ids.includes(id);
  const layout = ticketOfficeLayout(
    frame,
    ids,
    world.setup.cluster.ids.filter(isCustomer),
    seats.length,
    smallestFont,
  );
  const { width, fontSize } = layout;
  const books = machines
    .filter(({ up }) => up)
    .map((node) => JSON.stringify(viewModel.machine(node).toSorted()));
  const differ =
    machines.length === 2 &&
    new Set(books).size > 1 &&
    world.inFlight.every(({ from, to }) => isCustomer(from) || isCustomer(to));
  const cabinet = differ ? layout.machines.get(ids[0]!)!.cabinet : undefined;
  const remark = broken.find(({ nodes }) => nodes.length > 1 && nodes.every(isCustomer))?.says ?? '';
  // The remark shares the floor with the customers' statuses, and comes first.
  const remarkReach = remark === '' ? 0 : textWidth(remark, 'serif', fontSize) / 2 + 2 * fontSize;
  return {
    ...{ layout, seats, remark },
    people: peopleIn(world, source, layout, seats).map((person) =>
      Math.abs(person.box.x - width / 2) < remarkReach ? { ...person, status: undefined } : person,
    ),
    machines: machines.map((node) =>
      machineShape(
        node,
        world,
        source,
        seats,
        Math.floor(layout.machines.get(node.id)!.seatList.height / (LINE * fontSize)),
      ),
    ),
    unequal: cabinet && {
      x: width / 2,
      y: cabinet.y + 3.6 * fontSize,
      width: 1.6 * fontSize,
      height: 3 * fontSize,
    },
  };
}
