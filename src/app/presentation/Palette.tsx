/** The command palette: finds shortcuts by name. */
import { type ReactElement, useEffect, useRef, useState } from 'react';
import { Dialog } from '../../views/ui/Dialog.tsx';
import { Kbd } from '../../views/ui/Kbd.tsx';
import { type Shortcut, shortcutsNow } from '../shell/keyboard.ts';
import './palette.css';

/** Lists only the commands that are currently available. */
export function Palette({ onClose }: { readonly onClose: () => void }): ReactElement {
  const [shortcuts] = useState(shortcutsNow);
  const [wanted, setWanted] = useState('');
  const input = useRef<HTMLInputElement>(null);
  useEffect(() => input.current?.focus(), []);
  const words = wanted.toLowerCase().split(/\s+/);
  const found = shortcuts.filter(
    ({ does, run, when }) =>
      run && (when?.() ?? true) && words.every((word) => does?.toLowerCase().includes(word)),
  );
  const run = (shortcut: Shortcut): void => {
    onClose();
    // Wait until the dialog has restored focus.
    setTimeout(() => shortcut.run?.());
  };
  return (
    <Dialog title="Command palette" onClose={onClose}>
      <label className="overview-search hstack">
        Search commands
        <input
          ref={input}
          value={wanted}
          onChange={(event) => setWanted(event.target.value)}
          onKeyDown={(event) => {
            if (event.key !== 'Enter' || !found[0]) return;
            event.preventDefault();
            run(found[0]);
          }}
        />
      </label>
      <ul className="palette">
        {found.map((shortcut) => (
          <li key={shortcut.does}>
            <button type="button" onClick={() => run(shortcut)}>
              <span>{shortcut.does}</span>
              {shortcut.keys.slice(0, 2).map((key) => (
                <Kbd key={key}>{key}</Kbd>
              ))}
            </button>
          </li>
        ))}
      </ul>
      {found.length === 0 && <p>No matching command.</p>}
    </Dialog>
  );
}
