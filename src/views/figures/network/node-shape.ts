/** A node as shapes: its body, marks, ring and caption. */
import { isPaused, timerTime } from '../../../engine/node-faults.ts';
import type { ViewModel, Quorum } from '../../../engine/view-model.ts';
import { plural } from '../../../engine/words.ts';
import type { NodeId, World } from '../../../engine/world.ts';
import { shortFaultLabel } from '../../narration/action.ts';
import { appearanceOf, type NodeAppearance } from '../../shared/node/appearance.ts';
import type { Point } from '../../shared/drawing/geometry.ts';
import { nodeInWords } from '../../shared/labels/spoken.ts';
import { clockInWords } from '../../shared/labels/status-line.ts';
import { textWidth } from '../../shared/drawing/text-width.ts';
import { fittedLines, type SizedLine, sizedLines } from './card-lines.ts';
import type { CaptionSide, NetworkLayout, NodePlace } from './layout.ts';

/** The view model of a node. */
export interface NodeShape extends NodeAppearance {
  readonly id: NodeId;
  readonly at: Point;
  readonly radius: number;
  readonly caption: CaptionSide;
  /** Its size and lines if it is a card. */
  readonly card: (NonNullable<NodePlace['card']> & { readonly lines: readonly SizedLine[] }) | undefined;
  /** Overrides the caption width, in px. */
  readonly room: number | undefined;
  /** The thought bubble's text; empty if there is none or no room. */
  readonly thought: string;
  readonly aside: boolean;
  readonly role: string;
  readonly clock: string;
  readonly badge: string;
  readonly isRoutine: boolean | undefined;
  readonly reads: string | undefined;
  /** The badge, if the node has no caption but is large enough to hold it. */
  readonly innerBadge: string;
  readonly tag: string | undefined;
  /** What is wrong with it, short of a crash. It takes the place of the tag. */
  readonly fault: string | undefined;
  readonly tally: { readonly had: number; readonly needed: number } | undefined;
  /** The ring's timer, virtual ms; undefined when none runs. */
  readonly timer: { readonly startedAt: number; readonly dueAt: number } | undefined;
  /** When timers were frozen, in virtual ms. The ring shows that time. */
  readonly heldSince: number | undefined;
  /** The node's row has no room above it, so its mark stands beside it. */
  readonly isLow?: boolean;
  /** Member of a quorum that decides: a card then has a strong outline. */
  readonly decided: boolean;
  /** The accessible description. */
  readonly says: string;
}

/** Line heights, in px. */
const THOUGHT_LINE = 19;
const ROLE_LINE = 18;

/** The least radius that holds a short word for the epoch, in px. */
export const WORDED_RADIUS = 27;

/** The least radius that holds the word “down” below a name, in px. */
const DOWN_RADIUS = 24;

/** The most characters that fit on the smallest node. */
const SHORT_OUTCOME = 5;

/** Whether a thought fits beside a node, clear of its message paths. */
function fitsBeside(thought: string, { at, room, radius, caption }: NodePlace): boolean {
  if (room === undefined || room < 120 || caption === 'none' || caption === 'below') return false;
  const height = Math.ceil(textWidth(thought, 'serif', 15) / room) * THOUGHT_LINE + ROLE_LINE;
  return height <= 2 * Math.min(radius + 14, at.y - 2);
}

/** The shape of a node at its place. */
export function nodeShapeOf(
  world: World,
  viewModel: ViewModel,
  id: NodeId,
  place: NodePlace,
  layout: NetworkLayout,
  quorums: readonly Quorum[],
): NodeShape | undefined {
  const node = world.nodes[world.setup.cluster.index.get(id) ?? -1];
  if (!node) return undefined;
  const display = viewModel.nodeDisplay(node, world);
  const log = viewModel.log(node);
  // A small node has room for the first letter only.
  const word =
    place.radius < (place.holdings && (display.epoch?.word.length ?? 0) < 5 ? WORDED_RADIUS : 31)
      ? (display.epoch?.word[0] ?? '')
      : `${display.epoch?.word} `;
  // Where there is room for very little, the number alone.
  const isBrief =
    layout.rows &&
    (place.radius < 31 || textWidth(`${word}${display.epoch?.number}`, 'sans', 12) > 2 * place.radius - 8);
  const isLabeled =
    layout.rows ?? (layout.ring.includes(id) && (!layout.small || place.radius >= DOWN_RADIUS));
  const hasCaption = place.holdings ? !layout.tight : place.caption !== 'none';
  // A crashed node without a caption says so itself.
  const still = isLabeled && !node.up && !hasCaption && !place.card;
  const clock = still
    ? 'down'
    : display.epoch && clockInWords(display.epoch) !== ''
      ? `${isBrief ? '' : word}${display.epoch.shown ?? display.epoch.number}`
      : '';
  const timer = node.up && display.timer !== undefined ? node.timers[display.timer] : undefined;
  const appearance = appearanceOf(node, display, world, viewModel);
  const isLiar = world.byzantine[id] !== undefined;
  const role = !node.up ? 'crashed' : isLiar ? `faulty ${display.role}` : display.role;
  const badge = node.up ? (display.badge ?? '') : '';
  const lines = display.card ?? [];
  const thought = node.up && display.thought && fitsBeside(display.thought, place) ? display.thought : '';
  // Without a badge, the outcome matters more than the epoch.
  const hasBadge = !layout.tight && hasCaption;
  const outcome =
    hasBadge || !node.up ? undefined : display.decision ? `✓ ${display.decision.text}` : display.result;
  const ofQuorums = quorums.filter((quorum) => quorum.members.includes(id));
  return {
    id,
    at: place.at,
    radius: place.radius,
    caption: place.caption,
    card: place.card && {
      ...place.card,
      lines: sizedLines(
        place.card.isBrief ? fittedLines(lines, place.card.width) : lines,
        place.card,
        display.tally !== undefined,
      ),
    },
    room: place.room,
    thought,
    ...appearance,
    aside: layout.aside.includes(id),
    // What every node is tells none of them apart.
    role: place.card && world.nodes.every(({ kind }) => kind === role) ? '' : role,
    innerBadge:
      layout.small &&
      !place.holdings &&
      !place.card &&
      !display.tally &&
      outcome === undefined &&
      place.radius >= 38 &&
      textWidth(badge, 'serif', 12) < 1.2 * place.radius
        ? badge
        : '',
    tag: display.tag,
    fault: node.up ? shortFaultLabel(node) : undefined,
    clock:
      outcome !== undefined && outcome.length <= Math.max(SHORT_OUTCOME, place.radius / 5.5)
        ? outcome
        : clock,
    isRoutine: display.isRoutine,
    reads: display.reads,
    badge: (layout.tight && !place.holdings) || thought !== '' ? '' : badge,
    tally:
      node.up && display.tally ? { had: display.tally.had.length, needed: display.tally.needed } : undefined,
    timer: timer && { startedAt: timer.startedAt, dueAt: timer.dueAt },
    heldSince:
      timer && isPaused(node) ? timerTime(world, node, timer) : world.held ? world.heldSince : undefined,
    decided: ofQuorums.some((quorum) => quorum.decides && quorum.tone === undefined),
    says: `${id}, ${nodeInWords(node, display, world)}${log ? `, log ${plural(log.last, 'entry')}` : ''}`,
  };
}
