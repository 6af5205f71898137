/** The help dialog, with a switch to disable single-character shortcuts. */
import { type ReactElement, useState } from 'react';
import { Dialog } from '../../views/ui/Dialog.tsx';
import { Kbd } from '../../views/ui/Kbd.tsx';
import { LegendView, type LegendViewProps } from '../../views/panels/legend/View.tsx';
import { areCharacterKeysOn, setCharacterKeysOn, shortcutsNow } from './keyboard.ts';

/** A dialog that lists the shortcuts of a page. */
export function HelpDialog({
  protocol,
  onClose,
}: {
  readonly protocol: LegendViewProps['protocol'];
  readonly onClose: () => void;
}): ReactElement {
  const [letters, setLetters] = useState(areCharacterKeysOn);
  return (
    <Dialog title="Shortcuts and legend" onClose={onClose} wide>
      <table className="help-table">
        <thead className="visually-hidden">
          <tr>
            <th scope="col">Key</th>
            <th scope="col">Action</th>
          </tr>
        </thead>
        <tbody>
          {shortcutsNow()
            .filter(({ does }) => does !== undefined)
            .map(({ keys, does }) => (
              <tr key={does}>
                <th scope="row">
                  {keys.map((key) => (
                    <Kbd key={key}>{key}</Kbd>
                  ))}
                </th>
                <td>{does}</td>
              </tr>
            ))}
          {!('embed' in document.documentElement.dataset) && (
            <tr>
              <th scope="row">
                <Kbd>Ctrl K</Kbd>
              </th>
              <td>Search the course</td>
            </tr>
          )}
        </tbody>
      </table>
      <p>
        <label>
          <input
            type="checkbox"
            checked={letters}
            onChange={(event) => {
              setCharacterKeysOn(event.target.checked);
              setLetters(event.target.checked);
            }}
          />{' '}
          Enable single-key shortcuts (turn off if you use dictation)
        </label>
      </p>
      <LegendView protocol={protocol} />
      <p>
        <a href="#/notices">Licenses</a>
      </p>
    </Dialog>
  );
}
