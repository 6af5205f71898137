/** Lets moving tokens pass each other on a link. Lengths are in px. */
import { clamp } from '../../ui/clamp.ts';
import { direction, type Point } from '../drawing/geometry.ts';
import { halfAcross, type TokenFace } from './token-face.ts';
import { LANE, type TokenShape } from './token-shape.ts';

/** The most values that travel abreast. */
const ABREAST = 3;

/**
 * The shift that takes a token's whole face to the right of oncoming traffic, and a value beside those that left with it.
 * It stays within the figure's `width`.
 */
export function passingShift(
  token: TokenShape,
  face: TokenFace,
  tokens: readonly TokenShape[],
  width: number,
): Point | undefined {
  const isOpposed = tokens.some(({ from, to }) => from === token.to && to === token.from);
  const isBeside = ({ id, from, to, sentAt, wording }: TokenShape): boolean =>
    wording.cells !== undefined &&
    id < token.id &&
    from === token.from &&
    to === token.to &&
    token.sentAt - sentAt < (token.endsAt - token.sentAt) / 4;
  const rank = face.cells ? tokens.filter(isBeside).length % ABREAST : 0;
  if (!isOpposed && rank === 0) return undefined;
  const heading = direction(token.path[0]!, token.aim);
  const aside = halfAcross(face, heading) * (2 * rank + Number(isOpposed)) + (isOpposed ? 1 - LANE : 0);
  const xs = token.path.map(({ x }) => x);
  return {
    x: clamp(-heading.y * aside, face.width / 2 - Math.min(...xs), width - face.width / 2 - Math.max(...xs)),
    y: heading.x * aside,
  };
}
