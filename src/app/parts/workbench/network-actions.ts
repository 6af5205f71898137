/** Lists what can be done with a message and a link. */
import { type Action, linksBetween } from '../../../engine/action.ts';
import { isWaiting } from '../../../engine/node-faults.ts';
import type { Protocol } from '../../../engine/protocol.ts';
import { displayName } from '../../../engine/view-model.ts';
import { isCut, type Message, type NodeId, type World } from '../../../engine/world.ts';
import { hasTimingFaults, isSlowLink, slowDown } from './fault-choices.ts';
import type { MenuItem } from './menu-item.ts';

/** The most messages that a link's menu lists. */
const MOST_DROPS = 3;

const item = (key: string, label: string, action: Action, isDisabled = false): MenuItem => ({
  key,
  label,
  action,
  isDisabled,
});

export const messageActionsOf = (world: World, message: Message): readonly MenuItem[] => [
  item(
    'deliver',
    'Deliver',
    { kind: 'deliver', message: message.id },
    message.lost !== '' || isWaiting(world, message),
  ),
  item('drop', 'Drop', { kind: 'drop', message: message.id }),
  item('delay', 'Delay by 50 ms', { kind: 'delay', message: message.id, by: 50 }),
  item('duplicate', 'Duplicate', { kind: 'duplicate', message: message.id }),
];

export function linkActionsOf(
  protocol: Protocol,
  world: World,
  from: NodeId,
  to: NodeId,
): readonly MenuItem[] {
  const [there, back] = [isCut(world, from, to), isCut(world, to, from)];
  const isSlow = isSlowLink(world, from, to);
  const links = linksBetween([from], [to]);
  return [
    item('both', 'Cut both ways', { kind: 'cut', links }, there && back),
    item('there', `Cut ${from} → ${to}`, { kind: 'cut', links: [[from, to]] }, there),
    item('back', `Cut ${to} → ${from}`, { kind: 'cut', links: [[to, from]] }, back),
    ...(hasTimingFaults(protocol)
      ? [item('slow', isSlow ? 'Make slower' : 'Make slow', slowDown(world, from, to))]
      : []),
    item('heal', 'Heal', { kind: 'heal', links }, !there && !back && !isSlow),
    // A message that moves is hard to hit, and a press that misses it lands on its link.
    ...world.inFlight
      .filter(
        (message) => message.lost === '' && links.some(([a, b]) => a === message.from && b === message.to),
      )
      .slice(0, MOST_DROPS)
      .map(({ id, body, to: receiver }) =>
        item(`drop ${id}`, `Drop the ${displayName(protocol.viewModel, body.type)} to ${receiver}`, {
          kind: 'drop',
          message: id,
        }),
      ),
  ];
}
