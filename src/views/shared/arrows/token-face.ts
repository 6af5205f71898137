/** What is written on a message's token, and the room that it takes with its arrowhead. Lengths are in px. */
import type { NodeId } from '../../../engine/world.ts';
import { clamp } from '../../ui/clamp.ts';
import { direction, moved, type Point } from '../drawing/geometry.ts';
import type { Size } from '../drawing/size.ts';
import { textWidth } from '../drawing/text-width.ts';
import { type Footprint, nearestFree, type Room } from './placement.ts';
import type { TokenShape } from './token-shape.ts';
import { widthOfCells } from '../value/cell-shape.ts';
import { TITLE_LINE, titleWidth } from './waves.ts';
import type { Wording } from './wording.ts';

export interface TokenFace extends Size {
  readonly lines: readonly string[];
  /** They follow the lines. */
  readonly cells?: Wording['cells'];
  /** A name above it, which is no part of its size. */
  readonly title?: { readonly text: string; readonly width: number } | undefined;
  /** Its arrowhead has no stem, which saves room. */
  readonly isTight?: boolean;
  readonly isSeal?: boolean;
  /** A last line that names the sender or the receiver, where the token's place does not. */
  readonly address?: string | undefined;
}

/** A place for a token. Its box includes the arrowhead. */
export interface TokenPlace extends Footprint {
  readonly face: TokenFace;
  /** The center of its face. */
  readonly at: Point;
  readonly heading: Point;
}

export interface PlacedToken extends TokenPlace {
  /** The messages that it stands for. */
  readonly crowd: readonly TokenShape[];
  /** The token stands in a queue, and not on its link. */
  readonly isWaiting?: boolean;
}

/** How far the arrowhead stands out from the face. Without a stem it would look like the tail of a speech bubble. */
export const HEAD = 12;
/** Around a token, which keeps it apart from the next. */
const MARGIN = 1;
/** The side of a token without text. */
const BLANK = 8;
/** What a seal's diameter adds to the size of its text. */
const SEAL_RIM = 10;

export function faceOf(
  lines: readonly string[],
  em: number,
  address?: string,
  cells?: Wording['cells'],
): TokenFace {
  const all = (address ? [...lines, address] : lines).filter(Boolean);
  if (cells) {
    const words = all.length > 0 ? faceOf(lines, em, address) : { width: 0, height: 0 };
    const height = Math.max(words.height, cells[0]!.height);
    return { lines, address, cells, height, width: words.width + widthOfCells(cells) };
  }
  if (all.join('') === '') return { lines, width: BLANK, height: BLANK };
  const isSmall = all.join('').length < 3;
  const height = Math.ceil(all.length * 1.1 * em) + (isSmall ? 2 : 6);
  const text = Math.max(...all.map((line) => textWidth(line, 'sans-measured', em)));
  return { lines, address, height, width: Math.ceil(Math.max(em + 4, text + (isSmall ? 5 : 11))) };
}

/** `text` with a dagger if the message is forged, and a cross if it is a refusal. */
export const marked = ({ isForged, shape }: TokenShape, text: string): string =>
  `${isForged ? '† ' : ''}${shape === 'refusal' && !text.includes('✕') ? '✕ ' : ''}${text}`.trim();

/** The face of a token on its link, whether it moves or rests. */
export const faceOnLink = (token: TokenShape, em: number): TokenFace => ({
  ...faceOf([marked(token, token.wording.text)], em, undefined, token.wording.cells),
  ...(token.wording.isSeal && { isSeal: true, width: em + SEAL_RIM, height: em + SEAL_RIM }),
  ...(token.title && { title: { text: token.title, width: titleWidth(token.title, em) } }),
});

/** Breaks a text at its dot, or else at the space that is nearest to its middle. */
export function inTwoLines(text: string): readonly string[] {
  if (text.includes(' · ')) return text.split(' · ');
  const [at] = [...text.matchAll(/ /g)]
    .map(({ index }) => index)
    .sort((a, b) => Math.abs(2 * a - text.length) - Math.abs(2 * b - text.length));
  return at ? [text.slice(0, at), text.slice(at + 1)] : [text];
}

/** The distance from the center of a box to `beyond` its edge, in a direction. */
export const toEdge = ({ width, height }: Size, { x, y }: Point, beyond = 0): number =>
  Math.min((width / 2 + beyond) / Math.abs(x), (height / 2 + beyond) / Math.abs(y));

/** How far a face reaches to either side of a line through its center. */
export const halfAcross = ({ width, height }: Size, { x, y }: Point): number =>
  (Math.abs(y) * width + Math.abs(x) * height) / 2;

/** The tip of the arrowhead. */
export const tipOf = (face: TokenFace, at: Point, heading: Point): Point =>
  moved(at, heading, face.isTight ? toEdge(face, heading) + HEAD / 2 : toEdge(face, heading, HEAD));

/** The directions of a token's arrowheads, by receiver. A stack that stands for a broadcast has several. */
export const headingsOf = (
  crowd: readonly TokenShape[],
  at: Point | undefined,
  heading: Point,
): ReadonlyMap<NodeId, Point> =>
  new Map(crowd.map(({ to, aim }) => [to, at && to !== crowd[0]!.to ? direction(at, aim) : heading]));

/** The token as near to `wanted` as the frame allows. */
export function tokenAt(face: TokenFace, wanted: Point, heading: Point, frame: Size): TokenPlace {
  const above = face.title ? TITLE_LINE : 0;
  const [across, down] = [
    Math.max(face.width, face.title?.width ?? 0) / 2 + MARGIN,
    face.height / 2 + MARGIN,
  ];
  const at = {
    x: Math.round(clamp(wanted.x, across, frame.width - across)),
    y: Math.round(clamp(wanted.y, down + above, frame.height - down)),
  };
  const tip = tipOf(face, at, heading);
  const dx = tip.x - clamp(tip.x, at.x - across, at.x + across);
  const dy = tip.y - clamp(tip.y, at.y - down, at.y + down);
  const [width, height] = [2 * across + Math.abs(dx), 2 * down + Math.abs(dy)];
  return { face, at, heading, x: at.x + dx / 2, y: at.y + (dy - above) / 2, width, height: height + above };
}

/** The last resort: the nearest free place, however far that is. */
export function placeAnywhere({ frame, taken }: Room, face: TokenFace, at: Point, aim: Point): TokenPlace {
  // The arrowhead may come to lie on any side.
  const by = [HEAD + 2, 2].reduce<Point | undefined>(
    (free, more) =>
      free ?? nearestFree({ ...at, width: face.width + more, height: face.height + more }, taken, frame),
    undefined,
  );
  const center = by ? moved(at, by, 1) : at;
  const found = tokenAt({ ...face, isTight: true, title: undefined }, center, direction(center, aim), frame);
  taken.push(found);
  return found;
}
