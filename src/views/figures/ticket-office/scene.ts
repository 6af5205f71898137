/** Computes the theater's shapes from a moment, view model and layout. */
import { isPaused } from '../../../engine/node-faults.ts';
import type { Protocol } from '../../../engine/protocol.ts';
import type { ViewModel } from '../../../engine/view-model.ts';
import type { Node, NodeId, World } from '../../../engine/world.ts';
import type { Moment } from '../../../simulator/timeline/timeline.ts';
import { type Hue, hueOfTone } from '../../shared/drawing/epoch.ts';
import { between, type Point } from '../../shared/drawing/geometry.ts';
import type { TicketOfficeLayout } from './layout.ts';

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
  readonly at: Point;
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

/** A message in flight. */
export interface SpeechBubbleShape {
  readonly id: number;
  readonly text: string;
  readonly hue: Hue;
  readonly says: string;
  readonly lost: boolean;
  readonly path: readonly Point[];
  readonly sentAt: number;
  readonly endsAt: number;
}

export interface TicketOfficeScene {
  readonly machines: readonly MachineShape[];
  readonly people: readonly PersonShape[];
  readonly seats: readonly string[];
  readonly words: readonly SpeechBubbleShape[];
  /** The machines disagree, and no message in flight can fix that. */
  readonly differ: boolean;
  /** A note about a violation; empty for none. */
  readonly remark: string;
}

const isSeat = (name: string): boolean => /^\d+$/.test(name);

/** Clients are drawn as people, and other nodes as machines. */
export const isPerson = (node: Node, world: World, viewModel: ViewModel): boolean =>
  viewModel.nodeDisplay(node, world).mark === 'client';

const machinesOf = (world: World, viewModel: ViewModel): readonly Node[] =>
  world.nodes.filter((node) => !isPerson(node, world, viewModel));

/** The range of seats that any machine knows. */
export function seatsIn(world: World, viewModel: ViewModel): readonly string[] {
  const all = machinesOf(world, viewModel).flatMap((node) =>
    viewModel.machine(node).flatMap(([name]) => (isSeat(name) ? [Number(name)] : [])),
  );
  if (all.length === 0) return [];
  const first = Math.min(...all);
  return Array.from({ length: Math.max(...all) - first + 1 }, (_, i) => String(first + i));
}

/** The line height and padding of a seat list, in px. */
const LINE = 18;
const EDGES = 10;

function machineShape(
  node: Node,
  world: World,
  { facts, viewModel }: Source,
  seats: readonly string[],
  room: number,
): MachineShape {
  const kept = new Map(viewModel.machine(node));
  const lines = seats.map((seat) => {
    const owner = kept.get(seat) ?? '';
    return { seat, owner, isClientSeat: world.setup.cluster.index.has(owner) };
  });
  // If space is short, prefer free seats and those sold to clients.
  const fits = Math.max(1, Math.floor((room - EDGES) / LINE));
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
  const seated = (seat: string): Point => {
    const place = layout.seats[seats.indexOf(seat)]!;
    return { x: place.x, y: place.y - layout.seat.height * 0.3 };
  };
  const known = faces.map(({ node, display }, i): PersonShape => {
    const ticket = display.decision?.text ?? '';
    const same = ticket === '' ? [] : holders(ticket);
    const rank = same.findIndex(({ node: { id } }) => id === node.id);
    const side = same.length > 1 ? (rank === 0 ? -1 : 1) : i * 2 < faces.length ? -1 : 1;
    const seat = ticket !== '' && seats.includes(ticket) ? seated(ticket) : undefined;
    const aside = same.length > 1 ? (rank - (same.length - 1) / 2) * layout.person * SQUEEZED : 0;
    return {
      id: node.id,
      name: node.id,
      look: i,
      at: seat ? { x: seat.x + aside, y: seat.y } : layout.standing.get(node.id)!,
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
    return name === undefined || holders(seat).length > 0
      ? []
      : [
          {
            id: undefined,
            name,
            look: 4 + i,
            at: seated(seat),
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

/** The gap between a status label and the person's highlight, in px. */
const STATUS_GAP = 4;

/**
 * The CSS translation of a person's status: beside a standing person, and above a seated one, who has neighbors.
 * `ticketRise` is how far a held ticket reaches above the head, in em.
 */
export const statusPlace = ({ at, side, ticket }: PersonShape, wide: number, ticketRise: number): string =>
  ticket === ''
    ? `calc(${at.x + side * (wide / 2 + STATUS_GAP)}px - ${side < 0 ? 100 : 0}%) ${at.y - wide * 0.65}px`
    : `calc(${at.x}px - 50%) calc(${at.y - wide}px - 100% - ${ticketRise}em)`;

/** A message's path: between a customer and a machine, or below the machines. */
function wayOf(
  layout: TicketOfficeLayout,
  people: readonly PersonShape[],
  from: NodeId,
  to: NodeId,
): readonly Point[] {
  const end = (id: NodeId, isAlone: boolean): Point => {
    const machine = layout.machines.get(id);
    if (machine) {
      const y = machine.y + machine.height * (isAlone ? 1.06 : 0.72);
      return { x: machine.x + machine.width / 2, y };
    }
    const { at } = people.find((person) => person.id === id)!;
    return { x: at.x, y: at.y - layout.person * 0.9 };
  };
  const isAlone = layout.machines.has(from) && layout.machines.has(to);
  return [end(from, isAlone), end(to, isAlone)];
}

/** The fraction of the path at which a message is lost. */
const LOST = 0.55;

/** The theater at a moment. */
export function ticketOfficeScene(
  { world, broken }: Moment,
  source: Source,
  layout: TicketOfficeLayout,
): TicketOfficeScene {
  const { viewModel } = source;
  const seats = seatsIn(world, viewModel);
  const people = peopleIn(world, source, layout, seats);
  const machines = machinesOf(world, viewModel);
  const books = machines
    .filter(({ up }) => up)
    .map((node) => JSON.stringify(viewModel.machine(node).toSorted()));
  const isPeople = (id: NodeId): boolean => layout.standing.has(id);
  return {
    seats,
    people,
    machines: machines.map((node) =>
      machineShape(node, world, source, seats, layout.machines.get(node.id)!.seatList.height),
    ),
    words: world.inFlight.flatMap(
      ({ id, from, to, body, lost, sentAt, endsAt, ...rest }): readonly SpeechBubbleShape[] => {
        const look = viewModel.messageDisplay({ id, from, to, body, lost, sentAt, endsAt, ...rest }, world);
        const [start, end] = wayOf(layout, people, from, to) as readonly [Point, Point];
        return [
          {
            id,
            text: look.label,
            hue: hueOfTone(look.tone, look.epoch),
            says: look.says,
            lost: lost !== '',
            path: [start, lost === '' ? end : between(start, end, LOST)],
            sentAt,
            endsAt,
          },
        ];
      },
    ),
    differ:
      new Set(books).size > 1 && !world.inFlight.some(({ from, to }) => !isPeople(from) && !isPeople(to)),
    remark: broken.find(({ nodes }) => nodes.length > 1 && nodes.every(isPeople))?.says ?? '',
  };
}
