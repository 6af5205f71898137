/** What each node holds, for the right edge of the diagram. */

import type { Protocol } from '../../../../engine/protocol.ts';
import type { NodeDisplay, ValueDisplay } from '../../../../engine/view-model.ts';
import type { NodeId, World } from '../../../../engine/world.ts';
import { latestVotes } from '../../../shared/subject/latest-votes.ts';
import { type Hue, hueOfTone } from '../../../shared/drawing/epoch.ts';
import { clockInWords } from '../../../shared/labels/status-line.ts';
import type { SequenceFrame } from './frame.ts';
import { abbreviated, clipped, labelWidth, twoLines } from './fit-text.ts';
import { type CellShape, cellShapeOf } from '../../../shared/value/cell-shape.ts';
import type { MarkedEntry, LogReading } from '../../../shared/value/entries.ts';

/** A small box. Without a hue it is only text, and without text an empty slot. */
export interface HeldChip {
  readonly text: string;
  readonly hue: Hue | undefined;
  readonly isSolid: boolean;
}

export interface Holding {
  readonly chips: readonly HeldChip[];
  /** The end of its log. */
  readonly cells?: readonly CellShape[];
  readonly lines: readonly { readonly text: string; readonly isStrong: boolean }[];
  /** What the node's own label leaves out, in words. */
  readonly says?: string;
}

export interface HoldingOptions {
  readonly frame: SequenceFrame;
  readonly hidesHints: boolean;
  readonly viewpoint: NodeId | undefined;
}

export const NOTHING_HELD: Holding = { chips: [], lines: [] };
const THEREFORE: HeldChip = { text: '→', hue: undefined, isSolid: false };
/** The distance from the lifelines, and a chip's padding and margin together, in px. */
export const INDENT = 8;
const CHIP = 8;
/** The room for green on either side of an entry, in px. */
const GROUND = 2;

const roomIn = ({ width, right }: SequenceFrame): number => width - right - INDENT;

export const hasRoomForHoldings = (frame: SequenceFrame): boolean => roomIn(frame) > 0;

const fit = (chips: readonly HeldChip[], frame: SequenceFrame): boolean =>
  chips.reduce((sum, { text }) => sum + labelWidth(text || 'S4', frame.fontSize) + CHIP, 0) <= roomIn(frame);

/** The signed votes of the latest phase that has been heard, for protocols that collect certificates. */
export function votesHeld(
  protocol: Protocol,
  world: World,
  { frame, hidesHints, viewpoint }: HoldingOptions,
): { readonly title: string; readonly byNode: ReadonlyMap<NodeId, Holding> } | undefined {
  const latest = latestVotes(protocol, world, viewpoint);
  if (!latest) return undefined;
  const { name } = latest;
  const byNode = new Map<NodeId, Holding>();
  for (const row of latest.rows) {
    const { node, signatures } = row;
    const missing = hidesHints ? 0 : row.missing;
    const chips = signatures.flatMap(({ by, hue, isCertificate }) => {
      const isSolid = isCertificate && !hidesHints;
      return by.map(({ id }): HeldChip => ({ text: id, hue: isSolid ? hueOfTone('ok') : hue, isSolid }));
    });
    const slots = Array.from({ length: missing }, (): HeldChip => ({
      text: '',
      hue: undefined,
      isSolid: false,
    }));
    const count = signatures[0]?.by.length ?? 0;
    const all = [...chips, ...slots];
    const total = { hue: signatures[0]?.hue ?? hueOfTone('plain'), isSolid: false, ...chips[0] };
    const votes = signatures
      .map(({ by, text }) => `${by.map(({ id }) => id).join(', ')} for ${text}`)
      .join('; ');
    byNode.set(node, {
      chips: fit(all, frame)
        ? all
        : [{ ...total, text: missing > 0 ? `${count} of ${count + missing}` : `${count}` }],
      lines: [],
      says: `${name}s held: ${votes || 'none'}${missing > 0 ? `, ${missing} missing` : ''}`,
    });
  }
  const title = `${name}s held`;
  const isShort = labelWidth(title, frame.fontSize) > roomIn(frame);
  return { title: isShort ? clipped(`${name}s`, roomIn(frame), frame.fontSize) : title, byNode };
}

