/** A node as the pictures with rows draw it. Lengths are in px. */
import type { ViewModel } from '../../../engine/view-model.ts';
import { type NodeId, nodeOf, type World } from '../../../engine/world.ts';
import { hueOfTone } from '../drawing/epoch.ts';
import { textWidth } from '../drawing/text-width.ts';
import { nodeInWords } from '../labels/spoken.ts';
import { clockInWords } from '../labels/status-line.ts';
import { appearanceOf, type NodeAppearance } from './appearance.ts';

export interface TokenLook extends NodeAppearance {
  readonly id: NodeId;
  /** Its epoch in ever fewer letters: `term 4`, `t4` and `4`. */
  readonly epochs: readonly string[];
  /** The accessible name. */
  readonly says: string;
}

/** A node of which only the name is known. */
export const blankToken = (id: NodeId): TokenLook => ({
  ...{ id, says: id, epochs: [], hue: hueOfTone('plain'), mark: 'none' },
  ...{ up: true, isPlain: true, isPaused: false, isClient: false, isFaultyLeader: false },
});

/** A viewpoint knows only its own state. */
export function tokenOf(id: NodeId, world: World, viewModel: ViewModel, viewpoint = id): TokenLook {
  if (viewpoint !== id || !world.setup.cluster.index.has(id)) return blankToken(id);
  const node = nodeOf(world, id);
  const display = viewModel.nodeDisplay(node, world);
  const appearance = appearanceOf(node, display, world, viewModel);
  const { epoch } = display;
  const words = clockInWords(epoch);
  const number = String(epoch?.shown ?? epoch?.number);
  return {
    ...appearance,
    id,
    epochs: epoch && words !== '' ? [words, epoch.word.charAt(0) + number, number] : [],
    says: `${id}, ${nodeInWords(node, display, world)}`,
  };
}

/** The room for a mark above a token, and beside it. */
const [MARK_ABOVE, MARK_BESIDE] = [18, 14];
/** Rather than shrink below this, a token puts its mark beside it. */
const MEDIUM = 36;
const NARROWEST = 26;

export interface TokenBox {
  readonly width: number;
  readonly height: number;
  readonly fontSize: number;
  /** The room on its left that its mark needs; 0 if the mark is above it. */
  readonly indent: number;
}

/** The size of a token in a row of this height. A long name or a low row makes it wider than it is high. */
export function tokenBox(id: NodeId, rowHeight: number, largest = 44): TokenBox {
  const isHigh = rowHeight >= MEDIUM + MARK_ABOVE;
  const height = Math.floor(
    Math.min(largest, isHigh ? rowHeight - MARK_ABOVE : Math.min(MEDIUM, rowHeight - 1)),
  );
  const fontSize = Math.max(13, Math.round(6 + height / 5));
  const name = Math.ceil(textWidth(id, 'sans-measured', fontSize)) + 8;
  return { width: Math.max(height, NARROWEST, name), height, fontSize, indent: isHigh ? 0 : MARK_BESIDE };
}
