/** The layout of one general. */
import type { NodeId } from '../../../engine/world.ts';
import type { Point } from '../../shared/drawing/geometry.ts';
import type { Box } from './box.ts';

/** How much text is shown for a general. `initials` abbreviates the values and the decision, so that both fit. */
export type Detail = 'full' | 'brief' | 'bare' | 'tiny' | 'least' | 'initials';

/** Labels go above and below the general, or in a column on the outer side. `split`: the name is on the inner side. */
export type LabelPlacement = 'stacked' | 'beside' | 'split';

/** A general's place. CSS px. */
export interface GeneralPlace {
  readonly id: NodeId;
  /** The node's index, which determines its color and face. */
  readonly index: number;
  /** The general's chest. */
  readonly at: Point;
  /** At scale 1 the general is 92 px tall. */
  readonly scale: number;
  /** The tent's side; 1 is right. */
  readonly facing: 1 | -1;
  readonly words: LabelPlacement;
  /** The boxes for name and role, and for received values, thought and decision. */
  readonly name: Box;
  readonly head: Box;
  /** General and tent. */
  readonly sprite: Box;
  /** Messengers cross the thought bubble's area. */
  readonly crossed: boolean;
}

/** The side of the general on which its name stands: 1 is right, and 0 is below. */
export const nameSideOf = ({ words, facing }: GeneralPlace): number =>
  words === 'stacked' ? 0 : words === 'split' ? -facing : facing;

/** The height in px of the row of received values, below the thought. */
const CHIPS = 28;

/** The boxes that messengers must avoid. */
export const obstaclesOf = ({ sprite, name, head }: GeneralPlace): readonly Box[] => [
  sprite,
  name,
  { ...head, top: Math.max(head.top, head.bottom - CHIPS) },
];

/** The thought bubble's box. */
export const thoughtOf = ({ head }: GeneralPlace): Box => ({
  ...head,
  bottom: Math.max(head.top, head.bottom - CHIPS),
});
