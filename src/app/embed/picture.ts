/** Decides what an embedded lesson shows if the frame has room for the network or a panel, but not both. */
import { useState } from 'react';
import { useStore } from 'zustand';
import type { LessonPlayer } from '../../player/lesson-player.ts';
import { TEXT_THROTTLE_MS, usePlayer } from '../workbench/hooks.ts';
import { isAboutPanels, panelsOffered } from '../workbench/panel-choice.ts';
import { useStopView } from '../stop/useStopView.ts';

export interface EmbeddedPictures {
  readonly shown: 'both' | 'network' | 'panel';
  /** The name of the picture that is left out, if there is one. */
  readonly other: string | undefined;
  readonly swap: () => void;
}

/** It starts with the stop's main picture. The reader's choice lasts for the stop. */
export function usePicture(lessonPlayer: LessonPlayer, isLow: boolean): EmbeddedPictures {
  const { stopIndex } = useStore(lessonPlayer.store);
  const { moment } = usePlayer(lessonPlayer.player, TEXT_THROTTLE_MS);
  const { show, focus, marks } = useStopView(lessonPlayer, { hasOnePicture: true });
  const [chosen, setChosen] = useState<{ readonly stopIndex: number; readonly isPanel: boolean }>();
  if (chosen && chosen.stopIndex !== stopIndex) setChosen(undefined);
  const offered = isLow
    ? panelsOffered(lessonPlayer.player.protocol.viewModel, moment.world, show, focus)
    : [];
  const isPanel = offered.length > 0 && (chosen?.isPanel ?? isAboutPanels(offered, marks.mainPanels));
  return {
    shown: isPanel ? 'panel' : isLow ? 'network' : 'both',
    other: isPanel ? (focus && focus !== 'network' ? 'Main picture' : 'Network') : offered[0]?.title,
    swap: () => setChosen({ stopIndex, isPanel: !isPanel }),
  };
}
