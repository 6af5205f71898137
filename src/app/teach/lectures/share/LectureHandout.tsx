/** One handout for a whole lecture. */
import { type ReactElement, useEffect, useMemo, useState } from 'react';
import { messageOf } from '../../../../engine/words.ts';
import { drawStep } from '../../../parts/share/handout/figures.ts';
import { HandoutView } from '../../../parts/share/handout/HandoutView.tsx';
import { useTitle } from '../../../parts/workbench/hooks.ts';
import { lectureAddress } from '../address.ts';
import { closeLessonPlayer, itemPlayer } from '../content/item-player.ts';
import { isSlideAt } from '../content/load-items.ts';
import { type LoadedLecture, loadLecture } from '../content/load-lecture.ts';
import { Opening } from '../Opening.tsx';
import { type ItemPicture, lectureParts } from './handout-parts.tsx';
import { printedPage } from './printed-page.ts';

export const LectureHandout = ({
  lectureKey,
  notes,
}: {
  readonly lectureKey: string;
  readonly notes: boolean;
}): ReactElement => (
  <Opening load={() => loadLecture(lectureKey)}>
    {(loaded) => <Handout loaded={loaded} notes={notes} />}
  </Opening>
);

async function drawItem(
  { items, lecture }: LoadedLecture,
  index: number,
  atEnd: boolean,
): Promise<ItemPicture> {
  const { page } = items[index]!.target;
  if (page) return { page: await printedPage(page) };
  if (isSlideAt(items[index]!, 0)) return {};
  const lessonPlayer = itemPlayer(items, index, lecture);
  return {
    drawing: await drawStep(lessonPlayer, index, atEnd).finally(() => closeLessonPlayer(lessonPlayer)),
  };
}

function Handout({
  loaded,
  notes,
}: {
  readonly loaded: LoadedLecture;
  readonly notes: boolean;
}): ReactElement {
  const { key, lecture, items } = loaded;
  useTitle(`${lecture.title} · ${notes ? 'Lecturer’s copy' : 'Handout'}`);
  const [drawings, setDrawings] = useState<readonly ItemPicture[]>([]);
  const [failed, setFailed] = useState<string>();
  useEffect(() => {
    let isOpen = true;
    const drawAll = async (): Promise<void> => {
      const drawn: ItemPicture[] = [];
      for (let i = 0; i < loaded.items.length && isOpen; i++) {
        drawn.push(await drawItem(loaded, i, notes));
        if (isOpen) setDrawings([...drawn]);
      }
    };
    drawAll().catch((error: unknown) => setFailed(messageOf(error)));
    return () => {
      isOpen = false;
    };
  }, [loaded, notes]);
  const parts = useMemo(
    () => (drawings.length === loaded.items.length ? lectureParts(loaded, drawings, notes) : []),
    [loaded, drawings, notes],
  );
  return (
    <HandoutView
      about={lecture}
      parts={parts}
      progress={{ drawn: drawings.length, all: items.length, failed }}
      back={{ label: 'Back to the lecture', href: lectureAddress(key, 'read') }}
      notes={notes}
      variantAddress={(withNotes) => lectureAddress(key, 'handout', withNotes ? 'notes' : 'students')}
      whenEmpty="This lecture has no items yet."
    />
  );
}
