/** What can be done with a message, in its menu and in a task's list of moves. */
import type { Action } from '../../engine/action.ts';
import { adversaryOf } from '../../engine/equivocation.ts';
import type { Message, World } from '../../engine/world.ts';
import type { Player } from '../../playback/player/player.ts';
import { messageActionsOf } from './action-menus.ts';
import { replacementsFor } from './byzantine-messages.ts';
import { lieIn } from './liar.ts';

const MAIN_LIES = 3;

export interface MessageScope {
  readonly player: Player;
  readonly world: World;
  /** Limits the actions, as a task does. Those that remain count as main ones. */
  readonly allows: ((action: Action) => boolean) | undefined;
}

interface Offer {
  readonly label: string;
  readonly actions: readonly Action[];
}

interface MessageOffers {
  readonly main: readonly Offer[];
  readonly more: readonly Offer[];
  /** The reader may also type a lie. */
  readonly isEditable: boolean;
}

export function offersFor({ player, world, allows }: MessageScope, message: Message): MessageOffers {
  const adversary = adversaryOf(player.protocol);
  const { tampering } = adversary;
  const tamper = (text: string): Action => ({ kind: 'tamper', message: message.id, text });
  const words =
    tampering && allows?.(tamper('')) !== false ? replacementsFor(tampering, message, world) : undefined;
  const isPossible = ({ actions }: Offer): boolean =>
    actions.every((action) => allows?.(action) !== false && player.accepts(action));
  const lies = (words ?? [])
    .flatMap((word): Offer | [] => {
      const lie = lieIn(adversary, world, message, word);
      // A proof that lists nothing is still sent, so it must not sound like a drop.
      return lie ? { label: word === 'nothing' ? 'Send it empty' : `Say ${word}`, actions: lie.actions } : [];
    })
    .filter(isPossible);
  const handling = messageActionsOf(world, message)
    .flatMap(({ label, action, isDisabled }): Offer | [] => (isDisabled ? [] : { label, actions: [action] }))
    .filter(isPossible);
  const main = [
    ...(allows || message.from in world.byzantine ? lies.slice(0, MAIN_LIES) : []),
    ...handling.filter(
      ({ actions }) => allows !== undefined || ['deliver', 'drop'].includes(actions[0]!.kind),
    ),
  ];
  return {
    main,
    more: [...handling, ...lies].filter((one) => !main.includes(one)),
    isEditable: words !== undefined,
  };
}
