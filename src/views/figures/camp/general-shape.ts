/** Computes what is drawn for a general. */
import type { ViewModel, Quorum, ValueDisplay } from '../../../engine/view-model.ts';
import { nodeInWords } from '../../shared/labels/spoken.ts';
import type { NodeId, World } from '../../../engine/world.ts';
import { type Hue, hueOfTone } from '../../shared/drawing/epoch.ts';
import { textWidth } from '../../shared/drawing/text-width.ts';
import type { Detail, GeneralPlace } from './general-place.ts';

/** A received value, with its count. */
export interface ReceivedChip {
  readonly text: string;
  readonly hue: Hue;
  readonly count: number;
}

/** The view model of a general. */
export interface GeneralShape {
  readonly id: NodeId;
  readonly plot: GeneralPlace;
  readonly up: boolean;
  readonly traitor: boolean;
  /** It is running and loyal, but counts toward the faults. */
  readonly isFaulty: boolean;
  /** The label below the name. */
  readonly role: string;
  /** The received values that fit. */
  readonly chips: readonly ReceivedChip[];
  /** The number of values that do not fit. */
  readonly more: number;
  /** The decision has taken the place of the values, which then take that of the role. */
  readonly hasTallyBelow: boolean;
  /** The thought bubble's text; empty for none. */
  readonly thought: string;
  readonly decision: ReceivedChip | undefined;
  /** Whether it belongs to a highlighted quorum. */
  readonly isHighlighted: boolean;
  /** The accessible description. */
  readonly says: string;
}

/** Chip padding and gap, in px. */
const PADDING = 12;
const BETWEEN = 3;
/** The width available for chips and thought, in px. */
const ROOM: Readonly<Record<Detail, { readonly chips: number; readonly thought: number }>> = {
  full: { chips: 166, thought: 2 * 147 },
  brief: { chips: 130, thought: 0 },
  bare: { chips: 92, thought: 0 },
  // The width of a decision, whose place the values take until there is one.
  tiny: { chips: 68, thought: 0 },
  least: { chips: 68, thought: 0 },
  initials: { chips: 44, thought: 0 },
};

const chipOf = ({ text, tone }: ValueDisplay, count = 1): ReceivedChip => ({
  text,
  hue: hueOfTone(tone),
  count,
});

const writtenOn = ({ text, count }: ReceivedChip): string => (count > 1 ? `${count}× ${text}` : text);

const abbreviated = (chip: ReceivedChip): ReceivedChip => ({ ...chip, text: [...chip.text][0] ?? '' });

/** One chip for each distinct value, the most frequent first. */
const countedChips = (words: readonly ValueDisplay[]): readonly ReceivedChip[] =>
  [...new Set(words.map(({ text }) => text))]
    .map((text) => {
      const same = words.filter((word) => word.text === text);
      return chipOf(same[0]!, same.length);
    })
    .sort((a, b) => b.count - a.count);

/** More values than this are counted. */
const MOST_LISTED = 3;

const initialsOf = (words: readonly ValueDisplay[]): readonly ReceivedChip[] =>
  (words.length > MOST_LISTED ? countedChips(words) : words.map((word) => chipOf(word))).map(abbreviated);

/** Fits values into `room` px: one chip each, else with counts, else as initials, else truncated. */
export function chipsOf(
  words: readonly ValueDisplay[],
  room: number,
): { readonly chips: readonly ReceivedChip[]; readonly more: number } {
  const widthOf = (chips: readonly ReceivedChip[]) =>
    chips.reduce(
      (sum, chip) => sum + textWidth(writtenOn(chip), 'sans-capitals', 12) + PADDING + BETWEEN,
      -BETWEEN,
    );
  const each = words.map((word) => chipOf(word));
  if (widthOf(each) <= room) return { chips: each, more: 0 };
  const counted = countedChips(words);
  if (widthOf(counted) <= room) return { chips: counted, more: 0 };
  const short = [each, counted].map((chips) => chips.map(abbreviated));
  const fitting = short.find((chips) => widthOf(chips) <= room);
  if (fitting) return { chips: fitting, more: 0 };
  let kept = counted.length;
  const rest = () => counted.slice(kept).reduce((sum, { count }) => sum + count, 0);
  while (kept > 0 && widthOf(counted.slice(0, kept)) + (rest() > 0 ? 26 : 0) > room) kept -= 1;
  return { chips: counted.slice(0, kept), more: kept === 0 ? 0 : rest() };
}

/** `isSeen`: the general's state is visible from the current viewpoint. */
export function generalOf(
  world: World,
  viewModel: ViewModel,
  plot: GeneralPlace,
  detail: Detail,
  quorums: readonly Quorum[],
  isSeen: boolean,
  countsAsFault: boolean,
): GeneralShape | undefined {
  const node = world.nodes[world.setup.cluster.index.get(plot.id) ?? -1];
  if (!node) return undefined;
  const display = viewModel.nodeDisplay(node, world);
  const { up } = node;
  const heard = up && isSeen ? (display.received ?? []) : [];
  const thought = up && isSeen && !plot.crossed ? (display.thought ?? '') : '';
  const decision = up && isSeen ? display.decision : undefined;
  const traitor = display.mark === 'mask';
  const isFaulty = countsAsFault && up && !traitor;
  // When space is short, label only faults.
  const isShort = detail !== 'full' && detail !== 'brief';
  const fault = !up ? 'crashed' : traitor ? 'traitor' : isFaulty ? 'faulty' : undefined;
  const room = ROOM[detail];
  const isTaken = decision !== undefined && detail !== 'full';
  // In the least room a few values can be read from the arrows, but a count of many cannot.
  const hasTallyBelow =
    isTaken && !fault && heard.length > (detail === 'least' ? MOST_LISTED : 0) && detail !== 'initials';
  const isInitial = detail === 'initials' || (detail === 'least' && hasTallyBelow);
  const role = fault ?? (isShort || hasTallyBelow ? '' : display.role);
  const fitted = chipsOf(heard, room.chips);
  // Two counted initials, such as 4× A and 2× R, are narrower than their estimate.
  const isTally =
    (detail === 'tiny' || detail === 'least') &&
    fitted.chips.length === 0 &&
    countedChips(heard).length === 2;
  const values = isTally ? { chips: countedChips(heard).map(abbreviated), more: 0 } : fitted;
  // Another general's viewpoint shows only who this one is.
  const { received: _, decision: __, badge: ___, ...unseen } = display;
  const words = nodeInWords(node, isSeen ? display : unseen, world);
  return {
    id: plot.id,
    plot,
    up,
    traitor: traitor && up,
    isFaulty,
    role,
    hasTallyBelow,
    ...(isTaken && !hasTallyBelow ? { chips: [], more: 0 } : values),
    thought: decision === undefined && textWidth(thought, 'serif', 13) <= room.thought ? thought : '',
    decision: decision && (isInitial ? abbreviated(chipOf(decision)) : chipOf(decision)),
    ...(detail === 'initials' && {
      chips: initialsOf(heard),
      more: 0,
    }),
    isHighlighted: quorums.some(({ members }) => members.includes(plot.id)),
    says: `${plot.id}, ${words}${isFaulty ? ', faulty' : ''}`,
  };
}
