/** A task's moves as buttons, for those who do not use the figure. */
import { type ReactElement, useEffect, useRef, useState } from 'react';
import { refusalOf } from '../../../playback/player/task-transition.ts';
import type { Selection } from '../../../views/shared/input/selection.ts';
import { Button } from '../../../views/ui/Button.tsx';
import { type ListedMove, choicesOf } from '../../workbench/choices.ts';
import { usePlayer } from '../../workbench/hooks.ts';
import { PartitionDialog, SelectionMenu } from '../../workbench/lazy-parts.ts';
import type { AttemptPanelProps } from './AttemptPanel.tsx';
import './move-list.css';

type MoveListProps = Pick<AttemptPanelProps, 'player' | 'taskState'>;

export function MoveList(props: MoveListProps): ReactElement {
  const [isOpen, setOpen] = useState(false);
  const root = useRef<HTMLDetailsElement>(null);
  useEffect(() => {
    if (isOpen) root.current!.scrollIntoView({ block: 'nearest' });
  }, [isOpen]);
  return (
    <details
      ref={root}
      className="task-all"
      lang="en"
      onToggle={({ currentTarget }) => setOpen(currentTarget.open)}
    >
      <summary>List available moves</summary>
      {isOpen && <Moves {...props} />}
    </details>
  );
}

function Moves({ player, taskState }: MoveListProps): ReactElement {
  const { playing } = usePlayer(player);
  const [selection, setSelection] = useState<Selection>();
  const [isCutting, setCutting] = useState(false);
  const nodes = player.task() ? choicesOf(player) : [];
  const mayCut = refusalOf(taskState, { kind: 'cut', links: [] }) === undefined;
  const maySettle = refusalOf(taskState, { kind: 'settle' }) === undefined;
  const button = ({ label, name, actions }: ListedMove): ReactElement => (
    <Button
      key={name}
      size="small"
      aria-label={label === name ? undefined : name}
      onClick={() => player.act(...actions)}
    >
      {label}
    </Button>
  );
  return (
    <section className="choices" aria-label="Available moves" data-keeps-focus>
      {nodes.length === 0 && !mayCut && !playing && (
        <p className="mute">
          {maySettle
            ? 'No node has a move now. Let the run go on, or undo a move.'
            : 'No moves are left. Undo a move, or reset.'}
        </p>
      )}
      {nodes.map(({ node, up, arrivals, choices, hasMore }) => (
        <div
          key={node}
          className="choices-node"
          role="group"
          aria-label={`Moves for ${node}`}
          data-keeps-focus
        >
          <h2>
            {node}
            {!up && <small className="mute"> crashed</small>}
          </h2>
          <div className="choices-items stack">
            {arrivals.map((arrival) => (
              <div key={arrival.id} className="choices-message">
                <span className="choices-says">{arrival.says}</span>
                <span className="flow">{arrival.choices.map(button)}</span>
              </div>
            ))}
            <div className="flow">
              {choices.map(button)}
              {hasMore && (
                <Button
                  size="small"
                  aria-haspopup="dialog"
                  onClick={() => setSelection({ kind: 'node', id: node })}
                >
                  {`${choices.length > 0 ? 'More moves' : 'Moves'} for ${node}…`}
                </Button>
              )}
            </div>
          </div>
        </div>
      ))}
      {mayCut && (
        <p>
          <Button size="small" aria-haspopup="dialog" onClick={() => setCutting(true)}>
            Partition, or cut a link…
          </Button>
        </p>
      )}
      {selection && <SelectionMenu {...{ player, selection }} onClose={() => setSelection(undefined)} />}
      {isCutting && <PartitionDialog player={player} onClose={() => setCutting(false)} />}
    </section>
  );
}
