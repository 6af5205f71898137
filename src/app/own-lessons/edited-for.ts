/** The lecture from which the editor was opened. It survives a reload. */
import * as v from 'valibot';
import { readAs } from '../../playback/player/validation.ts';
import { keepState, recallState } from '../shell/session-storage.ts';

const schema = v.object({ own: v.string(), address: v.pipe(v.string(), v.startsWith('#/lectures/')) });

const KEY = 'parley.edited-for';

export const setEditedFor = (state: v.InferOutput<typeof schema>): void =>
  keepState(KEY, { rev: 0, by: '', state });

/** The address that leads back from the editor of this lesson. */
export function lectureEditing(own: string): string | undefined {
  const found = recallState(KEY, (state) => readAs(schema, state))?.state;
  return found?.own === own ? found.address : undefined;
}
