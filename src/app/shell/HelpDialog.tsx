/** The help dialog. It leads with a lecturer's keys while presenting, and has a switch to disable single-character shortcuts. */
import { type ReactElement, useState } from 'react';
import type { Protocol } from '../../engine/protocol.ts';
import { drawsLogs, hasQuery } from '../../engine/view-model-parts.ts';
import type { World } from '../../engine/world.ts';
import { Dialog } from '../../views/ui/Dialog.tsx';
import { Kbd } from '../../views/ui/Kbd.tsx';
import { LegendView } from '../../views/panels/legend/View.tsx';
import { areCharacterKeysOn, setCharacterKeysOn, type Shortcut, shortcutsNow } from './keyboard.ts';
import { presentingStore } from './presenting.ts';

/** The few keys that a lecturer needs. The help shows them first while presenting. */
const presenterKeys = (isPresenterView: boolean): readonly Shortcut[] => [
  {
    keys: ['→', 'PageDown', 'Space'],
    does: 'Next. In a what-if, it plays the outcome and any repair, and then returns to the stop.',
  },
  { keys: ['←', 'PageUp'], does: 'Back, or leave a what-if' },
  ...(isPresenterView
    ? [{ keys: ['Esc'], does: 'Leave a what-if' }]
    : [
        { keys: ['Esc'], does: 'Leave a what-if first, and then the presentation' },
        { keys: ['S'], does: 'Open the presenter view, with your notes' },
      ]),
  { keys: ['O'], does: 'Open the overview, to jump ahead or back' },
  { keys: ['1–5'], does: 'At a question, count a raised hand' },
  { keys: ['U'], does: 'Let the class vote by phone' },
  { keys: ['B'], does: 'Black screen' },
];

const SEARCH: Shortcut = { keys: ['Ctrl K'], does: 'Search the course' };

const KeyTable = ({ shortcuts }: { readonly shortcuts: readonly Shortcut[] }): ReactElement => (
  <table className="help-table">
    <thead className="visually-hidden">
      <tr>
        <th scope="col">Key</th>
        <th scope="col">Action</th>
      </tr>
    </thead>
    <tbody>
      {shortcuts.map(({ keys, does }) => (
        <tr key={does}>
          <th scope="row">
            {keys.map((key) => (
              <Kbd key={key}>{key}</Kbd>
            ))}
          </th>
          <td>{does}</td>
        </tr>
      ))}
    </tbody>
  </table>
);

/** A dialog that lists the shortcuts of a page. */
export function HelpDialog({
  protocol,
  world,
  onClose,
}: {
  readonly protocol: Protocol;
  readonly world: World;
  readonly onClose: () => void;
}): ReactElement {
  const [letters, setLetters] = useState(areCharacterKeysOn);
  const { presenting, isPresenterView = false } = presentingStore.getState();
  // Two runs on one page register the same key twice.
  const listed = shortcutsNow().filter(
    ({ does, keys }, i, all) =>
      does !== undefined && all.findIndex((other) => other.does === does && other.keys[0] === keys[0]) === i,
  );
  const hasKey = (key: string): boolean => listed.some(({ keys }) => keys.includes(key));
  // The lab can be presented too, but has neither stops nor a presenter view.
  const isLecturing = (presenting || isPresenterView) && hasKey('S') && hasKey('O');
  // While lecturing, that key opens the command palette.
  const canSearch = !isLecturing && !('embed' in document.documentElement.dataset);
  const { viewModel } = protocol;
  const legend = (
    <LegendView
      protocol={protocol}
      parts={{
        logs: drawsLogs(viewModel, world),
        ledger: viewModel.ledger !== undefined,
        chains: protocol.followsLongestChain === true,
        phases: viewModel.phases !== undefined,
        members: hasQuery(viewModel, 'membership'),
      }}
    />
  );
  const hasKeyboard = !matchMedia('(pointer: coarse)').matches;
  const everything = (
    <>
      {!hasKeyboard && legend}
      <KeyTable shortcuts={canSearch ? [...listed, SEARCH] : listed} />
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
      {hasKeyboard && legend}
      <p>
        <a href="#/notices">Licenses</a> · <a href="#/accessibility">Accessibility</a>
      </p>
    </>
  );
  return (
    <Dialog title="Shortcuts and legend" onClose={onClose} wide>
      {isLecturing ? (
        <>
          <KeyTable shortcuts={presenterKeys(isPresenterView).filter(({ keys }) => hasKey(keys[0]!))} />
          <details className="help-more">
            <summary>All shortcuts, and the legend</summary>
            {everything}
          </details>
        </>
      ) : (
        everything
      )}
    </Dialog>
  );
}
