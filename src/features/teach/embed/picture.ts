/** Decides what an embedded lesson shows if the frame has room for the network or a panel, but not both. */
import { useState } from 'react';
import { useStore } from 'zustand';
import type { LessonPlayer } from '../../../playback/player/lesson-player.ts';
import { TEXT_THROTTLE_MS, usePlayer } from '../../../app/workbench/hooks.ts';
import { isAboutPanels, panelsOffered } from '../../../app/workbench/panel-choice.ts';
import { useStopView } from '../../../app/stop/useStopView.ts';
import type { Panel } from '../../../course/lesson/lesson.ts';
import { usualPicture } from '../../../course/lesson/picture.ts';
import { NETWORK_ALONE } from '../../../app/workbench/figure-view.ts';

interface EmbeddedPictures {
  readonly shown: 'both' | 'network' | 'panel';
  /** The stop's panels that have room. */
  readonly show: readonly Panel[];
  /** The name of the picture that is left out, if there is one. */
  readonly other: string | undefined;
  readonly swap: () => void;
}

/** It starts with the stop's main picture. The reader's choice lasts for the stop. */
export function usePicture(lessonPlayer: LessonPlayer, isLow: boolean): EmbeddedPictures {
  const { stopIndex } = useStore(lessonPlayer.store);
  const { moment } = usePlayer(lessonPlayer.player, TEXT_THROTTLE_MS);
  const { show, focus, mainPanels } = useStopView(lessonPlayer, { hasOnePicture: true });
  const [chosen, setChosen] = useState<{ readonly stopIndex: number; readonly isPanel: boolean }>();
  if (chosen && chosen.stopIndex !== stopIndex) setChosen(undefined);
  const { viewModel } = lessonPlayer.player.protocol;
  const main = focus ?? usualPicture(viewModel, moment.world);
  const offered = isLow ? panelsOffered(viewModel, moment.world, show, main) : [];
  const isPanel = offered.length > 0 && (chosen?.isPanel ?? isAboutPanels(offered, mainPanels));
  return {
    shown: isPanel ? 'panel' : isLow ? 'network' : 'both',
    // A quorum system is drawn in place of the network, so it is not a panel to leave out.
    show: isLow && !isPanel ? [...NETWORK_ALONE, ...show.filter((panel) => panel.includes(':'))] : show,
    other: isPanel ? (main !== 'network' ? 'Main picture' : 'Network') : offered[0]?.title,
    swap: () => setChosen({ stopIndex, isPanel: !isPanel }),
  };
}
