/** The picture and the video of the item that is on screen or selected. */
import { type ReactElement, useMemo } from 'react';
import type { LessonPlayer } from '../../../../playback/player/lesson-player.ts';
import { ImageSection } from '../../../export/image/ImageSection.tsx';
import { stopTitle } from '../../../export/picture-title.ts';
import { liveStopView } from '../../../../app/stop/live-stop-view.ts';
import { type LoadedItem, wholeTitleOf } from '../content/load-items.ts';
import { idFrom } from '../../../../course/lesson/ids/id.ts';
import { plain } from '../../../../course/lesson/lesson.ts';
import type { VideoStep } from '../../../export/video/scenes.tsx';
import { StepsVideo } from '../../../export/video/VideoRanges.tsx';
import { itemPlayer } from '../content/item-player.ts';
import { numberedItemAt } from '../content/numbering.ts';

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

interface PassageVideoProps {
  readonly items: readonly LoadedItem[];
  /** The index of any of its parts. */
  readonly part: number;
  readonly shown?: LessonPlayer;
}

/** The video of one passage of a lecture. */
function PassageVideo({ items, part, shown }: PassageVideoProps): ReactElement {
  const { index, end } = numberedItemAt(items, part)!;
  const steps = useMemo(
    () =>
      items.slice(index, end).map(({ target: { demo, step, lesson } }, i): VideoStep => ({
        id: step.id,
        // The steps of a demonstration all have its title.
        title: demo ? plain(step.headlines![0]!).slice(0, 60) : step.title,
        open: () => itemPlayer(items, index + i, lesson),
        step: index + i,
      })),
    [items, index, end],
  );
  const first = items[index]!;
  return (
    <StepsVideo
      {...{ steps, shown }}
      initial={[0, steps.length - 1]}
      name={idFrom(wholeTitleOf(first)) || first.item.id}
      subject={wholeTitleOf(first)}
    />
  );
}
