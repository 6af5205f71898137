/** The picture and the video of the item that is on screen or selected. */
import type { ReactElement } from 'react';
import type { LessonPlayer } from '../../../../playback/player/lesson-player.ts';
import { ImageSection } from '../../../parts/share/image/ImageSection.tsx';
import { stopTitle } from '../../../parts/share/picture-title.ts';
import { liveStopView } from '../../../parts/stop/live-stop-view.ts';
import type { LoadedItem } from '../content/load-items.ts';
import { PassageVideo } from './PassageVideo.tsx';

interface ItemExportsProps {
  readonly items: readonly LoadedItem[];
  readonly part: number;
  /** The player on screen, if that has a figure. */
  readonly shown?: LessonPlayer | undefined;
}

export function ItemExports({ items, part, shown }: ItemExportsProps): ReactElement {
  const name = shown?.lesson.steps[shown.currentStop().step]!.id.replace('/', '-');
  return (
    <>
      {shown && <ImageSection name={name!} title={stopTitle(shown)} view={liveStopView(shown)} />}
      {items[part]?.target.passage ? (
        <PassageVideo {...{ items, part }} {...(shown && { shown })} />
      ) : (
        items.some(({ target }) => target.passage) && (
          <p className="mute">
            For a video, go to a demonstration or a lesson in this lecture, and choose Export there.
          </p>
        )
      )}
    </>
  );
}
