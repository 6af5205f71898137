/** The lesson editor on a passage of a lecture. */
import type { ReactElement } from 'react';
import { EditorPage } from '../../../editor/EditorPage.tsx';
import { lectureAddress } from '../address.ts';
import { BackupNotice } from '../backup/BackupFile.tsx';
import { openDraft } from '../builder/draft.ts';
import { Opening } from '../Opening.tsx';
import { openEditedPassage } from './edited-passage.ts';

export interface SourcePageProps {
  readonly lectureKey: string;
  /** `ITEM/STEP/STOP`, of which the last two are optional. */
  readonly path: readonly string[];
}

export function SourcePage({ lectureKey, path: [item = '', step, stop] }: SourcePageProps): ReactElement {
  async function load(): Promise<ReactElement> {
    const draft = await openDraft(lectureKey);
    const edited = await openEditedPassage(draft, item);
    const { title } = draft.store.getState().lecture;
    const lecture = {
      title,
      shownStops: edited.shownStops,
      address: lectureAddress(lectureKey, 'edit', item),
      backup: <BackupNotice lectureKey={lectureKey} offers />,
    };
    const replace = (markdown: string): void => edited.edit(markdown, () => undefined);
    return <EditorPage {...{ edited, lecture, step, stop }} onImported={replace} />;
  }
  return <Opening load={load}>{(page) => page}</Opening>;
}
