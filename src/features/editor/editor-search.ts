/** Find and replace, for every editor. The browser's own search sees only the lines that are on screen. */
import { getSearchQuery, search, searchKeymap } from '@codemirror/search';
import { EditorState, type Extension } from '@codemirror/state';
import { EditorView, keymap } from '@codemirror/view';

const control = {
  boxSizing: 'border-box',
  minHeight: '32px',
  border: '1px solid var(--line-strong)',
  borderRadius: 'var(--radius-small)',
  background: 'var(--panel)',
  color: 'var(--ink)',
  font: 'inherit',
} as const;

const theme = EditorView.theme({
  '.cm-panels-top': { borderBottom: '1px solid var(--line)', zIndex: '1' },
  '.cm-panel.cm-search': {
    padding: '4px 40px 4px 10px',
    font: '400 var(--text-2)/1.4 var(--sans)',
    '& input, & button, & label': { margin: '2px 6px 2px 0', verticalAlign: 'middle' },
    '& :focus-visible': { outline: '2px solid var(--accent)', outlineOffset: '1px' },
    // A phone zooms in on a field whose text is smaller.
    '& .cm-textfield': { ...control, width: 'min(11em, 100% - 172px)', padding: '0 8px', fontSize: '16px' },
    '& .cm-textfield::placeholder': { color: 'var(--mute)' },
    '& .cm-button, & .cm-button:active': { ...control, padding: '0 8px', cursor: 'pointer' },
    '& label': { display: 'inline-flex', alignItems: 'center', minHeight: '28px', fontSize: 'inherit' },
    '& output': { color: 'var(--bad)', verticalAlign: 'middle', whiteSpace: 'nowrap' },
    '& input[type=checkbox]': { marginRight: '4px', accentColor: 'var(--accent)' },
    '& [name=close]': { top: '6px', width: '32px', height: '32px', color: 'inherit', fontSize: '20px' },
    // It selects all matches, but these editors have one selection.
    '& [name=select]': { display: 'none' },
  },
  '.cm-searchMatch': { backgroundColor: 'var(--marker)', '&, & *': { color: 'var(--ink)' } },
  '.cm-searchMatch-selected': { backgroundColor: 'var(--marker)', outline: '2px solid var(--accent)' },
});

/** CodeMirror's panel does not say when a search finds nothing. */
const noMatches = EditorView.updateListener.of(({ view, state }) => {
  const panel = view.dom.querySelector('.cm-search');
  if (!panel) return;
  const status =
    panel.querySelector('output') ??
    panel.insertBefore(document.createElement('output'), panel.querySelector('br'));
  const query = getSearchQuery(state);
  const isFound = query.search === '' || (query.valid && !query.getCursor(state).next().done);
  const words = isFound ? '' : 'No matches';
  if (status.textContent !== words) status.textContent = words;
});

export const editorSearch: Extension = [
  noMatches,
  search({ top: true, scrollToMatch: (range) => EditorView.scrollIntoView(range, { y: 'center' }) }),
  // The keys without a scope make several selections, or are not about searching.
  keymap.of(searchKeymap.filter(({ scope }) => scope !== undefined)),
  EditorState.phrases.of({
    next: 'Next',
    previous: 'Previous',
    'match case': 'Match case',
    regexp: 'Regex',
    'by word': 'Whole word',
    replace: 'Replace',
    'replace all': 'Replace all',
    close: 'Close the search',
  }),
  theme,
];
