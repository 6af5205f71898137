/** Arranges a figure while it renders, in the same way in a browser and on a static page. */
import { type RefObject, useMemo } from 'react';
import type { NetworkProps } from '../input/network-input.ts';
import { type FontSizes, useFontSizes } from '../drawing/font-sizes.ts';
import { lazyModule, useLoaded } from '../drawing/loaded.ts';
import { usePausedTime } from '../motion/motion.ts';
import { useMarks } from '../subject/marks.ts';
import type { Annotations } from './annotations.ts';
import type { ArrangedFigure, PartFootprints, PlaceWaiting } from './arrangement.ts';

/** Computes the room that a figure's parts take, once it has a size. `time` is undefined while it plays. */
export type PartsOf = (fonts: FontSizes, time: number | undefined) => PartFootprints | undefined;

/** Where tokens wait: all of them while the reader controls delivery, and otherwise those that the reader is invited to act on. */
interface WaitingRoom {
  readonly waitingTokens: PlaceWaiting;
  readonly invitedTokens: PlaceWaiting;
}

// A lesson begins by playing. Until these have loaded, paused tokens stay where they were in motion.
const loadArrangement = lazyModule(() => import('./arrangement.ts'));
const loadWaiting = lazyModule(() => import('./waiting.ts'));

/** `partsOf` should keep its identity while the display does. */
export function useArrangement(
  root: RefObject<HTMLElement | null>,
  partsOf: PartsOf,
  annotations: Annotations | undefined,
  { playhead, isManual }: Pick<NetworkProps, 'playhead' | 'isManual'>,
  load: () => Promise<WaitingRoom> = loadWaiting,
): ArrangedFigure {
  const pausedAt = usePausedTime(playhead);
  // Messages that wait for the reader stay where they are, even while a move plays out.
  const time = isManual ? 0 : pausedAt;
  const marks = useMarks();
  const isInvited = Boolean(marks.invited?.messages.length) && time !== undefined;
  const waiting = useLoaded(isManual || isInvited ? load : undefined);
  const placeWaiting = isManual ? waiting?.waitingTokens : waiting?.invitedTokens;
  const arrangeFigure = useLoaded(loadArrangement)?.arrangeFigure;
  const fonts = useFontSizes(root);
  return useMemo(() => {
    const parts = partsOf(fonts, time);
    return arrangeFigure && parts && annotations && (time !== undefined || parts.movable.length > 0)
      ? arrangeFigure(parts, annotations, time, fonts.smallest, placeWaiting)
      : { moves: {}, em: fonts.smallest, resting: undefined };
  }, [partsOf, annotations, time, fonts, placeWaiting, arrangeFigure]);
}
