/** What every CodeMirror editor here has: line numbers, undo, search, the theme and the keys. */
import {
  acceptCompletion,
  closeCompletion,
  completionKeymap,
  selectedCompletion,
} from '@codemirror/autocomplete';
import { defaultKeymap, history, historyKeymap, indentWithTab } from '@codemirror/commands';
import { lintGutter, nextDiagnostic, previousDiagnostic } from '@codemirror/lint';
import { EditorState, type Extension, Prec } from '@codemirror/state';
import {
  drawSelection,
  EditorView,
  highlightActiveLine,
  highlightActiveLineGutter,
  keymap,
  lineNumbers,
} from '@codemirror/view';
import { editorSearch } from './editor-search.ts';
import { editorTheme } from './editor-theme.ts';

/** Shown near the editor and read to screen readers. */
export const KEYBOARD_HELP =
  'Esc, then Tab leaves the editor. Ctrl+F searches. Ctrl+Space shows suggestions. F8 goes to the next error.';

/** Tab moves the focus for the next two seconds. */
const letTabLeave = (view: EditorView): boolean => {
  view.setTabFocusMode(2_000);
  return false;
};

/** A suggestion that is already typed in full gives Enter back to the text. Tab still accepts it. */
function closeTypedCompletion(view: EditorView): boolean {
  const { state } = view;
  const label = selectedCompletion(state)?.label.trimEnd();
  const { head } = state.selection.main;
  if (label && state.sliceDoc(Math.max(head - label.length, 0), head) === label) closeCompletion(view);
  return false;
}

export const editorBasics = (label: string): Extension => [
  lineNumbers(),
  lintGutter(),
  highlightActiveLine(),
  highlightActiveLineGutter(),
  drawSelection(),
  history(),
  EditorView.lineWrapping,
  editorTheme,
  editorSearch,
  EditorState.tabSize.of(2),
  // A scrollable element must be focusable.
  EditorView.contentAttributes.of({ 'aria-label': label, 'aria-description': KEYBOARD_HELP, tabindex: '0' }),
  // After Esc, Tab always leaves the editor.
  Prec.highest(keymap.of([{ key: 'Escape', run: letTabLeave }])),
  Prec.highest(keymap.of([{ key: 'Enter', run: closeTypedCompletion }])),
  keymap.of([
    { key: 'Tab', run: acceptCompletion },
    { key: 'F8', run: nextDiagnostic, shift: previousDiagnostic },
    ...completionKeymap,
    ...historyKeymap,
    ...defaultKeymap,
    indentWithTab,
  ]),
];
