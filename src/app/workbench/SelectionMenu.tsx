/** The action menu for a selected node, message or link. */
import { type ReactElement, type ReactNode, useMemo } from 'react';
import type { Action } from '../../engine/action.ts';
import { findInFlight, isCut, type NodeId } from '../../engine/world.ts';
import type { Player } from '../../playback/player/player.ts';
import { Button } from '../../views/ui/Button.tsx';
import { Popover } from '../../views/ui/Popover.tsx';
import type { Selection } from '../../views/shared/input/selection.ts';
import { linkActionsOf, type MenuItem } from './action-menus.ts';
import { isSlowLink, slownessBetween } from './fault-choices.ts';
import { usePlayer } from './hooks.ts';
import { InspectorView } from '../../views/panels/inspector/lazy.ts';
import { anchorOf, middleOf, NODE_MENU } from './menu-anchor.ts';
import { NodeMenu } from './NodeMenu.tsx';
import { askWhy } from './shown-explanation.ts';
import { HoldTime } from './hold-time.ts';
import { MessageMenu } from './MessageMenu.tsx';
import { movesAllowedBy } from './task-input.ts';
import './selection-menu.css';

const LABELS = {
  whatWith: (id: string) => `Actions for ${id}`,
};

export interface SelectionMenuProps {
  readonly player: Player;
  /** The figure's second run. */
  readonly beside?: Player | undefined;
  readonly selection: Selection | undefined;
  readonly onClose: () => void;
  /** Also shows a selected log entry. */
  readonly withState?: boolean;
  /** Opens the page's inspector, which then has the node's state and its own switches. */
  readonly onInspect?: ((node: NodeId) => void) | undefined;
  /** A selector of the figure it was selected in, where there are several. */
  readonly within?: string;
  /** Offers “Why?”. The page must show the answer. */
  readonly canAsk?: boolean | undefined;
}

/** A popover beside what was selected. */
export function SelectionMenu(props: SelectionMenuProps): ReactElement | null {
  const { beside, selection, onClose, withState, canAsk, onInspect } = props;
  const { player, within = '' } =
    beside && selection?.isBeside ? { player: beside, within: '[data-side="right"]' } : props;
  const { moment, event } = usePlayer(player, selection ? 0 : Infinity);
  const pressed = useMemo(() => selection && anchorOf(selection, within), [selection, within]);
  if (!selection || (selection.kind === 'entry' && !withState) || (selection.isBeside && !beside))
    return null;
  const anchor = (pressed?.isConnected ? pressed : anchorOf(selection, within))?.getBoundingClientRect();
  if (!anchor) return null;
  const act = (...actions: readonly Action[]): void => {
    player.act(...actions);
    onClose();
  };
  const ask = (question: string): void => {
    askWhy(player, question);
    onClose();
  };
  const { world } = moment;
  const allows = movesAllowedBy(player);
  const button = ({ key, label, action, isDisabled }: MenuItem): ReactNode =>
    (allows?.(action) ?? true) && (
      <Button key={key} onClick={() => act(action)} disabled={isDisabled || !player.accepts(action)}>
        {label}
      </Button>
    );
  const inside = (
    <InspectorView world={world} before={event?.before} protocol={player.protocol} selection={selection} />
  );
  switch (selection.kind) {
    case 'node': {
      const node = world.nodes.find(({ id }) => id === selection.id);
      return node ? (
        <Popover
          key={node.id}
          anchor={anchor}
          label={LABELS.whatWith(node.id)}
          onClose={onClose}
          position={NODE_MENU}
        >
          <NodeMenu
            player={player}
            world={world}
            node={node}
            act={act}
            allows={allows}
            onAsk={canAsk ? ask : undefined}
            onClose={onClose}
            state={inside}
            onInspect={onInspect}
          />
          <HoldTime player={player} onOvertaken={onClose} />
        </Popover>
      ) : null;
    }
    case 'message': {
      const messages = (selection.crowd ?? [selection.id]).flatMap((id) => findInFlight(world, id) ?? []);
      return messages.length > 0 ? (
        <Popover
          key={selection.id}
          anchor={anchor}
          label="Actions for this message"
          onClose={onClose}
          position={NODE_MENU}
        >
          <MessageMenu {...{ player, world, messages, act, allows }} covers={selection.covers} />
          <HoldTime player={player} onOvertaken={onClose} />
        </Popover>
      ) : null;
    }
    case 'entry':
      return (
        <Popover anchor={anchor} label={LABELS.whatWith(selection.node)} onClose={onClose}>
          {canAsk && (
            <div className="menu-buttons stack">
              <Button onClick={() => ask(`entry.${selection.index}.${selection.node}`)}>
                Explain this entry
              </Button>
            </div>
          )}
          {inside}
          <HoldTime player={player} onOvertaken={onClose} />
        </Popover>
      );
    case 'link': {
      const { from, to } = selection;
      const [there, back] = [isCut(world, from, to), isCut(world, to, from)];
      const isSlow = isSlowLink(world, from, to);
      return (
        <Popover anchor={middleOf(anchor)} label={`Actions for the link ${from}–${to}`} onClose={onClose}>
          <p className="menu-says prose-text">
            {there && back
              ? `The link between ${from} and ${to} is cut.`
              : there || back
                ? `The link between ${from} and ${to} is cut one way.`
                : `The link between ${from} and ${to} ${isSlow ? `is slower by ${Math.round(slownessBetween(world, from, to))} ms` : 'works'}.`}
          </p>
          <div className="menu-buttons stack">
            {linkActionsOf(player.protocol, world, from, to).map(button)}
          </div>
          <HoldTime player={player} onOvertaken={onClose} />
        </Popover>
      );
    }
  }
}
