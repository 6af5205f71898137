/** A message in flight as a token on its link. Lengths are in px. */
import type { MessageDisplay } from '../../../engine/view-model.ts';
import type { Message, NodeId, World } from '../../../engine/world.ts';
import type { Hue } from '../drawing/epoch.ts';
import { widthOf, type Wording } from './wording.ts';
import type { Point } from '../drawing/geometry.ts';
import { offsetPath, lengthOf, poseAt, subpath } from '../drawing/path.ts';

export interface TokenShape {
  readonly id: number;
  readonly from: NodeId;
  readonly to: NodeId;
  /** Empty if the message's content is hidden from the viewpoint. */
  readonly label: string;
  /** What it shows from its sender to its receiver. */
  readonly wording: Wording;
  /** The name of its kind. Empty for a routine reply. */
  readonly name: string;
  /** The name of the kind, on the one token of a broadcast that shows it. */
  readonly title?: string | undefined;
  readonly shape: MessageDisplay['shape'];
  readonly hue: Hue;
  readonly says: string;
  readonly lost: boolean;
  /** It takes longer than the network's latency. */
  readonly isDelayed: boolean;
  /** It says something other than what an honest sender would. */
  readonly isForged: boolean;
  /** The picture is about other messages, so it leaves when that rests. */
  readonly isIrrelevant?: boolean;
  /** The picture is about other messages, but a later stop is about this one. */
  readonly isFaint?: boolean;
  /** It is one of many faint tokens, and rests without its words or an arrowhead. */
  readonly isDot?: boolean;
  /** A stop that rests leaves it out if its link has no room. */
  readonly isOptional?: boolean;
  /** The reader is invited to act on it. */
  readonly isInvited?: boolean;
  /** The point inside its receiver at which it points. */
  readonly aim: Point;
  /** The path of its middle from `sentAt` to `endsAt`. */
  readonly path: readonly Point[];
  readonly sentAt: number;
  readonly endsAt: number;
}

/** Up to this many messages are few: each gets a dashed path. It allows for one broadcast in a cluster of seven. */
export const FEW = 6;

/** Messages keep to the right of their link by this much, so that opposite directions pass each other. */
export const LANE = 5;
/** A token's name stays about this far from the ends of its link, if the link is long enough. */
const INSET = 20;

type Look = Pick<TokenShape, 'label' | 'wording' | 'name' | 'shape' | 'hue' | 'says' | 'isForged'> &
  Partial<Pick<TokenShape, 'aim' | 'title'>>;

export const isDelayed = ({ sentAt, endsAt }: Message, { network, setup }: World): boolean =>
  endsAt - sentAt > Math.max(network.latencyMax, setup.network.latencyMax) + 1;

/** `link` runs from the sender's edge to the receiver's, and the message gets as far as the fraction `end` of it. */
export function tokenOf(
  message: Message,
  world: World,
  link: readonly Point[],
  end: number,
  look: Look,
): TokenShape {
  const { id, from, to, sentAt, endsAt } = message;
  const lane = offsetPath(link, LANE);
  const whole = lengthOf(lane);
  const start = Math.min(INSET + (widthOf(look.wording) / 2) * poseAt(lane, 0).heading.x ** 2, whole / 3);
  return {
    id,
    from,
    to,
    sentAt,
    endsAt,
    aim: poseAt(lane, whole + INSET / 2).at,
    ...look,
    lost: message.lost !== '',
    isDelayed: isDelayed(message, world),
    // The way is never a single point, which would have no direction.
    path: subpath(lane, start, Math.max(start + 1, Math.min(whole - start, whole * end - INSET))),
  };
}

/** Arcs converge at their ends, so a token on one is clearest around its middle. */
export const isCurved = (path: readonly Point[]): boolean => path.length > 8;

/** In the order of their first members. */
export function groupsOf(
  tokens: readonly TokenShape[],
  keyOf: (token: TokenShape) => unknown,
): readonly (readonly TokenShape[])[] {
  const groups = new Map<unknown, TokenShape[]>();
  for (const token of tokens) {
    const key = keyOf(token);
    if (!groups.has(key)) groups.set(key, []);
    groups.get(key)!.push(token);
  }
  return [...groups.values()];
}
