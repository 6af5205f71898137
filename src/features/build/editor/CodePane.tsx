/** Keeps an editor and the saved code in step. */
import { type ReactElement, useEffect, useRef } from 'react';
import type { WorkStore } from '../work/work-store.ts';
import { type CodeEditor, createCodeEditor } from './code-editor.ts';
import type { Member } from './interface.ts';

/** All of these must keep their identity. */
interface Props {
  readonly work: WorkStore;
  readonly members: readonly Member[];
  readonly onRun: () => void;
  readonly onReady: (editor: CodeEditor) => void;
}

export function CodePane({ work, members, onRun, onReady }: Props): ReactElement {
  const host = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const root = host.current!.shadowRoot ?? host.current!.attachShadow({ mode: 'open' });
    const editor = createCodeEditor(root, work.store.getState().code, members, { onCode: work.edit, onRun });
    const unsubscribe = work.store.subscribe(({ code }) => editor.setCode(code));
    onReady(editor);
    return () => {
      unsubscribe();
      editor.close();
    };
  }, [work, members, onRun, onReady]);
  return <div className="build-editor" ref={host} />;
}
