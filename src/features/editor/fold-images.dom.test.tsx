// @vitest-environment dom
import {
  deleteCharBackward,
  deleteCharForward,
  moveLineUp,
  transposeChars,
  undo,
} from '@codemirror/commands';
import { findNext, replaceAll, replaceNext } from '@codemirror/search';
import { EditorView } from '@codemirror/view';
import { expect, it, onTestFinished } from 'vitest';
import { createEditor } from './editor.ts';

const IMAGE = 'data:image/png;base64,iVBORw0KGgoS3AAAANSUhEUgS3AAAAEAAAABCAYAAAAfFcSJS3AA';
const lesson = (node: string, image = IMAGE): string =>
  `${node} leads. ![${node}](${image}) ${node} wins.\n[map]: ${image}\nThen ${node} crashes.`;
const TEXT = lesson('S3');
const END = TEXT.lastIndexOf(IMAGE) + IMAGE.length;

function open(text = TEXT) {
  const root = document.createElement('div').attachShadow({ mode: 'open' });
  const editor = createEditor(root, text, undefined, { onText() {}, onLine() {}, onImages() {} });
  onTestFinished(editor.close);
  const view = EditorView.findFromDOM(root.querySelector('.cm-editor')!)!;
  /** Fills in the panel, which makes its own query. */
  function search(pattern: string | RegExp, replacement = ''): void {
    editor.find();
    const field = (name: string) => root.querySelector<HTMLInputElement>(`input[name=${name}]`)!;
    field('search').value = typeof pattern === 'string' ? pattern : pattern.source;
    field('replace').value = replacement;
    field('re').checked = typeof pattern !== 'string';
    field('search').dispatchEvent(new Event('change'));
  }
  const select = (anchor: number, head = anchor): void => view.dispatch({ selection: { anchor, head } });
  const said = (selector: string): string | undefined => root.querySelector(selector)?.textContent;
  return { editor, view, search, select, said };
}

it.each<[string | RegExp, string, string]>([
  ['S3', 'S9', lesson('S9')],
  [/S(\d)/, 'N$1', lesson('N3')],
  ['png', 'gif', TEXT],
  ['(data', '(', TEXT],
  [/^(.+)$/, '> $1', TEXT.replace(/^/gm, '> ')],
  [/^\[map\].*\n/, '', TEXT.replace(`[map]: ${IMAGE}\n`, '')],
  [/$/, 'x', TEXT.replace('wins.', 'wins.x').replace('\nThen', ' x\nThen') + 'x'],
  [/^(\[map.*)$/, '$1x', TEXT.replace('\nThen', ' x\nThen')],
])('replaces all %s with “%s” around the images', (pattern, replacement, expected) => {
  const { editor, view, search } = open();
  search(pattern, replacement);
  replaceAll(view);
  expect(editor.text()).toBe(expected);
});

it('finds, counts and replaces one by one only what is visible', () => {
  const { editor, view, search, said } = open();
  search('S3', 'S9');
  findNext(view);
  for (let i = 0; i < 4; i++) replaceNext(view);
  expect([editor.text(), said('output')]).toEqual([lesson('S9'), 'No matches']);
  search('S9', 'S3');
  replaceAll(view);
  expect(said('.cm-announced')).toBe('replaced 4 matches.');
});

it.each<[RegExp, string]>([
  [/^(\[map.{50}).*/, '$1'],
  [/^(\[map.{10})(.*)/, '$1\\n$2'],
])('refuses to put back a piece of an image with %s, and says so', (pattern, replacement) => {
  const { editor, view, search, select, said } = open();
  search(pattern, replacement);
  replaceAll(view);
  expect([editor.text(), said('[role=alert]')]).toEqual([TEXT, expect.stringContaining('would damage')]);
  select(0);
  expect(said('[role=alert]')).toBeUndefined();
});

it('refuses any other edit that reaches into an image', () => {
  const { editor, view, select } = open();
  select(END - IMAGE.length);
  transposeChars(view);
  view.dispatch({ changes: { from: END - 5, insert: 'A' } });
  view.dispatch({ changes: { from: END - 5, to: END + 3 } });
  expect(editor.text()).toBe(TEXT);
});

it('keeps text that is typed or joined after an image out of its data', () => {
  const { editor, view, select } = open();
  select(END);
  view.dispatch(view.state.replaceSelection('a'));
  view.dispatch(view.state.replaceSelection('b'));
  expect(editor.text()).toBe(TEXT.replace('\nThen', ' ab\nThen'));
  editor.replace(TEXT);
  select(END);
  deleteCharForward(view);
  expect(editor.text()).toBe(TEXT.replace('\nThen', ' Then'));
});

it('keeps a pasted image apart from the next word, and whole if it replaces a truncated copy', () => {
  const { editor, view, select } = open('word');
  view.dispatch(view.state.replaceSelection(IMAGE));
  expect(editor.text()).toBe(`${IMAGE} word`);
  select(0, IMAGE.length);
  view.dispatch(view.state.replaceSelection(`${IMAGE}AAAA`));
  expect(editor.text()).toBe(`${IMAGE}AAAA word`);
});

it('protects an image while the text before it is not valid', () => {
  const { editor, view, search } = open(TEXT.replace('[map]:', '[map'));
  search('S3', 'S9');
  replaceAll(view);
  expect(editor.text()).toBe(lesson('S9').replace('[map]:', '[map'));
});

it('puts the cursor before an image in which an error lies', () => {
  const { editor, view } = open();
  editor.goTo(2, 30);
  expect(view.state.selection.main.head).toBe(END - IMAGE.length);
});

it('deletes, restores, moves and exchanges a whole image', () => {
  const { editor, view, select } = open();
  select(END);
  deleteCharBackward(view);
  expect(editor.text()).toBe(TEXT.replace(`: ${IMAGE}`, ': '));
  undo(view);
  expect(editor.text()).toBe(TEXT);
  moveLineUp(view);
  expect(editor.text().split('\n')[0]).toBe(`[map]: ${IMAGE}`);
  const other = lesson('S3', IMAGE.replace('EAAAAB', 'IAAAAC'));
  editor.replace(other);
  expect(editor.text()).toBe(other);
});
