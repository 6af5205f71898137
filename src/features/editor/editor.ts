/** Configures CodeMirror for the lesson language. */
import {
  autocompletion,
  type CompletionContext,
  type CompletionResult,
  snippetCompletion,
  startCompletion,
} from '@codemirror/autocomplete';
import { historyField, isolateHistory } from '@codemirror/commands';
import { type Diagnostic, setDiagnostics } from '@codemirror/lint';
import { openSearchPanel } from '@codemirror/search';
import { EditorState, type Extension, type Text } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import { protocolCalled } from '../../protocols/index.ts';
import type { Problem } from '../../course/lesson/problem.ts';
import { complete, type Vocabularies } from './complete.ts';
import { editorBasics } from './editor-basics.ts';
import { lessonHighlighting } from './lesson-language.ts';
import { foldImages } from './fold-images.ts';
import { type ImageEdit, isImageFile } from './image-files.ts';
import { frontMatterFieldsOf, lineContextOf, paragraphBreakAfter } from './line-context.ts';
import { type Vocabulary, vocabularyOf } from './vocabulary.ts';

export interface EditorEvents {
  readonly onText: (text: string) => void;
  /** The cursor went to another line (from 1). */
  readonly onLine: (line: number) => void;
  /** Images were pasted or picked. */
  readonly onImages: (files: readonly File[]) => void;
}

export interface Editor {
  readonly text: () => string;
  readonly line: () => number;
  /** The serialized undo history. */
  readonly undo: () => unknown;
  /** Shows diagnostics inline. */
  readonly mark: (problems: readonly Problem[], hints: readonly Problem[]) => void;
  /** Moves the cursor and focus to a position (from 1) and scrolls to it. */
  readonly goTo: (line: number, column: number) => void;
  /** The same, but the focus stays where it is. */
  readonly reveal: (line: number, column: number) => void;
  /** Opens the search. */
  readonly find: () => void;
  /** Writes a line above another (from 1). */
  readonly insert: (above: number, text: string) => void;
  /** Adds images as one undoable change. */
  readonly addImages: (edit: ImageEdit) => void;
  /** Replaces the whole text as one undoable change. */
  readonly replace: (text: string) => void;
  readonly close: () => void;
}

const fields = { history: historyField };

/** Creates an editor in a shadow root. `undo` is a previously serialized history. */
export function createEditor(
  root: ShadowRoot,
  text: string,
  undo: unknown,
  { onText, onLine, onImages }: EditorEvents,
): Editor {
  let line = 1;
  const extensions: Extension = [
    editorBasics('Lesson source'),
    lessonHighlighting,
    foldImages,
    EditorView.domEventHandlers({
      paste({ clipboardData }) {
        const images = [...(clipboardData?.files ?? [])].filter(isImageFile);
        // Word also puts a picture of copied text on the clipboard.
        const isText =
          clipboardData?.types.includes('text/html') && clipboardData.getData('text/plain').trim() !== '';
        if (images.length === 0 || isText) return false;
        onImages(images);
        return true;
      },
    }),
    autocompletion({ override: [suggest], icons: false, activateOnTypingDelay: 80 }),
    EditorView.contentAttributes.of({ spellcheck: 'true' }),
    EditorView.updateListener.of((update) => {
      if (update.docChanged) onText(update.state.doc.toString());
      const now = update.state.doc.lineAt(update.state.selection.main.head).number;
      if (now === line) return;
      line = now;
      onLine(now);
    }),
  ];
  const view = new EditorView({ state: stateOf(text, undo, extensions), parent: root, root });
  function reveal(at: number, column: number): void {
    const found = view.state.doc.line(Math.min(Math.max(at, 1), view.state.doc.lines));
    const anchor = Math.min(found.from + column - 1, found.to);
    view.dispatch({ selection: { anchor }, effects: EditorView.scrollIntoView(anchor, { y: 'center' }) });
  }
  return {
    text: () => view.state.doc.toString(),
    line: () => line,
    undo: () => (view.state.toJSON(fields) as { readonly history: unknown }).history,
    mark(problems, hints) {
      const { doc } = view.state;
      const marks = [
        ...problems.map((problem) => diagnosticOf(doc, problem, 'error')),
        ...hints.map((hint) => diagnosticOf(doc, hint, 'info')),
      ];
      view.dispatch(setDiagnostics(view.state, marks));
    },
    goTo(at, column) {
      reveal(at, column);
      view.focus();
    },
    reveal,
    find: () => openSearchPanel(view),
    insert(above, text) {
      const { from } = view.state.doc.line(Math.min(above, view.state.doc.lines));
      view.dispatch({ changes: { from, insert: `${text}\n` } });
    },
    addImages({ references, definitions }) {
      const { doc, selection } = view.state;
      const lines = doc.toString().split('\n');
      const isInQuestion = lineContextOf(lines, line - 1).in === 'predict';
      const from = isInQuestion ? selection.main.head : doc.line(paragraphBreakAfter(lines, line - 1) + 1).to;
      const insert = isInQuestion || references === '' ? references : `\n\n${references}\n`;
      view.dispatch({
        changes: [
          { from, insert },
          { from: doc.length, insert: definitions },
        ],
        // Select the description, so that typing replaces it.
        ...(insert !== '' && {
          selection: { anchor: from + insert.indexOf('[') + 1, head: from + insert.indexOf(']') },
          scrollIntoView: true,
        }),
      });
      view.focus();
    },
    replace(insert) {
      view.dispatch({
        changes: { from: 0, to: view.state.doc.length, insert },
        annotations: isolateHistory.of('full'),
      });
      view.focus();
    },
    close: () => view.destroy(),
  };
}