/** The last entries of a log that fit. */
export function entriesHeld(
  { logs, entriesAt }: LogReading,
  id: NodeId,
  firstEpoch: number | undefined,
  frame: SequenceFrame,
): Holding | undefined {
  const shown: (readonly [MarkedEntry, CellShape])[] = [];
  let room = roomIn(frame);
  for (let index = logs.get(id)?.last ?? 0; index > 0; index--) {
    const [entry] = entriesAt(id, index);
    if (!entry) break;
    const cell = cellShapeOf(entry, { fontSize: frame.fontSize, room: Infinity, firstEpoch });
    room -= cell.width + 2 * GROUND;
    if (room < 0) break;
    const height = Math.min(cell.height, frame.gap - 2 * GROUND - 2);
    shown.unshift([entry, { ...cell, height, marks: entry.marks }]);
  }
  if (shown.length === 0) return undefined;
  const says = `log ends with ${shown.map(([entry]) => entry.says).join('; ')}`;
  return { chips: [], cells: shown.map(([, cell]) => cell), lines: [], says };
}

function wordsHeld(
  received: readonly ValueDisplay[],
  decision: ValueDisplay | undefined,
  frame: SequenceFrame,
): Holding {
  const chipOf = ({ text, tone }: ValueDisplay, isShort: boolean, isSolid = false): HeldChip => ({
    text: isShort ? text.charAt(0) : text,
    hue: hueOfTone(tone),
    isSolid,
  });
  const result = decision ? [...(received.length > 0 ? [THEREFORE] : []), chipOf(decision, false, true)] : [];
  const initials = received.map((word) => chipOf(word, true));
  const count = { text: `${received.length} values`, hue: hueOfTone('plain'), isSolid: false };
  const choices = [
    [...received.map((word) => chipOf(word, false)), ...result],
    [...initials, ...result],
  ];
  return {
    chips: choices.find((chips) => fit(chips, frame)) ?? (decision ? result.slice(-1) : [count]),
    lines: [],
  };
}

/** A summary of what the network figure shows of a node. */
export function stateHeld(display: NodeDisplay, kind: string, frame: SequenceFrame): Holding {
  const { role, card, epoch, badge, result, received, decision } = display;
  if (received || decision) return wordsHeld(received ?? [], decision, frame);
  const fits = (text: string): boolean => labelWidth(text, frame.fontSize) <= roomIn(frame);
  // The columns already show the rounds.
  const isInRounds = epoch?.isRound === true;
  const clock = isInRounds ? '' : clockInWords(epoch);
  const status = [role === kind ? '' : role, clock].filter(Boolean);
  // Each line has wordings from the fullest to the shortest.
  const wordings = (
    card?.map(({ text, short, strong }) => ({ texts: [text, short], isStrong: strong === true })) ?? [
      { texts: [status.join(', '), clock], isStrong: false },
      { texts: [isInRounds ? undefined : badge, result], isStrong: false },
    ]
  )
    .map(({ texts, isStrong }) => ({
      texts: texts.filter((text): text is string => Boolean(text)),
      isStrong,
    }))
    .filter(({ texts }) => texts.length > 0);
  const lines = wordings.map(({ texts, isStrong }) => ({
    text: texts.find(fits) ?? abbreviated(texts.at(-1)!, roomIn(frame), frame.fontSize),
    isStrong,
  }));
  const hasTwoLines = frame.gap >= 2 * frame.lineHeight + 2;
  const [only] = wordings;
  if (only && wordings.length === 1 && hasTwoLines && !only.texts.some(fits)) {
    const wrapped = twoLines(only.texts[0]!, roomIn(frame), frame.fontSize);
    return { chips: [], lines: wrapped.map((text) => ({ text, isStrong: only.isStrong })) };
  }
  if (lines.length < 2 || hasTwoLines) return { chips: [], lines };
  const joined = [0, -1].map((at) => wordings.map(({ texts }) => texts.at(at)).join(', ')).find(fits);
  const main = lines.find(({ isStrong }) => isStrong) ?? lines[0]!;
  return { chips: [], lines: [joined === undefined ? main : { ...main, text: joined }] };
}
