/** Offers the newer text of each own lesson that the lecture has a copy of. */
import { type ReactElement, useCallback } from 'react';
import type { Lecture } from '../../../../course/lecture/lecture.ts';
import { Button } from '../../../../views/ui/Button.tsx';
import { Notice } from '../../../../views/ui/Notice.tsx';
import { useAsync } from '../../../../app/shell/useAsync.ts';
import { ownLessonUpdates, withLessonUpdated } from '../content/own-lesson-updates.ts';
import type { LectureDraft } from './draft.ts';
import { focusSelectedItem } from './ItemList.tsx';

interface OwnLessonUpdatesProps {
  readonly draft: LectureDraft;
  readonly lecture: Lecture;
}

export function OwnLessonUpdates({ draft, lecture }: OwnLessonUpdatesProps): readonly ReactElement[] {
  const { value: updates = [] } = useAsync(useCallback(() => ownLessonUpdates(lecture), [lecture]));
  return updates.map((update) => (
    <Notice
      key={update.id}
      tone="gold"
      action={
        <Button
          size="small"
          aria-label={`Accept changes to ${update.title}`}
          onClick={() => {
            focusSelectedItem();
            draft.edit((old) => withLessonUpdated(old, update));
          }}
        >
          Accept changes
        </Button>
      }
    >
      Your lesson <a href={`#/lesson/${update.id}`}>{update.title}</a> differs from this lecture’s copy of it.
    </Notice>
  ));
}
