/** Adds an item to the lecture that the user chooses. */
import { type ReactElement, useEffect, useRef, useState } from 'react';
import { messageOf, plural } from '../../../engine/words.ts';
import { Button } from '../../../views/ui/Button.tsx';
import { Dialog } from '../../../views/ui/Dialog.tsx';
import { Notice } from '../../../views/ui/Notice.tsx';
import { savedLectures } from './storage/saved-lectures.ts';
import { useAsync } from '../../../app/shell/useAsync.ts';
import type { AddedItem } from './add-item.ts';
import './lectures.css';

interface AddToLectureDialogProps {
  readonly title: string;
  readonly description: string;
  /** For the button that closes the dialog afterward. */
  readonly stayLabel: string;
  /** Without a key, it starts a lecture. */
  readonly onAdd: (place: { readonly key?: string }) => Promise<AddedItem>;
  readonly onClose: () => void;
}

export function AddToLectureDialog(props: AddToLectureDialogProps): ReactElement {
  const { description, stayLabel, onAdd, onClose } = props;
  const { value: lectures = [] } = useAsync(savedLectures);
  const [added, setAdded] = useState<AddedItem>();
  const [error, setError] = useState<string>();
  const isAdding = useRef(false);
  const link = useRef<HTMLAnchorElement>(null);
  useEffect(() => link.current?.focus(), [added]);
  function add(key?: string): void {
    if (isAdding.current) return;
    isAdding.current = true;
    onAdd(key === undefined ? {} : { key }).then(setAdded, (cause: unknown) => {
      isAdding.current = false;
      setError(messageOf(cause));
    });
  }
  return (
    <Dialog title={props.title} onClose={onClose}>
      <p role="status">{added?.message ?? description}</p>
      {added ? (
        <div className="dialog-buttons flow">
          <a ref={link} className="button button-primary" href={added.address}>
            Open the lecture
          </a>
          <Button onClick={onClose}>{stayLabel}</Button>
        </div>
      ) : (
        <>
          {error !== undefined && <Notice tone="bad">{error}</Notice>}
          <ul>
            {lectures.map(({ key, lecture: { title, items } }) => (
              <li key={key} className="lecture-found">
                <p dir="auto">
                  {title || 'Untitled lecture'}
                  <small>{plural(items.length, 'item')}</small>
                </p>
                <Button aria-label={`Add to ${title}`} onClick={() => add(key)}>
                  Add
                </Button>
              </li>
            ))}
          </ul>
          <div className="dialog-buttons flow">
            <Button onClick={() => add()}>Add to a new lecture</Button>
          </div>
        </>
      )}
    </Dialog>
  );
}
