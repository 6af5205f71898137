/** The action menu for a selected node, message or link. */
import { type FormEvent, type ReactElement, type ReactNode, useState } from 'react';
import { type Action, linksBetween } from '../../engine/action.ts';
import { adversaryOf } from '../../engine/two-faced.ts';
import { findInFlight, isCut, type Node, type NodeId, type World } from '../../engine/world.ts';
import type { Player } from '../../player/player.ts';
import { Button } from '../../ui/Button.tsx';
import { type Obstacle, placeClear } from '../../ui/place-clear.ts';
import { placeBeside } from '../../ui/placing.ts';
import { Popover } from '../../ui/Popover.tsx';
import type { Selection } from '../../views/selection.ts';
import { TEXT_THROTTLE_MS, usePlayer } from './hooks.ts';
import { lazyPart } from '../../ui/lazy.tsx';
import { InspectorView } from '../../views/inspector/lazy.ts';
import { displayName } from '../../engine/view-model.ts';
import './selection-menu.css';

const LABELS = {
  whatWith: (id: string) => `Actions for ${id}`,
  cut: (from: string, to: string) => `Cut ${from} → ${to}`,
};

const ByzantineMenu = lazyPart(async () => (await import('./ByzantineMenu.tsx')).ByzantineMenu);
const TamperMenu = lazyPart(async () => (await import('./ByzantineMenu.tsx')).TamperMenu);

export interface SelectionMenuProps {
  readonly player: Player;
  readonly selection: Selection | undefined;
  readonly onClose: () => void;
  /** Also shows the node's state, for pages without an inspector. */
  readonly withState?: boolean;
  /** A selector of the figure it was selected in, where there are several. */
  readonly within?: string;
  /** Filters the actions. By default all are allowed. */
  readonly allows?: (action: Action) => boolean;
}

const everything = (): boolean => true;

/** The selection's element, found by the data attributes that views set. */
function anchorOf(selection: Selection, within: string): Element | null {
  switch (selection.kind) {
    case 'node':
      return document.querySelector(`${within} [data-node="${CSS.escape(selection.id)}"]`);
    case 'message':
      return document.querySelector(`${within} [data-message="${selection.id}"]`);
    case 'entry':
      return document.querySelector(
        `${within} [data-entry="${CSS.escape(selection.node)} ${selection.index}"]`,
      );
    case 'link':
      return document.querySelector(`${within} .figure-stage`);
  }
}

const obstacles = (selector: string, weight: number): readonly Obstacle[] =>
  [...document.querySelectorAll(selector)].map((element) => ({
    rect: element.getBoundingClientRect(),
    weight,
  }));

/** In the lab, a node's menu leaves all nodes visible, and if it can, the side column with that node's state. */
const placeNodeMenu: typeof placeBeside = (anchor, box, room) => {
  const nodes = obstacles('.workbench-lab .figure-stage [data-node]', 10);
  return nodes.length === 0
    ? placeBeside(anchor, box, room)
    : placeClear(anchor, box, room, [
        ...nodes,
        ...obstacles('.side, .workbench > :not(main, .popover)', 0.01),
      ]);
};

