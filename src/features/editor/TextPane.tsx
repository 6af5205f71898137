/** The source editor, with a line of contextual help. */
import { type ReactElement, useEffect, useRef, useState } from 'react';
import { Button } from '../../views/ui/Button.tsx';
import { createEditor, type Editor, type EditorEvents, vocabulariesOf } from './editor.ts';
import { KEYBOARD_HELP } from './editor-basics.ts';
import { phraseOf } from './phrases.ts';
import { frontMatterFieldsOf, lineContextOf } from './line-context.ts';

/** `text` and `undo` are initial values. Later changes go through the `Editor`. */
export interface TextPaneProps extends EditorEvents {
  readonly text: string;
  readonly undo: unknown;
  readonly onFind: () => void;
  readonly onAddIds: () => void;
  /** Called when the editor has been created. */
  readonly onReady: (editor: Editor) => void;
}

export function TextPane({
  text,
  undo,
  onText,
  onLine,
  onImages,
  onFind,
  onAddIds,
  onReady,
}: TextPaneProps): ReactElement {
  const host = useRef<HTMLDivElement>(null);
  const picker = useRef<HTMLInputElement>(null);
  const given = useRef({ text, undo, onText, onLine, onImages, onReady });
  const [help, setHelp] = useState<Help>();
  useEffect(() => {
    given.current = { ...given.current, onText, onLine, onImages, onReady };
  }, [onText, onLine, onImages, onReady]);
  useEffect(() => {
    const at = host.current;
    if (!at) return;
    let isOpen = true;
    const updateHelp = (): void => {
      void helpFor(editor.text(), editor.line()).then((found) => isOpen && setHelp(found));
    };
    const root = at.shadowRoot ?? at.attachShadow({ mode: 'open' });
    const editor = createEditor(root, given.current.text, given.current.undo, {
      onText(now) {
        // Keeps the edits if the editor is recreated.
        given.current.text = now;
        given.current.onText(now);
        updateHelp();
      },
      onImages: (files) => given.current.onImages(files),
      onLine(line) {
        given.current.onLine(line);
        updateHelp();
      },
    });
    given.current.onReady(editor);
    return () => {
      isOpen = false;
      editor.close();
    };
  }, []);
  return (
    <div className="write-text">
      <div className="write-editor" ref={host} />
      <div className="write-footer">
        <p className="write-help">
          {help ? (
            <>
              <code>{help.pattern}</code> {help.says}
            </>
          ) : (
            KEYBOARD_HELP
          )}
        </p>
        <Button size="small" aria-keyshortcuts="Control+F" onClick={onFind}>
          Find
        </Button>
        <Button size="small" onClick={() => picker.current?.click()}>
          Add image
        </Button>
        <Button
          size="small"
          title="Keeps links and saved answers valid when you reword the lesson"
          onClick={onAddIds}
        >
          Add ids
        </Button>
        <input
          ref={picker}
          hidden
          type="file"
          accept="image/*"
          multiple
          onChange={(event) => {
            onImages([...(event.target.files ?? [])]);
            event.target.value = '';
          }}
        />
      </div>
    </div>
  );
}

/** Help for the cursor's line. */
interface Help {
  readonly pattern: string;
  readonly says: string;
}

async function helpFor(text: string, line: number): Promise<Help | undefined> {
  const lines = text.split('\n');
  const place = lineContextOf(lines, line - 1);
  const said = lines[line - 1] ?? '';
  const claim = /:=\s*([^;]*)/.exec(said)?.[1];
  if (place.in !== 'do' && place.in !== 'check' && (place.in !== 'predict' || claim === undefined))
    return undefined;
  const { main, beside } = await vocabulariesOf(lines);
  const side = /^\s*(beside|both):\s*/.exec(said);
  const vocabulary = side?.[1] === 'beside' ? beside : main;
  if (!vocabulary) return undefined;
  const entries = place.in === 'do' ? vocabulary.verbs : vocabulary.claims;
  const { nodes } = frontMatterFieldsOf(lines, vocabulary.nodes);
  const found = phraseOf(entries, claim ?? said.slice(side?.[0].length ?? 0), nodes);
  return found && { pattern: found.phrase.pattern, says: found.says };
}