/** The initial state, with the saved undo history if it is compatible. */
function stateOf(doc: string, undo: unknown, extensions: Extension): EditorState {
  if (undo !== undefined) {
    try {
      const json = { doc, selection: { main: 0, ranges: [{ anchor: 0, head: 0 }] }, history: undo };
      return EditorState.fromJSON(json, { extensions }, fields);
    } catch {
      // Incompatible history: start without it.
    }
  }
  return EditorState.create({ doc, extensions });
}

/** Converts a problem to a diagnostic that extends to the end of the word or line. */
function diagnosticOf(
  doc: Text,
  { line, column, message, hint }: Problem,
  severity: 'error' | 'info',
): Diagnostic {
  const { from, to, text } = doc.line(Math.min(Math.max(line, 1), doc.lines));
  const begin = Math.min(from + column - 1, to);
  const word = /^[^\s,;:{}[\]()]+/.exec(text.slice(begin - from))?.[0].length ?? 0;
  const end = column === 1 ? to : begin + word;
  return { from: begin, to: end, severity, message: hint === undefined ? message : `${message}\n${hint}` };
}

const vocabularies = new Map<string, Promise<Vocabulary | undefined>>();

/** Loads and caches a protocol's vocabulary. */
export function vocabularyCalled(id: string): Promise<Vocabulary | undefined> {
  let found = vocabularies.get(id);
  if (!found) {
    found = protocolCalled(id).then(
      (protocol) => protocol && vocabularyOf(protocol),
      () => undefined,
    );
    vocabularies.set(id, found);
  }
  return found;
}

/** Loads the vocabularies of the protocols that the lesson names. */
export async function vocabulariesOf(lines: readonly string[]): Promise<Vocabularies> {
  const head = frontMatterFieldsOf(lines);
  const [main, beside] = await Promise.all([
    vocabularyCalled(head.protocol),
    head.beside === undefined ? undefined : vocabularyCalled(head.beside),
  ]);
  return { main, beside };
}

async function suggest(context: CompletionContext): Promise<CompletionResult | null> {
  const { doc } = context.state;
  const here = doc.lineAt(context.pos);
  const lines = doc.toString().split('\n');
  const column = context.pos - here.from;
  // On an empty line, suggest only on request.
  if (!context.explicit && here.text.slice(0, column).trim() === '') return null;
  const { from, suggestions } = complete(lines, here.number - 1, column, await vocabulariesOf(lines));
  if (suggestions.length === 0) return null;
  const options = suggestions.map(({ label, template, detail, info }, i) => ({
    ...snippetOr(label, template),
    ...(detail !== undefined && { detail }),
    ...(info !== undefined && { info }),
    // Keep the protocol's order instead of sorting alphabetically.
    boost: -i / 10,
  }));
  return { from: here.from + from, options };
}

const snippetOr = (label: string, template: string | undefined) =>
  template === undefined
    ? { label, ...(label.endsWith(' ') && { apply: applyAndSuggest(label) }) }
    : snippetCompletion(template, { label });

/** Inserts a word and opens the suggestions for the next one. */
const applyAndSuggest = (label: string) => (view: EditorView, _: unknown, from: number, to: number) => {
  view.dispatch({ changes: { from, to, insert: label }, selection: { anchor: from + label.length } });
  startCompletion(view);
};
