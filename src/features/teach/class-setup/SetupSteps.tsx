/** The steps from a presentation without a class server to one with a room. */
import { type ReactElement, useCallback, useState } from 'react';
import { VERSION } from '../../../course/lesson/course/version.ts';
import { Button } from '../../../views/ui/Button.tsx';
import { Notice } from '../../../views/ui/Notice.tsx';
import { deckList } from '../lectures/decks/deck-list.ts';
import { useAsync } from '../../../app/shell/useAsync.ts';
import { save, savedMessage } from '../../../app/shell/download.ts';
import { whilePresenting } from '../../../app/shell/presenting.ts';
import { setupPlan } from './setup-plan.ts';
import './class-setup.css';

const PACKAGE = `parley-${VERSION}.tgz`;

// In any other folder, npx would otherwise offer to install an unrelated package of that name.
const classCommand = (paths: readonly string[]): string =>
  ['npx --no-install parley class', ...paths].join(' ');

export function SetupSteps({ presented }: { readonly presented: string }): ReactElement {
  const { value: plan, error } = useAsync(useCallback(() => setupPlan(presented), [presented]));
  return (
    <div className="class-setup">
      <p>
        Phones need a class server, and this page has none. For now, ask for a show of hands and count them
        with the number keys.
      </p>
      <h3>Run a server on this computer</h3>
      {error !== undefined && <Notice tone="bad">{error}</Notice>}
      {plan &&
        ('address' in plan ? (
          <ol className="points">
            <InstallStep />
            <li>
              Start the server in the same folder:
              <Command command={classCommand([])} />
            </li>
            <li>
              The first time, open the lecturer’s address that it prints. Then present from{' '}
              <a href={plan.address}>the same page on that server</a>, and press U. Phones on the same network
              join by scanning the code.
            </li>
          </ol>
        ) : (
          <ol className="points">
            <InstallStep />
            <li>
              Save the file. It includes your notes, which students will not get.
              {plan.missingDecks.length > 0 && (
                <Notice tone="bad">
                  This browser does not have {deckList(plan.missingDecks)}, so the file lacks those pages.
                </Notice>
              )}
              <SaveButton file={plan.file} />
            </li>
            <li>
              Move the file to the same folder, and start the server:
              <Command
                command={classCommand(
                  plan.addedProtocol === undefined ? [plan.file.name] : [plan.file.name, 'DIR'],
                )}
              />
              {plan.addedProtocol !== undefined &&
                `Replace DIR with this site’s project folder, because ${plan.addedProtocol} is not built in.`}
            </li>
            <li>
              Open the lecturer’s address that it prints, and press U. Phones on the same network join by
              scanning the code.
            </li>
          </ol>
        ))}
      <h3>Or use your department’s server</h3>
      <p>
        On a site that is built with <code>--class-server</code>, you need only a browser. Its administrator
        will find the steps in Parley’s <code>docs/reference/class-server.md</code>.
      </p>
    </div>
  );
}

function InstallStep(): ReactElement {
  return (
    <li>
      The first time, install Node.js, put <code>{PACKAGE}</code> from Parley’s release in a new folder, and
      run this in a terminal there:
      {/* Without a prefix, npm would install into any enclosing folder that has packages. */}
      <Command command={`npm install --prefix . ./${PACKAGE}`} />
    </li>
  );
}

function SaveButton({ file }: { readonly file: File }): ReactElement {
  const [status, setStatus] = useState('');
  const onClick = (): void => {
    // A browser may leave full screen to ask where to save it.
    whilePresenting(() => save(file, file.name));
    setStatus(savedMessage(file.name));
  };
  return (
    <div className="flow">
      <Button variant="primary" onClick={onClick}>
        Save lecture file
      </Button>
      <span role="status">{status}</span>
    </div>
  );
}

function Command({ command }: { readonly command: string }): ReactElement {
  const [status, setStatus] = useState('');
  async function copy(): Promise<void> {
    try {
      await navigator.clipboard.writeText(command);
      setStatus('Copied.');
    } catch {
      setStatus('The browser blocked the clipboard. Select the command and copy it yourself.');
    }
  }
  return (
    <>
      <div className="class-setup-command">
        <code>{command}</code>
        <Button aria-label={`Copy ${command}`} onClick={() => void copy()}>
          Copy
        </Button>
      </div>
      <p role="status">{status}</p>
    </>
  );
}
