/** The editor's Add ids command. */
import { writeIds } from '../../course/lesson/ids/write-ids.ts';
import type { Editor } from './editor.ts';
import { createLessonChecker } from './lesson-checker.ts';

/** Writes all ids into the editor's text as one undoable change, and returns the message to show. */
export async function addIdsIn(
  editor: Editor,
): Promise<{ readonly tone: 'ok' | 'bad'; readonly says: string }> {
  const original = editor.text();
  const checker = createLessonChecker();
  const result = await writeIds(original, async (text) => (await checker.check(text))?.lesson).finally(
    checker.close,
  );
  if (!result.ok) return { tone: 'bad', says: result.why };
  if (editor.text() !== original)
    return { tone: 'bad', says: 'The text changed while ids were being added. Try again.' };
  if (result.text === original) return { tone: 'ok', says: 'This lesson already has all its ids.' };
  editor.replace(result.text);
  return {
    tone: 'ok',
    says: 'Ids added. Keep them when you edit, so that links and saved answers stay valid.',
  };
}
