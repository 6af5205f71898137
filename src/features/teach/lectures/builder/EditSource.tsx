/** Opens a passage in the lesson editor, or discards what was changed there. */
import type { ReactElement } from 'react';
import { withItemChanged } from '../../../../course/lecture/edits.ts';
import type { LectureItem } from '../../../../course/lecture/lecture.ts';
import { Button } from '../../../../views/ui/Button.tsx';
import { lectureAddress } from '../address.ts';
import { keptStops, type LoadedPassage } from '../content/load-passage.ts';
import { EDIT_SOURCE, openSource } from '../source/open-source.ts';
import type { LectureDraft } from './draft.ts';
import { focusSelectedItem } from './ItemList.tsx';

interface EditSourceProps {
  readonly draft: LectureDraft;
  readonly item: LectureItem;
  /** Absent if its text has an error. */
  readonly passage: LoadedPassage | undefined;
}

export function EditSource({
  draft: { key, edit },
  item: { id, edited },
  passage,
}: EditSourceProps): ReactElement {
  const place = passage && keptStops(passage)[0]!.place;
  function discard(): void {
    focusSelectedItem();
    edit((old) => withItemChanged(old, id, { edited: undefined }));
  }
  return (
    <div className="flow">
      <Button onClick={() => openSource(key, id, place, lectureAddress(key, 'edit', id))}>
        {EDIT_SOURCE}
      </Button>
      {edited === undefined ? (
        <span className="mute">Your changes apply to this item only.</span>
      ) : (
        <Button variant="quiet" onClick={discard}>
          Discard edits
        </Button>
      )}
    </div>
  );
}
