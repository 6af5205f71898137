/** Configures CodeMirror for a student's file. */
import {
  autocompletion,
  closeBrackets,
  closeBracketsKeymap,
  type CompletionSource,
} from '@codemirror/autocomplete';
import { isolateHistory } from '@codemirror/commands';
import { localCompletionSource, typescriptLanguage } from '@codemirror/lang-javascript';
import { bracketMatching, HighlightStyle, indentOnInput, syntaxHighlighting } from '@codemirror/language';
import { type Diagnostic, setDiagnostics } from '@codemirror/lint';
import { openSearchPanel } from '@codemirror/search';
import { Annotation, Prec, StateEffect, StateField, type Text } from '@codemirror/state';
import { Decoration, type DecorationSet, EditorView, keymap } from '@codemirror/view';
import { tags } from '@lezer/highlight';
import { CodeError } from '../../../api/handlers/program.ts';
import type { CodeMistake } from '../../../api/handlers/types.ts';
import { compile } from '../logic/sandbox/compile.ts';
import { LIMITS } from '../logic/sandbox/limits.ts';
import { editorBasics } from '../../editor/editor-basics.ts';
import { complete } from './complete.ts';
import type { Member } from './interface.ts';
import { misspellingsIn } from './misspellings.ts';

export interface CodeEditor {
  /** Changes the text to this, as one undoable change, without reporting it. */
  readonly setCode: (code: string) => void;
  /** Highlights a line, or none, and scrolls to it. */
  readonly highlight: (line: number | undefined) => void;
  /** Shows an error on its line until the next edit. */
  readonly mark: (mistake: CodeMistake | undefined) => void;
  /** Puts the cursor on a line. */
  readonly goTo: (line: number) => void;
  /** Opens the search. */
  readonly find: () => void;
  readonly close: () => void;
}

export interface CodeEvents {
  readonly onCode: (code: string) => void;
  readonly onRun: () => void;
}

/** How long typing must pause before the syntax is checked, in ms. */
const PAUSE = 900;

const colors = HighlightStyle.define([
  { tag: [tags.keyword, tags.bool, tags.null], color: 'var(--accent)' },
  { tag: tags.function(tags.definition(tags.variableName)), fontWeight: '700' },
  { tag: tags.string, color: 'var(--ok)' },
  { tag: tags.number, color: 'var(--gold)' },
  { tag: tags.comment, color: 'var(--mute)' },
]);

const theme = EditorView.theme({
  '&.cm-editor .cm-scroller': { fontSize: '13px', lineHeight: '1.55' },
  '.cm-line.cm-running': { backgroundColor: 'var(--gold-tint)' },
  '&.cm-focused .cm-matchingBracket': { backgroundColor: 'var(--marker)' },
  '.cm-completionDetail': { marginLeft: '0', color: 'var(--mute)', fontStyle: 'normal' },
});

const isOutside = Annotation.define<true>();
const setRunning = StateEffect.define<number | undefined>();

const running = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update(lines, { effects, changes }) {
    const effect = effects.find((one) => one.is(setRunning));
    if (!effect) return lines.map(changes);
    return Decoration.set(
      effect.value === undefined ? [] : Decoration.line({ class: 'cm-running' }).range(effect.value),
    );
  },
  provide: (field) => EditorView.decorations.from(field),
});

const lineAt = (doc: Text, line: number) => doc.line(Math.min(Math.max(line, 1), doc.lines));

/** An error, and the likely misspellings. */
function diagnosticsOf(doc: Text, mistake: CodeMistake | undefined): Diagnostic[] {
  const misspellings = doc.length > LIMITS.source ? [] : misspellingsIn(doc.toString());
  return [mistake, ...misspellings].flatMap((one) => {
    if (one?.line === undefined) return [];
    const { from, to, text } = lineAt(doc, one.line);
    const severity = one === mistake ? 'error' : 'info';
    return [{ from: from + text.length - text.trimStart().length, to, severity, message: one.says }];
  });
}

function syntaxMistakeIn(code: string): CodeMistake | undefined {
  try {
    compile(code);
    return undefined;
  } catch (error) {
    return error instanceof CodeError ? { says: error.message, line: error.line } : undefined;
  }
}

/** The one stretch in which two texts differ, so that the cursor and the scroll position outside it stay. */
function difference(old: string, now: string): { from: number; to: number; insert: string } {
  const shorter = Math.min(old.length, now.length);
  let [from, end] = [0, 0];
  while (from < shorter && old[from] === now[from]) from++;
  while (end < shorter - from && old.at(-1 - end) === now.at(-1 - end)) end++;
  return { from, to: old.length - end, insert: now.slice(from, now.length - end) };
}

export function createCodeEditor(
  root: ShadowRoot,
  code: string,
  members: readonly Member[],
  { onCode, onRun }: CodeEvents,
): CodeEditor {
  let timer: ReturnType<typeof setTimeout> | undefined;
  const suggest: CompletionSource = (context) => {
    const found = complete(context.state.doc.toString(), context.pos, members);
    if (!found) return localCompletionSource(context);
    const options = found.suggestions.map((one, i) => ({ ...one, boost: -i / 10 }));
    return { from: context.pos - found.typed, options, validFor: /^[\w$]*$/ };
  };
  const run = (): boolean => {
    onRun();
    return true;
  };
  const mark = (mistake: CodeMistake | undefined): void =>
    view.dispatch(setDiagnostics(view.state, diagnosticsOf(view.state.doc, mistake)));
  const view: EditorView = new EditorView({
    doc: code,
    parent: root,
    root,
    extensions: [
      Prec.high(keymap.of([{ key: 'Mod-Enter', run }, ...closeBracketsKeymap])),
      theme,
      editorBasics('Your code'),
      typescriptLanguage,
      syntaxHighlighting(colors),
      indentOnInput(),
      bracketMatching(),
      closeBrackets(),
      running,
      autocompletion({ override: [suggest], icons: false }),
      EditorView.updateListener.of(({ docChanged, state, transactions }) => {
        if (!docChanged) return;
        if (!transactions.some((one) => one.annotation(isOutside))) onCode(state.doc.toString());
        clearTimeout(timer);
        timer = setTimeout(() => mark(syntaxMistakeIn(view.state.doc.toString())), PAUSE);
      }),
    ],
  });
  return {
    mark(mistake) {
      clearTimeout(timer);
      mark(mistake);
    },
    setCode(next) {
      const old = view.state.doc.toString();
      if (next !== old)
        view.dispatch({
          changes: difference(old, next),
          annotations: [isOutside.of(true), isolateHistory.of('full')],
        });
    },
    highlight(line) {
      const from = line === undefined ? undefined : lineAt(view.state.doc, line).from;
      const scroll = from === undefined ? [] : [EditorView.scrollIntoView(from, { y: 'start', yMargin: 64 })];
      view.dispatch({ effects: [setRunning.of(from), ...scroll] });
    },
    goTo(line) {
      const { to } = lineAt(view.state.doc, line);
      view.dispatch({ selection: { anchor: to }, effects: EditorView.scrollIntoView(to, { y: 'center' }) });
      view.focus();
    },
    find: () => openSearchPanel(view),
    close() {
      clearTimeout(timer);
      view.destroy();
    },
  };
}
