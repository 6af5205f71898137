/** Renders a handout's figures sequentially. */
import { useEffect, useMemo, useState } from 'react';
import { messageOf } from '../../../../engine/words.ts';
import { figuresIn, printedSteps } from '../../../../course/lesson/printed.ts';
import type { LoadedLesson } from '../../course/loaded-lesson.ts';
import { type Drawing, openDrawing } from './figures.ts';
import type { RecordEntry } from './lecture-record.ts';

/** The figures rendered so far, or an error. */
export function useDrawings(
  { lesson, protocol, beside }: LoadedLesson,
  seen: readonly RecordEntry[] | undefined,
) {
  const [drawn, setDrawn] = useState<{ readonly drawings: readonly Drawing[]; readonly failed?: string }>({
    drawings: [],
  });
  const figures = useMemo(() => figuresIn(printedSteps(lesson)), [lesson]);
  const all = (seen ?? figures).length;
  useEffect(() => {
    if (all === 0) return;
    let isOpen = true;
    const drawing = openDrawing({ lesson, protocol, beside });
    const draw = async (): Promise<void> => {
      const drawings: Drawing[] = [];
      for (let i = 0; i < all && isOpen; i++) {
        drawings.push(seen ? await drawing.seen(seen[i]!) : await drawing.stop(figures[i]!.stop));
        if (isOpen) setDrawn({ drawings: [...drawings] });
      }
    };
    draw()
      .catch((error: unknown) => {
        if (isOpen) setDrawn({ drawings: [], failed: messageOf(error) });
      })
      .finally(() => drawing.close());
    return () => {
      isOpen = false;
    };
  }, [lesson, protocol, beside, figures, seen, all]);
  return { ...drawn, all };
}
