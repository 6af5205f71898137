/** Turns traced messages into arrows. Coordinates are px from the left end of the lifelines and the top. */
import type { MessageDisplay, ViewModel } from '../../../../engine/view-model.ts';
import { messageInWords } from '../../../shared/labels/spoken.ts';
import type { NodeId, World } from '../../../../engine/world.ts';
import { hueOfTone } from '../../../shared/drawing/epoch.ts';
import type { Point } from '../../../shared/drawing/geometry.ts';
import type { MomentSpan } from '../../../shared/subject/marks.ts';
import type { MessageEnd } from '../../../../simulator/timeline/messages.ts';
import { isRoutine } from './grid.ts';
import type { SequenceScale } from './scale.ts';
import type { Trace, TracedMessage } from './trace.ts';

export type ArrowNote = 'forged' | 'delayed' | 'duplicate';

/** An arrow does not tell what a liar should have said. */
const asReceived = ({ original: _, ...display }: MessageDisplay): MessageDisplay => display;

export interface SequenceArrow {
  readonly id: number;
  readonly state: MessageEnd | 'in flight';
  readonly start: Point;
  /** Where it arrived or was lost. In flight, where it would arrive now. */
  readonly end: Point;
  /** The rows of its sender and receiver, and the column in which it was sent. */
  readonly fromRow: number;
  readonly toRow: number;
  readonly column: number;
  /** A CSS color. */
  readonly ink: string;
  /** `stop`: the stop sent, changed or ended it. `earlier`: it ended before, or was left behind. */
  readonly emphasis: 'stop' | 'plain' | 'earlier';
  readonly isRoutine: boolean;
  readonly notes: readonly ArrowNote[];
  readonly label: string;
  readonly display: MessageDisplay;
  /** Its label is a value, such as an order, which matters even where all messages agree. */
  readonly isValue: boolean;
  /** Its label says no more than the title of its column. */
  readonly isTitled: boolean;
  readonly says: string;
  /** The index of the latest moment that concerned it. */
  readonly touched: number;
  /** Virtual ms. */
  readonly sentAt: number;
  readonly endsAt: number;
  /** The fractions of its way that it covers in flight, at those two times. */
  readonly reach: readonly [number, number];
}

export interface ArrowOptions {
  readonly viewModel: ViewModel;
  readonly scale: SequenceScale;
  /** The row and the y of each node, by its index in the cluster. */
  readonly rowOf: readonly number[];
  readonly yOf: readonly number[];
  readonly cuts: World['cuts'];
  readonly stop: MomentSpan | undefined;
  /** The ids of the messages that the author names. The others recede, or in a diagram of timers are left out. */
  readonly named?: ReadonlySet<number> | undefined;
  /** The ids of the messages that a diagram of timers draws in any case. */
  readonly kept?: ReadonlySet<number> | undefined;
  readonly isTimed?: boolean;
  /** The words that replace a message's own label. */
  readonly relabel?: (traced: TracedMessage) => string | undefined;
  readonly hidesHints: boolean;
  readonly viewpoint: NodeId | undefined;
}

/** A message just sent is already clear of its sender, and one that is due has visibly not arrived. */
const REACH = [0.44, 0.82] as const;
/** Without a stop, messages fade once this many bands have begun after theirs. */
const RECENT_BANDS = 2;
/** How far after the start of a partition its earliest cross stands, in px. */
const INSIDE_CUT = 10;
const ENDINGS = {
  delivered: '',
  lost: ' Lost.',
  undeliverable: ' Its receiver was down.',
  'in flight': ' In flight.',
};
const NOTES = { forged: ' Forged.', delayed: ' Delayed.', duplicate: ' A duplicate.' };

/**
 * The fraction of its way at which a message is lost: before the first row that its sender cannot reach, or else
 * halfway. It is always between two rows, because a cross on a row is a crash.
 */
function lossAt(fromRow: number, toRow: number, cuts: number, rowOf: readonly number[]): number {
  const rows = Math.abs(toRow - fromRow);
  if (rows < 2) return 0.5;
  const away = rowOf.map((row, node) =>
    row >= 0 && cuts & (1 << node) ? (row - fromRow) * Math.sign(toRow - fromRow) : 0,
  );
  const barrier = Math.min(...away.filter((distance) => distance > 0));
  return ((barrier <= rows ? barrier : Math.floor(rows / 2) + 1) - 0.5) / rows;
}

