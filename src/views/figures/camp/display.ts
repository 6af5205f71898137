/** Computes the camp's shapes from a state, view model, layout and viewpoint. */
import type { FaultBound, ViewModel, Quorum } from '../../../engine/view-model.ts';
import type { NodeId, World } from '../../../engine/world.ts';
import type { TokenShape } from '../../shared/arrows/token-shape.ts';
import { cutBetween, groupsOfRing } from '../../shared/partition/cuts.ts';
import { type MessengerShape, messengersOf } from './messenger-shape.ts';
import { generalOf, type GeneralShape } from './general-shape.ts';
import type { CampLayout } from './layout.ts';
import type { Road } from './road.ts';

/** A road, and the directions in which it is cut. */
export interface RoadShape extends Road {
  readonly cut: ReturnType<typeof cutBetween>;
}

/** The round timer's label and times, in virtual ms. */
export interface ClockShape {
  readonly says: string;
  readonly startedAt: number | undefined;
  readonly dueAt: number | undefined;
  /** When timers were frozen, if they are. */
  readonly heldSince: number | undefined;
}

/** Everything in the camp. */
export interface CampDisplay {
  readonly generals: readonly GeneralShape[];
  readonly flights: readonly MessengerShape[];
  readonly tokens: readonly TokenShape[];
  /** The number of messengers that are not drawn. */
  readonly more: number;
  readonly roads: readonly RoadShape[];
  readonly clock: ClockShape | undefined;
  readonly bound: FaultBound | undefined;
}

/** Hides which other nodes are traitors or have crashed. */
function asKnownTo(world: World, viewpoint: NodeId): World {
  const own = world.byzantine[viewpoint];
  return {
    ...world,
    byzantine: own === undefined ? {} : { [viewpoint]: own },
    nodes: world.nodes.map((node) => (node.up || node.id === viewpoint ? node : { ...node, up: true })),
  };
}

/** The round clock that most generals show. Those who have finished show none. */
function clockOf(world: World, viewModel: ViewModel, viewpoint: NodeId | undefined): ClockShape | undefined {
  const faces = world.nodes.flatMap((node) => {
    if (viewpoint !== undefined && node.id !== viewpoint) return [];
    const display = viewModel.nodeDisplay(node, world);
    const timer = display.timer === undefined ? undefined : node.timers[display.timer];
    return node.up && display.badge ? [{ badge: display.badge, timer }] : [];
  });
  const most = faces
    .map(({ badge }) => ({ badge, votes: faces.filter((face) => face.badge === badge).length }))
    .reduce<{ badge: string; votes: number } | undefined>(
      (best, one) => (best && best.votes >= one.votes ? best : one),
      undefined,
    );
  if (!most) return undefined;
  const timer = faces.find((face) => face.badge === most.badge && face.timer)?.timer;
  return {
    says: most.badge,
    startedAt: timer?.startedAt,
    dueAt: timer?.dueAt,
    heldSince: world.held ? world.heldSince : undefined,
  };
}

/** The camp at a moment. `viewpoint`: nothing is drawn that this general does not know. */
export function campDisplay(
  world: World,
  viewModel: ViewModel,
  layout: CampLayout,
  quorums: readonly Quorum[],
  viewpoint?: NodeId,
  selected?: number,
  history?: unknown,
  level?: MessengerShape['level'] | 'token',
  followed?: NodeId,
): CampDisplay {
  const known = viewpoint === undefined ? world : asKnownTo(world, viewpoint);
  const bound = viewModel.faultBound?.(world, history);
  // No general can tell who is faulty.
  const faulty = (viewpoint === undefined && viewModel.faulty?.(world, history)) || [];
  // The partition line between two groups stands for all the roads across it.
  const groups = viewpoint === undefined ? groupsOfRing(world, world.setup.cluster.ids) : [];
  const isAcross = ({ from, to }: Road): boolean =>
    groups.some((group) => group.includes(from) !== group.includes(to));
  return {
    generals: layout.plots.flatMap((plot) => {
      const isSeen = viewpoint === undefined || plot.id === viewpoint;
      const general = generalOf(
        known,
        viewModel,
        plot,
        layout.detail,
        viewpoint === undefined ? quorums : [],
        isSeen,
        faulty.includes(plot.id),
      );
      return general ? [general] : [];
    }),
    ...messengersOf(known, viewModel, layout, viewpoint, selected, level, followed),
    roads: layout.roads
      .filter((road) => !isAcross(road))
      .map((road) => ({
        ...road,
        cut: viewpoint === undefined ? cutBetween(world, road.from, road.to) : 'none',
      })),
    clock: clockOf(known, viewModel, viewpoint),
    bound: viewpoint === undefined ? bound : undefined,
  };
}
