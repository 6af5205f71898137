/** The network dialog: partitions and single links. */
import { type ReactElement, useState } from 'react';
import type { Action } from '../../engine/action.ts';
import type { Protocol } from '../../engine/protocol.ts';
import { commonQuorum } from '../../engine/quorum.ts';
import { type NodeId, nodeOf, type World } from '../../engine/world.ts';
import type { Player } from '../../playback/player/player.ts';
import { groupsOfRing } from '../../views/shared/partition/cuts.ts';
import { Button } from '../../views/ui/Button.tsx';
import { Dialog } from '../../views/ui/Dialog.tsx';
import { linkActionsOf } from './action-menus.ts';
import { TEXT_THROTTLE_MS, usePlayer } from './hooks.ts';
import { partitionAction } from './partition.ts';
import { suggestedPartition } from '../../playback/lab/suggested-partition.ts';
import { Select } from '../../views/ui/Select.tsx';
import { HoldTime } from './hold-time.ts';

const INTRODUCTION =
  'Messages between the sides are lost until you heal the partition. In the figure, you can also drag a node away, circle nodes or draw a line.';

const LINK_LABELS = { there: 'Cut one way', both: 'Cut both ways', slow: 'Make slow', heal: 'Heal link' };

const SIDES = ['A', 'B', 'C'] as const;

/** Counts only the voters, because they decide which side has a quorum. */
function cutLabel(protocol: Protocol, world: World, groups: readonly (readonly NodeId[])[]): string {
  const voters = commonQuorum(protocol, world)?.voters;
  const counts = (id: NodeId): boolean => voters?.includes(id) ?? nodeOf(world, id).kind !== 'client';
  return `Cut ${groups.map((group) => group.filter(counts).length).join(' | ')}`;
}

export interface PartitionDialogProps {
  readonly player: Player;
  readonly onClose: () => void;
}

/** A dialog with one choice per node; it closes once something is done. */
export function PartitionDialog({ player, onClose }: PartitionDialogProps): ReactElement {
  const { world } = usePlayer(player, TEXT_THROTTLE_MS).moment;
  const act = (action: Action): void => {
    player.act(action);
    onClose();
  };
  const { ids } = world.setup.cluster;
  const parts = groupsOfRing(world, ids);
  const isWhole = parts.length === 1;
  const [sides, setSides] = useState<Readonly<Record<NodeId, number>>>(() => {
    // The throttled state may be from before the leader was elected.
    const first = isWhole ? suggestedPartition(player.protocol, player.moment().world) : parts;
    const sideOf = (id: NodeId): number => first.findIndex((part) => part.includes(id));
    return Object.fromEntries(ids.map((id) => [id, Math.min(sideOf(id), SIDES.length - 1)]));
  });
  const groups = SIDES.map((_, side) => ids.filter((id) => sides[id] === side)).filter(
    (group) => group.length > 0,
  );
  return (
    <Dialog title="Partition the network" onClose={onClose}>
      <HoldTime player={player} />
      <p>{INTRODUCTION}</p>
      <table className="partition-table">
        <thead>
          <tr>
            <th scope="col">Node</th>
            {SIDES.map((side) => (
              <th scope="col" key={side}>
                Side {side}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {ids.map((id) => (
            <tr key={id}>
              <th scope="row">{id}</th>
              {SIDES.map((side, i) => (
                <td key={side}>
                  <label>
                    <input
                      type="radio"
                      name={`side-${id}`}
                      checked={sides[id] === i}
                      onChange={() => setSides({ ...sides, [id]: i })}
                    />
                    <span className="visually-hidden">
                      {id} on side {side}
                    </span>
                  </label>
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      <p className="dialog-buttons flow">
        <Button
          variant="primary"
          disabled={groups.length < 2}
          onClick={() => act(partitionAction(world, groups))}
        >
          {cutLabel(player.protocol, world, groups)}
        </Button>
        <Button
          onClick={() => act({ kind: 'heal' })}
          disabled={!world.cuts.some(Boolean) && !world.network.slow}
        >
          Heal all links
        </Button>
      </p>
      <OneLink world={world} act={act} protocol={player.protocol} />
    </Dialog>
  );
}

/** Cuts or slows one link, as an alternative to clicking it. */
function OneLink({
  world,
  act,
  protocol,
}: {
  readonly protocol: Protocol;
  readonly world: World;
  readonly act: (action: Action) => void;
}): ReactElement {
  const { ids } = world.setup.cluster;
  const [from, setFrom] = useState(ids[0]!);
  const [to, setTo] = useState(ids[1] ?? ids[0]!);
  const items = linkActionsOf(protocol, world, from, to);
  const choose = (label: string, value: NodeId, onChoose: (id: NodeId) => void): ReactElement => (
    <label>
      {label} <Select value={value} choices={ids} onChoose={onChoose} />
    </label>
  );
  return (
    <fieldset className="one-link flow">
      <legend>One link</legend>
      {choose('From', from, setFrom)}
      {choose('to', to, setTo)}
      {Object.entries(LINK_LABELS).map(([key, label]) => {
        const item = items.find((one) => one.key === key);
        return (
          item && (
            <Button key={key} disabled={from === to || item.isDisabled} onClick={() => act(item.action)}>
              {label}
            </Button>
          )
        );
      })}
    </fieldset>
  );
}
