/** Opens an item's lesson in the editor. The item then plays the user's own copy. */
import { type ReactElement, useState } from 'react';
import type { LectureItem } from '../../../../course/lecture/lecture.ts';
import { messageOf } from '../../../../engine/words.ts';
import { Button } from '../../../../views/ui/Button.tsx';
import { lectureAddress } from '../address.ts';
import { keptStops, type LoadedPassage } from '../content/load-passage.ts';
import { EDIT_SOURCE, ownCopyOf } from '../own-copy.ts';
import type { LectureDraft } from './draft.ts';

interface EditSourceProps {
  readonly draft: LectureDraft;
  readonly item: LectureItem;
  readonly passage: LoadedPassage;
}

export function EditSource({ draft, item, passage }: EditSourceProps): ReactElement {
  const [state, setState] = useState<{ readonly isBusy?: true; readonly error?: string }>({});
  async function edit(): Promise<void> {
    setState({ isBusy: true });
    const copy = await ownCopyOf(draft.store.getState().lecture, item, passage);
    draft.edit(copy.change);
    copy.open(keptStops(passage)[0]!, lectureAddress(draft.key, 'edit', item.id));
  }
  return (
    <div className="flow">
      <Button
        disabled={state.isBusy}
        onClick={() => void edit().catch((cause: unknown) => setState({ error: messageOf(cause) }))}
      >
        {EDIT_SOURCE}
      </Button>
      <span className="mute" role="status">
        {state.error ?? 'Opens a copy in the lesson editor, which replaces this item.'}
      </span>
    </div>
  );
}
