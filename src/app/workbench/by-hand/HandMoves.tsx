/** The moves of a run by hand. The usual ones take one click each, and the rest are in the nodes' menus. */
import { type ReactElement, useMemo, useRef } from 'react';
import type { Player } from '../../../playback/player/player.ts';
import { Button } from '../../../views/ui/Button.tsx';
import { usePreservedFocus } from '../usePreservedFocus.ts';
import { usePlayer } from '../hooks.ts';
import { WaitingGroupView } from './WaitingGroupView.tsx';
import { nodeMovesOf } from './node-moves.ts';
import { messageGroupsOf } from './waiting-messages.ts';
import './hand-moves.css';

export function HandMoves({ player }: { readonly player: Player }): ReactElement {
  const { moment, runs, current, version } = usePlayer(player, Infinity);
  const { world } = moment;
  const run = runs[current]!;
  const moves = useMemo(
    () => nodeMovesOf(run, world, (action) => player.accepts(action)),
    [player, run, world],
  );
  const groups = messageGroupsOf(player.protocol.viewModel, world);
  const [nodes, messages] = [useRef<HTMLElement>(null), useRef<HTMLElement>(null)];
  usePreservedFocus(nodes, 'h2', String(version));
  usePreservedFocus(messages, 'h2', String(version));
  return (
    <div className="hand-moves">
      <section ref={nodes} aria-label="Nodes">
        <h2 className="label" tabIndex={-1}>
          Nodes
        </h2>
        {moves.map(({ label, actions }) => (
          <div key={label} className="hand-move">
            <span>{label}</span>
            <span className="hand-nodes">
              {world.nodes.map(({ id }) => (
                <Button
                  key={id}
                  size="small"
                  translate="no"
                  aria-label={`${label}: ${id}`}
                  disabled={!actions.has(id)}
                  onClick={() => player.act(actions.get(id)!)}
                >
                  {id}
                </Button>
              ))}
            </span>
          </div>
        ))}
      </section>
      <section ref={messages} aria-label="Waiting messages">
        <h2 className="label" tabIndex={-1}>
          Waiting messages
        </h2>
        {groups.length === 0 && <p className="hand-move aside">No message is waiting.</p>}
        {groups.map((group) => (
          <WaitingGroupView key={group.key} {...{ player, group }} />
        ))}
      </section>
    </div>
  );
}