function notesOf({ message, isDelayed, isCopy, isForged }: TracedMessage): readonly ArrowNote[] {
  const notes: ArrowNote[] = [];
  if (isForged || message.meant) notes.push('forged');
  if (isDelayed) notes.push('delayed');
  if (isCopy) notes.push('duplicate');
  return notes;
}

export function arrowsOf(trace: Trace, options: ArrowOptions): readonly SequenceArrow[] {
  const { viewModel, scale, rowOf, yOf, cuts, stop, named, isTimed, relabel, hidesHints, viewpoint } =
    options;
  const recent = scale.bands.at(-RECENT_BANDS)?.band.first ?? 0;
  const arrows: SequenceArrow[] = [];
  for (const traced of trace.messages) {
    const { message, display, from, to, start, end, touched } = traced;
    const isKept = options.kept?.has(message.id) === true;
    const routine = isRoutine(traced.column) && !isKept;
    if (
      yOf[from] === undefined ||
      yOf[to] === undefined ||
      (isTimed && (named ? !named.has(message.id) : routine))
    )
      continue;
    const due = end?.place ?? trace.grid.arrival(to, start.boundary, traced.isDelayed);
    // A message that the run has left behind waits in its own column, instead of crossing all later ones.
    const isOvertaken = !end && !traced.isDelayed && due.boundary > start.boundary + 2;
    const isLeftBehind = isOvertaken && !named?.has(message.id);
    const place = isLeftBehind
      ? { boundary: start.boundary + 1, slot: -1 }
      : isOvertaken
        ? { boundary: due.boundary + 1, slot: 0 }
        : due;
    if (end && (place.boundary <= scale.first || (routine && scale.isFolded(start.boundary)))) continue;
    if (end?.how === 'lost' && start.boundary < scale.first) continue;
    // A node knows of a message to it only once it arrives, and never learns that its own was lost.
    if (viewpoint !== undefined && message.from !== viewpoint && end?.how !== 'delivered') continue;
    const state = end ? (viewpoint === undefined ? end.how : 'delivered') : 'in flight';
    const [fromRow, toRow] = [rowOf[from]!, rowOf[to]!];
    const isDoomed = message.lost !== '' && !hidesHints && viewpoint === undefined;
    const loss =
      state === 'lost' || isDoomed
        ? lossAt(fromRow, toRow, message.lost === 'cut' ? (end?.cuts ?? cuts[from]!) : 0, rowOf)
        : 1;
    const origin = { x: scale.xOf(start, message.sentAt), y: yOf[from] };
    if (isTimed && origin.x < 0) continue;
    // A message that is still on its way from before the window points at its first band.
    const x = scale.xOf(
      place.boundary > scale.first ? place : { boundary: scale.first + 1, slot: 0 },
      end?.time ?? message.endsAt,
    );
    const part = state === 'lost' ? loss : 1;
    const goal = Math.max(x, origin.x + scale.unit / 8);
    const reached = origin.x + (goal - origin.x) * part;
    const cut = state === 'lost' && traced.severed && scale.xOf(traced.severed.place, traced.severed.time);
    // A message that a partition catches on its way is lost inside that partition, however early it was sent.
    const endX = cut ? Math.max(reached, Math.min(goal, cut + INSIDE_CUT)) : reached;
    const isOwn = isKept || (named ? named.has(message.id) : stop !== undefined && touched > stop.from);
    const label = relabel?.(traced);
    const isEarlier = stop ? stop.to > stop.from : place.boundary <= recent;
    const notes = viewpoint === undefined ? notesOf(traced) : [];
    arrows.push({
      id: message.id,
      state,
      start: origin,
      end: { x: endX, y: origin.y + (yOf[to] - origin.y) * part },
      fromRow,
      toRow,
      column: start.boundary,
      ink: hueOfTone(display.tone, display.epoch, viewModel.firstEpoch).ink,
      emphasis: isOwn ? 'stop' : named || isLeftBehind || (end && isEarlier) ? 'earlier' : 'plain',
      isRoutine: routine && !named?.has(message.id),
      notes,
      display: asReceived(display),
      label: label ?? display.label,
      isValue: !named && display.value !== undefined,
      isTitled:
        label === undefined &&
        !isTimed &&
        ((display.shape === 'heartbeat' && display.label === display.glyph) ||
          display.label.toLowerCase() === traced.column.title.toLowerCase()),
      says: `${messageInWords(display)}${notes.map((note) => NOTES[note]).join('')}${ENDINGS[state]}`,
      touched,
      sentAt: message.sentAt,
      endsAt: message.endsAt,
      reach: isDoomed && !end ? [REACH[0] * loss, loss] : REACH,
    });
  }
  return arrows;
}
