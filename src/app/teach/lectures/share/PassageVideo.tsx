/** The video of one passage of a lecture. */
import { type ReactElement, useMemo } from 'react';
import { idFrom } from '../../../../course/lesson/ids/id.ts';
import { plain } from '../../../../course/lesson/lesson.ts';
import type { LessonPlayer } from '../../../../playback/player/lesson-player.ts';
import type { VideoStep } from '../../../parts/video/scenes.tsx';
import { StepsVideo } from '../../../parts/video/VideoRanges.tsx';
import { itemPlayer } from '../content/item-player.ts';
import { type LoadedItem, wholeTitleOf } from '../content/load-items.ts';
import { numberedItemAt } from '../content/numbering.ts';

interface PassageVideoProps {
  readonly items: readonly LoadedItem[];
  /** The index of any of its parts. */
  readonly part: number;
  readonly shown?: LessonPlayer;
}

export function PassageVideo({ items, part, shown }: PassageVideoProps): ReactElement {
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
