/** The picture and the video of the item on screen. */
import { type ReactElement, useMemo } from 'react';
import { useStore } from 'zustand';
import { plain } from '../../../../course/lesson/lesson.ts';
import { ImageSection } from '../../../parts/share/image/ImageSection.tsx';
import { stopTitle } from '../../../parts/share/picture-title.ts';
import type { VideoStep } from '../../../parts/share/video/scenes.tsx';
import { LessonVideo } from '../../../parts/share/video/VideoRanges.tsx';
import { liveStopView } from '../../../parts/stop/live-stop-view.ts';
import { itemPlayer } from '../content/item-player.ts';
import { wholeItemId } from '../content/item-parts.ts';
import { numberedItemAt } from '../content/numbering.ts';
import type { LecturePlayer } from './lecture-player.ts';

function stepsAround({ items, lecture }: LecturePlayer, part: number): readonly VideoStep[] | undefined {
  const whole = numberedItemAt(items, part);
  return (
    whole &&
    items[part]!.target.passage &&
    items.slice(whole.index, whole.end).map(({ target: { demo, step } }, i) => ({
      id: step.id,
      // The steps of a demonstration all have its title.
      title: demo ? plain(step.headlines![0]!).slice(0, 60) : step.title,
      open: () => itemPlayer(items, whole.index + i, lecture),
      step: whole.index + i,
    }))
  );
}

export function ItemExports({ player }: { readonly player: LecturePlayer }): ReactElement {
  const { lessonPlayer, current, index } = useStore(player.store);
  const passage = useMemo(() => stepsAround(player, index), [player, index]);
  const name = current.step.id.replace('/', '-');
  return (
    <>
      <ImageSection name={name} title={stopTitle(lessonPlayer)} view={liveStopView(lessonPlayer)} />
      {passage && <LessonVideo shown={lessonPlayer} name={wholeItemId(name)} passage={passage} />}
    </>
  );
}
