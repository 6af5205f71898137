/** Messages that wait together. One move handles them all, and their name opens the moves for each one. */
import { type ReactElement, useState } from 'react';
import type { Player } from '../../../playback/player/player.ts';
import { offeredWords } from '../../../views/narration/action.ts';
import { Button } from '../../../views/ui/Button.tsx';
import { Icon } from '../../../views/ui/icons.tsx';
import { FateButtons } from './FateButtons.tsx';
import { actionsOn, type WaitingGroup } from './waiting-messages.ts';

export function WaitingGroupView({
  player,
  group,
}: {
  readonly player: Player;
  readonly group: WaitingGroup;
}): ReactElement {
  const [isOpen, setOpen] = useState(false);
  const { world } = player.moment();
  return (
    <>
      <div className="hand-move">
        <button type="button" className="hand-group" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
          <Icon name="chevron-down" size={14} />
          <span key={group.name}>{group.name}</span>
        </button>
        <FateButtons player={player} group={group} />
      </div>
      {isOpen &&
        group.messages.map((message) => (
          <div key={message.id} className="hand-move hand-message">
            <span translate="no">{`${message.from} → ${message.to}`}</span>
            <span className="fate-buttons">
              {(
                [
                  ['Deliver', message.lost === '' ? actionsOn(world, [message], 'deliver')[0] : undefined],
                  ['Drop', actionsOn(world, [message], 'drop')[0]],
                  ['Duplicate', { kind: 'duplicate', message: message.id }],
                ] as const
              ).map(
                ([label, action]) =>
                  action &&
                  player.accepts(action) && (
                    <Button
                      key={label}
                      size="small"
                      variant="quiet"
                      aria-label={offeredWords(player.protocol, world, action).imperative}
                      onClick={() => player.act(action)}
                    >
                      {label}
                    </Button>
                  ),
              )}
            </span>
          </div>
        ))}
    </>
  );
}
