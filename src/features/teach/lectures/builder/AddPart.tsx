/** The buttons that add only the challenge or the walkthrough of a demonstration, if it has both. */
import type { ReactElement } from 'react';
import type { LectureItem } from '../../../../course/lecture/lecture.ts';
import { fieldsFor, namedRanges } from '../../../../course/lecture/passage.ts';
import { passageStopsOf } from '../../../../course/lesson/passage-stops.ts';
import type { Demo } from '../../../../course/lesson/course/demo.ts';
import { Button } from '../../../../views/ui/Button.tsx';
import { formatMinutes } from '../../../../app/course/duration.ts';
import { demoItem } from '../content/demo-library.ts';
import { secondsOf } from '../content/load-passage.ts';

interface AddPartProps {
  readonly demo: Demo;
  readonly onAdd: (item: LectureItem) => void;
}

export function AddPart({ demo, onAdd }: AddPartProps): readonly ReactElement[] {
  const [item, stops] = [demoItem(demo), passageStopsOf(demo.lesson)];
  return namedRanges(demo.lesson, stops)
    .slice(1)
    .map(([name, range]) => {
      const minutes = Math.round(secondsOf(demo, stops.slice(range[0], range[1] + 1)) / 60);
      return (
        <Button key={name} onClick={() => onAdd({ ...item, ...fieldsFor(item, stops, range) })}>
          {`${name} only (${formatMinutes(minutes)})`}
        </Button>
      );
    });
}
