// @vitest-environment dom
import { completionStatus, startCompletion } from '@codemirror/autocomplete';
import { EditorView, runScopeHandlers } from '@codemirror/view';
import { expect, it, onTestFinished, vi } from 'vitest';
import { createEditor } from './editor.ts';

const HEAD = '---\nprotocol: raft\n---\n\n## Step\n\nText.\n';

/** Waits for the suggestions after `before`, presses a key, and returns what that has added. */
async function added(before: string, key: string, after = ''): Promise<string> {
  const root = document.createElement('div').attachShadow({ mode: 'open' });
  const editor = createEditor(root, before + after, undefined, { onText() {}, onLine() {}, onImages() {} });
  onTestFinished(editor.close);
  const view = EditorView.findFromDOM(root.querySelector('.cm-editor')!)!;
  view.dispatch({ selection: { anchor: before.length } });
  startCompletion(view);
  await vi.waitUntil(() => completionStatus(view.state) === 'active', { timeout: 60_000, interval: 10 });
  // CodeMirror ignores a key that follows the opening of the list too closely.
  const now = vi.spyOn(Date, 'now').mockReturnValue(Date.now() + 1000);
  runScopeHandlers(view, new KeyboardEvent('keydown', { key }), 'editor');
  now.mockRestore();
  return editor.text().slice(before.length, editor.text().length - after.length);
}

it.each([
  ['---\nprotocol: raft', '\n---\n'],
  ['---\nprotocol: paxos', '\n---\n'],
  ['---\nlevel: beginner', '\n---\n'],
  [`${HEAD}=> settle`, ''],
  [`${HEAD}=> heal`, ''],
  [`${HEAD}=> crash S1`, ''],
  [`${HEAD}~~~check\nS1 is leader`, '\n~~~\n'],
])('starts a new line after the complete word in %j', async (before, after) => {
  expect(await added(before, 'Enter', after)).toBe('\n');
});

it.each(['Enter', 'Tab'])('completes a partial word with %s', async (key) => {
  expect(await added('---\nlevel: beg', key, '\n---\n')).toBe('inner');
});
