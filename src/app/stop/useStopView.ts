/** Subscribes a component to what a lesson player shows. */
import { useMemo } from 'react';
import { useStore } from 'zustand';
import type { LessonPlayer } from '../../playback/player/lesson-player.ts';
import type { StopScreen } from '../../playback/player/stop-view.ts';
import { useReducedMotion } from '../../views/ui/reduced-motion.ts';
import { useTaskState } from './task/useTaskState.ts';
import { explainedTopic, liveStopView, type LiveStopView } from './live-stop-view.ts';

/** The result changes with the stop, not with each event of its animation. */
export function useStopView(
  lessonPlayer: LessonPlayer,
  { isProjected = false, hasOnePicture = false }: StopScreen = {},
): LiveStopView {
  const { player, beside = player } = lessonPlayer;
  const { stopIndex, mode, invitation, runNumber, turn } = useStore(lessonPlayer.store);
  const isStill = useReducedMotion();
  const fork = useStore(player.store, () => player.position().tracks[0]!.fork);
  // Either run can start an explanation.
  useStore(beside.store, () => explainedTopic(lessonPlayer));
  const topic = useStore(player.store, () => explainedTopic(lessonPlayer));
  const { taskState, isDrawing } = useTaskState(player);
  const hint = useStore(player.store, (state) => state.hint);
  return useMemo(
    () => liveStopView(lessonPlayer, { isProjected, hasOnePicture, isStill }),
    // eslint-disable-next-line react-hooks/exhaustive-deps -- the view reads these values from the stores
    [
      lessonPlayer,
      stopIndex,
      mode,
      invitation,
      runNumber,
      turn,
      fork,
      topic,
      taskState,
      isDrawing,
      hint,
      isProjected,
      hasOnePicture,
      isStill,
    ],
  );
}
