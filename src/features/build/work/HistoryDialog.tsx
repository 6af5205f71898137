/** Lists the earlier versions of the code, and restores one. */
import { type ReactElement, useState } from 'react';
import { Button } from '../../../views/ui/Button.tsx';
import { Dialog } from '../../../views/ui/Dialog.tsx';
import { CodeListing } from '../editor/CodeListing.tsx';
import { historyOf } from './saved-work.ts';

const TIME = new Intl.DateTimeFormat(undefined, { dateStyle: 'medium', timeStyle: 'short' });

interface Props {
  readonly exercise: string;
  readonly onRestore: (code: string) => void;
  readonly onClose: () => void;
}

export function HistoryDialog({ exercise, onRestore, onClose }: Props): ReactElement {
  const [versions] = useState(() => historyOf(exercise));
  const [chosen, setChosen] = useState(versions[0]);
  return (
    <Dialog title="History" onClose={onClose} wide>
      {chosen ? (
        <>
          <div className="build-history">
            <ul aria-label="Versions">
              {versions.map((version, i) => (
                <li key={i}>
                  <button type="button" aria-pressed={version === chosen} onClick={() => setChosen(version)}>
                    {version.why} <span className="aside">{TIME.format(version.when)}</span>
                  </button>
                </li>
              ))}
            </ul>
            <CodeListing label="This version" code={chosen.code} />
          </div>
          <p className="dialog-buttons flow">
            <Button variant="primary" onClick={() => onRestore(chosen.code)}>
              Restore this version
            </Button>
            <span className="aside">Your current code stays in the history.</span>
          </p>
        </>
      ) : (
        <p>There are no earlier versions yet. One is kept whenever you run the tests or replace your code.</p>
      )}
    </Dialog>
  );
}
