/** A lesson's tools, for the More menu. */
import type { ReactElement } from 'react';
import { useStore } from 'zustand';
import type { LessonPlayer } from '../../playback/player/lesson-player.ts';
import { MenuItem } from '../../views/ui/Menu.tsx';
import { timelineCommand, timelineStore, toggleTimeline } from '../workbench/timeline-store.ts';
import { EditItem } from './EditItem.tsx';
import type { PageState } from './usePage.ts';
import { lazyPart } from '../../views/ui/lazy.tsx';

/** Lazy because the link is compressed. */
const ContinueInLab = lazyPart(async () => (await import('../course/ContinueInLab.tsx')).ContinueInLab);

interface LessonMenuItemsProps {
  readonly lessonPlayer: LessonPlayer;
  readonly page: PageState;
}

export function LessonMenuItems({ lessonPlayer, page }: LessonMenuItemsProps): ReactElement {
  const isShown = useStore(timelineStore);
  return (
    <>
      <MenuItem onClick={() => page.setDialog('overview')} kbd="O">
        All steps
      </MenuItem>
      {!lessonPlayer.player.task() && (
        <>
          {' '}
          <MenuItem onClick={toggleTimeline}>{timelineCommand(isShown)}</MenuItem>
          <MenuItem onClick={page.handlers.onPartition} kbd="J">
            Partition
          </MenuItem>
        </>
      )}
      {lessonPlayer.player.protocol.pseudocode && (
        <MenuItem onClick={() => page.setDialog('algorithm')}>Whole algorithm</MenuItem>
      )}
      <MenuItem onClick={() => page.setDialog('rules')}>Rules</MenuItem>
      <MenuItem onClick={() => page.setDialog('properties')}>Properties</MenuItem>
      <ContinueInLab lessonPlayer={lessonPlayer} Link={MenuItem} />
      <EditItem />
    </>
  );
}