/** A popover beside what was selected. */
export function SelectionMenu({
  player,
  selection,
  onClose,
  withState,
  within = '',
  allows = everything,
}: SelectionMenuProps): ReactElement | null {
  const { moment, event } = usePlayer(player, TEXT_THROTTLE_MS);
  if (!selection || (selection.kind === 'entry' && !withState)) return null;
  const anchor = anchorOf(selection, within)?.getBoundingClientRect();
  if (!anchor) return null;
  const act = (action: Action): void => {
    player.act(action);
    onClose();
  };
  const { world } = moment;
  const adversary = adversaryOf(player.protocol);
  const button = (
    action: Action,
    words: string,
    rest: { disabled?: boolean; kbd?: string } = {},
  ): ReactNode =>
    allows(action) && (
      <Button key={words} onClick={() => act(action)} {...rest}>
        {words}
      </Button>
    );
  const inside = (
    <InspectorView world={world} before={event?.before} protocol={player.protocol} selection={selection} />
  );
  switch (selection.kind) {
    case 'node': {
      const node = world.nodes.find(({ id }) => id === selection.id);
      return node ? (
        <Popover anchor={anchor} label={LABELS.whatWith(node.id)} onClose={onClose} position={placeNodeMenu}>
          <NodeMenu
            key={node.id}
            player={player}
            world={world}
            node={node}
            act={act}
            button={button}
            allows={allows}
          />
          {allows({ kind: 'turn', node: node.id, way: '' }) && (
            <ByzantineMenu
              key={`${node.id} lies`}
              player={player}
              adversary={adversary}
              world={world}
              node={node}
              act={act}
            />
          )}
          {withState && <div className="menu-state">{inside}</div>}
        </Popover>
      ) : null;
    }
    case 'message': {
      const message = findInFlight(world, selection.id);
      return message ? (
        <Popover anchor={anchor} label="Actions for this message" onClose={onClose}>
          <p className="menu-says said">{player.protocol.viewModel.messageDisplay(message, world).says}</p>
          <div className="menu-buttons stack">
            {button({ kind: 'deliver', message: message.id }, 'Deliver now', {
              disabled: message.lost !== '',
            })}
            {button({ kind: 'drop', message: message.id }, 'Drop')}
            {button({ kind: 'delay', message: message.id, by: 50 }, 'Delay by 50 ms')}
            {button({ kind: 'duplicate', message: message.id }, 'Duplicate')}
          </div>
          {adversary.scrolls && allows({ kind: 'tamper', message: message.id, text: '' }) && (
            <TamperMenu
              key={message.id}
              scrolls={adversary.scrolls}
              world={world}
              message={message}
              act={act}
            />
          )}
        </Popover>
      ) : null;
    }
    case 'entry':
      return (
        <Popover anchor={anchor} label={LABELS.whatWith(selection.node)} onClose={onClose}>
          {inside}
        </Popover>
      );
    case 'link': {
      const { from, to } = selection;
      const [there, back] = [isCut(world, from, to), isCut(world, to, from)];
      return (
        <Popover anchor={anchor} label={`Actions for the link ${from}–${to}`} onClose={onClose}>
          <p className="menu-says said">
            {there && back
              ? `The link between ${from} and ${to} is cut.`
              : there || back
                ? `The link between ${from} and ${to} is cut one way.`
                : `The link between ${from} and ${to} works.`}
          </p>
          <div className="menu-buttons stack">
            {button({ kind: 'cut', links: linksBetween([from], [to]) }, 'Cut both ways', {
              disabled: there && back,
            })}
            {button({ kind: 'cut', links: [[from, to]] }, LABELS.cut(from, to), { disabled: there })}
            {button({ kind: 'cut', links: [[to, from]] }, LABELS.cut(to, from), { disabled: back })}
            {button({ kind: 'heal', links: linksBetween([from], [to]) }, 'Heal', {
              disabled: !there && !back,
            })}
          </div>
        </Popover>
      );
    }
  }
}

interface NodeMenuProps {
  readonly player: Player;
  readonly world: World;
  readonly node: Node;
  readonly act: (action: Action) => void;
  /** Renders a button for an action, if it is allowed. */
  readonly button: (action: Action, words: string, rest?: { readonly kbd?: string }) => ReactNode;
  readonly allows: (action: Action) => boolean;
}

function NodeMenu({ player, world, node, act, button, allows }: NodeMenuProps): ReactElement {
  const others = world.setup.cluster.ids.filter((id) => id !== node.id);
  const isAlone = others.every((id) => isCut(world, node.id, id) && isCut(world, id, node.id));
  const kind = player.protocol.kinds[node.kind];
  const takesCommands = Object.values(kind?.rules ?? {}).some(({ stimulus }) => stimulus.on === 'command');
  const ask = (command: string): Action => ({ kind: 'command', node: node.id, command });
  const offered = ((node.up && player.protocol.commands?.(world, node.id)) || []).filter((command) =>
    allows(ask(command)),
  );
  const suggestion = offered[0] ?? suggestionFor(player, world);
  return (
    <>
      <div className="menu-buttons stack">
        {node.up
          ? button({ kind: 'crash', node: node.id }, `Crash ${node.id}`, { kbd: 'C' })
          : button({ kind: 'restart', node: node.id }, `Restart ${node.id}`, { kbd: 'C' })}
        {Object.keys(node.timers).map((timer) =>
          button(
            { kind: 'fire', node: node.id, timer },
            `Fire ${displayName(player.protocol.viewModel, timer)} timer`,
          ),
        )}
        {isAlone
          ? button({ kind: 'heal', links: linksBetween([node.id], others) }, 'Reconnect')
          : button({ kind: 'cut', links: linksBetween([node.id], others) }, 'Isolate')}
      </div>
      {offered.length > 0 && (
        <div className="menu-buttons menu-offered stack">
          {offered.map((command) => button(ask(command), command))}
        </div>
      )}
      {node.up && takesCommands && allows(ask(suggestion)) && (
        <CommandForm node={node.id} suggestion={suggestion} act={act} />
      )}
    </>
  );
}

const suggestionFor = (player: Player, world: World): string => {
  const request = player.protocol.requests(world).find(({ kind }) => kind === 'command');
  return request?.kind === 'command' ? request.command : 'X=3';
};

function CommandForm({
  node,
  suggestion,
  act,
}: {
  readonly node: NodeId;
  readonly suggestion: string;
  readonly act: (action: Action) => void;
}): ReactElement {
  const [text, setText] = useState(suggestion);
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    if (text.trim() !== '') act({ kind: 'command', node, command: text.trim().slice(0, 24) });
  };
  return (
    <form className="menu-command" onSubmit={submit}>
      <label>
        Command
        <input
          value={text}
          maxLength={24}
          spellCheck={false}
          autoComplete="off"
          onChange={(event) => setText(event.target.value)}
        />
      </label>
      <Button type="submit" disabled={text.trim() === ''}>
        Send to {node}
      </Button>
    </form>
  );
}
