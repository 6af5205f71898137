/** Saves a lesson to a file. */
import { titleIn } from '../../course/lesson/files/title.ts';
import { fileStemFrom } from '../../course/lesson/ids/id.ts';
import { save } from '../shell/download.ts';

/** Bytes as whole kB, at least 1. */
export const kilobytes = (bytes: number): number => Math.max(1, Math.round(bytes / 1000));

/** A file name based on the lesson's id or title. */
export function fileName(markdown: string, ending: string): string {
  const said = /^id:\s*([\w-]+)\s*$/m.exec(markdown.slice(0, 2000))?.[1];
  const id = said ?? (fileStemFrom(titleIn(markdown) ?? '') || 'lesson');
  return `${id.slice(0, 60)}.${ending}`;
}

/** Downloads text as a Markdown file. */
const download = (name: string, text: string): void =>
  save(new Blob([text], { type: 'text/markdown;charset=utf-8' }), name);

/** A writable file handle. */
interface Handle {
  readonly name: string;
  readonly createWritable: () => Promise<{
    readonly write: (text: string) => Promise<void>;
    readonly close: () => Promise<void>;
  }>;
}

/** File handles by lesson id, so that saving again overwrites the same file. */
const handles = new Map<string, Handle>();

/** The part of the File System Access interface that we use; few browsers have it. */
interface WithPicker {
  readonly showSaveFilePicker?: (options: object) => Promise<Handle>;
}

/**
 * Saves through the file picker if available, otherwise as a download. Returns the file name, or undefined if
 * the user canceled.
 */
export async function saveFile(id: string, markdown: string): Promise<string | undefined> {
  const name = fileName(markdown, 'md');
  const { showSaveFilePicker } = window as WithPicker;
  if (!showSaveFilePicker) {
    download(name, markdown);
    return name;
  }
  try {
    const types = [{ description: 'Markdown', accept: { 'text/markdown': ['.md'] } }];
    const handle = handles.get(id) ?? (await showSaveFilePicker.call(window, { suggestedName: name, types }));
    handles.set(id, handle);
    const stream = await handle.createWritable();
    await stream.write(markdown);
    await stream.close();
    return handle.name;
  } catch (error) {
    if (error instanceof DOMException && error.name === 'AbortError') return undefined;
    // The file is missing or no longer writable: fall back to a download.
    handles.delete(id);
    download(name, markdown);
    return name;
  }
}
