/** What can be done with a message, in its menu and in a task's list of moves. */
import { type Action, linksBetween } from '../../engine/action.ts';
import { adversaryOf } from '../../engine/equivocation.ts';
import { isCut, type Message, type World } from '../../engine/world.ts';
import type { Player } from '../../playback/player/player.ts';
import type { LinkEnds } from '../../views/shared/input/selection.ts';
import { messageActionsOf } from './action-menus.ts';
import { replacementsFor } from './byzantine-messages.ts';
import { lieIn } from './liar.ts';

const MAIN_LIES = 3;
const MOST_CUTS = 3;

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

/** A busy link is covered by messages, so a press that is meant for the link lands on one of them. */
export function cutsFor(
  { player, world, allows }: MessageScope,
  links: readonly LinkEnds[],
): readonly Offer[] {
  const cuts = new Map<string, Action>();
  for (const { from, to } of links) {
    const ends = world.setup.cluster.ids.filter((id) => id === from || id === to);
    const action: Action = { kind: 'cut', links: linksBetween([from], [to]) };
    const isOpen = from !== to && !(isCut(world, from, to) && isCut(world, to, from));
    if (isOpen && allows?.(action) !== false && player.accepts(action))
      cuts.set(`Cut the link ${ends.join('–')}`, action);
  }
  return [...cuts].slice(0, MOST_CUTS).map(([label, action]) => ({ label, actions: [action] }));
}
