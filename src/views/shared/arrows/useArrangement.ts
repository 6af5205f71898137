/** Arranges a figure while it renders, in the same way in a browser and on a static page. */
import { type RefObject, useMemo } from 'react';
import type { NetworkProps } from '../input/network-input.ts';
import { type FontSizes, useFontSizes } from '../drawing/font-sizes.ts';
import { usePausedTime } from '../motion/motion.ts';
import { useMarks } from '../subject/marks.ts';
import type { Annotations } from './annotations.ts';
import { type ArrangedFigure, type PartFootprints, type PlaceWaiting, arrangeFigure } from './arrangement.ts';
import { invitedTokens, waitingTokens } from './waiting.ts';

/** Computes the room that a figure's parts take, once it has a size. `time` is undefined while it plays. */
export type PartsOf = (fonts: FontSizes, time: number | undefined) => PartFootprints | undefined;

/** Where tokens wait: all of them while the reader controls delivery, and otherwise those that the reader is invited to act on. */
interface WaitingRoom {
  readonly waitingTokens: PlaceWaiting;
  readonly invitedTokens: PlaceWaiting;
}

const ON_LINKS: WaitingRoom = { waitingTokens, invitedTokens };

/** `partsOf` should keep its identity while the display does. */
export function useArrangement(
  root: RefObject<HTMLElement | null>,
  partsOf: PartsOf,
  annotations: Annotations | undefined,
  { playhead, isManual }: Pick<NetworkProps, 'playhead' | 'isManual'>,
  waiting: WaitingRoom = ON_LINKS,
): ArrangedFigure {
  const pausedAt = usePausedTime(playhead);
  // Messages that wait for the reader stay where they are, even while a move plays out.
  const time = isManual ? 0 : pausedAt;
  const marks = useMarks();
  const isInvited = Boolean(marks.invited?.messages.length) && time !== undefined;
  const placeWaiting = isManual ? waiting.waitingTokens : isInvited ? waiting.invitedTokens : undefined;
  const fonts = useFontSizes(root);
  return useMemo(() => {
    const parts = partsOf(fonts, time);
    return parts && annotations && (time !== undefined || parts.movable.length > 0)
      ? arrangeFigure(parts, annotations, time, fonts.smallest, placeWaiting)
      : { moves: {}, em: fonts.smallest, resting: undefined };
  }, [partsOf, annotations, time, fonts, placeWaiting]);
}
