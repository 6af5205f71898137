/** A modal dialog. */
import { type ReactElement, type ReactNode, useEffect, useId, useRef } from 'react';
import { IconButton } from './Button.tsx';

export interface DialogProps {
  readonly title: string;
  /** Called on Esc, the close button or a backdrop click. */
  readonly onClose: () => void;
  readonly children: ReactNode;
  readonly wide?: boolean | undefined;
}

/** Open while mounted. The browser traps focus, and we restore it on close. */
export function Dialog({ title, onClose, children, wide }: DialogProps): ReactElement {
  const box = useRef<HTMLDialogElement>(null);
  const heading = useId();
  useEffect(() => {
    const dialog = box.current;
    if (!dialog) return;
    const before = document.activeElement;
    dialog.showModal();
    // Without a layout here, WebKit first reports the figures inside as empty, and then an observer loop.
    dialog.getBoundingClientRect();
    return () => {
      dialog.close();
      if (before instanceof HTMLElement) before.focus();
    };
  }, []);
  useEffect(() => {
    const dialog = box.current;
    if (!dialog) return;
    const cancel = (event: Event) => {
      event.preventDefault();
      onClose();
    };
    const press = (event: MouseEvent) => {
      if (event.target === dialog) onClose();
    };
    dialog.addEventListener('cancel', cancel);
    dialog.addEventListener('mousedown', press);
    return () => {
      dialog.removeEventListener('cancel', cancel);
      dialog.removeEventListener('mousedown', press);
    };
  }, [onClose]);
  return (
    <dialog ref={box} aria-labelledby={heading} className={wide ? 'dialog dialog-wide' : 'dialog'}>
      <div className="dialog-sheet">
        <header className="dialog-head">
          <h2 id={heading}>{title}</h2>
          <IconButton icon="close" name="Close" onClick={onClose} />
        </header>
        <div className="dialog-body">{children}</div>
      </div>
    </dialog>
  );
}
