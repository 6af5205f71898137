/** The user's selection, shared by all views. */
import type { NodeId } from '../../../engine/world.ts';

export interface LinkEnds {
  readonly from: NodeId;
  readonly to: NodeId;
}

/** A thing that can be selected; entries are named by their log index. */
export type Selection = (
  | { readonly kind: 'node'; readonly id: NodeId }
  | {
      readonly kind: 'message';
      readonly id: number;
      /** All the messages that share its token. */
      readonly crowd?: readonly number[];
      /** The links that its token covers where it was pressed. */
      readonly covers?: readonly LinkEnds[];
    }
  | ({ readonly kind: 'link' } & LinkEnds)
  | { readonly kind: 'entry'; readonly node: NodeId; readonly index: number }
) & {
  /** It belongs to the second run of a figure. */
  readonly isBeside?: true;
};
