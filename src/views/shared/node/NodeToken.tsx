/** A node at the head of a row, with the face and the mark that it has in the network. */
import type { CSSProperties, KeyboardEvent, ReactElement } from 'react';
import type { NodeId } from '../../../engine/world.ts';
import { hueStyle } from '../drawing/epoch.ts';
import { memoByShape } from '../drawing/memo.ts';
import { textWidth } from '../drawing/text-width.ts';
import type { NetworkProps } from '../input/network-input.ts';
import type { Marks } from '../subject/marks.ts';
import { appearanceClasses } from './appearance.ts';
import { Cross, NodeMark } from './NodeMark.tsx';
import type { TokenLook, TokenBox } from './token.ts';
import './token.css';

interface TokenEmphasis {
  readonly isSelected: boolean;
  /** The sentence names it. */
  readonly isMarked: boolean;
  /** It is an option of the open question. */
  readonly isPickable: boolean;
  readonly isInvited: boolean;
}

export const tokenEmphasis = (
  id: NodeId,
  { nodes, invited }: Pick<Marks, 'nodes' | 'invited'>,
  { selection, pickable }: Pick<NetworkProps, 'selection' | 'pickable'>,
): TokenEmphasis => ({
  isSelected: selection?.kind === 'node' && selection.id === id,
  isMarked: nodes.has(id),
  isPickable: pickable?.nodes.includes(id) === true,
  isInvited: invited?.nodes.includes(id) === true,
});

interface Props extends Partial<TokenEmphasis> {
  readonly token: TokenLook;
  readonly box: TokenBox;
  /** Its upper left corner, unless it stands in a line of text. */
  readonly place?: { readonly left: number; readonly top: number } | undefined;
  /** The token is a sample, and stands for no node of the run. */
  readonly isSample?: boolean;
  readonly isTabStop?: boolean;
  /** Without this it is only a drawing. */
  readonly onPress?: ((id: NodeId) => void) | undefined;
  readonly onWalk?: (id: NodeId, event: KeyboardEvent) => void;
}

/** The height in px from which the epoch fits below the name. */
const TWO_LINES = 33;

/** A token has no caption to say that its node is paused. */
const PAUSE = (
  <svg className="mark-fault" viewBox="0 0 14 10">
    <path d="M5 1v8M9 1v8" />
  </svg>
);

function NodeTokenView(props: Props): ReactElement {
  const { token, box, place, isTabStop = true, onPress, onWalk } = props;
  const { id, epochs } = token;
  const { indent, ...size } = box;
  const epoch =
    box.height >= TWO_LINES && epochs.find((text) => textWidth(text, 'sans', 13) < 0.7 * box.width);
  const style: CSSProperties = {
    ...size,
    ...(place ? { position: 'absolute', ...place } : { marginLeft: indent }),
    ...hueStyle(token.hue),
  };
  const common = {
    className: `token ${appearanceClasses(token)}${indent > 0 ? ' token-low' : ''}`,
    style,
    'data-node': props.isSample ? undefined : id,
  };
  const drawing = (
    <>
      <span className="node-face">
        <b translate="no">{id}</b> {epoch && <small>{epoch}</small>}
      </span>
      <span className="token-mark" aria-hidden="true">
        <NodeMark {...token} />
        {token.up && token.isPaused && PAUSE}
      </span>
      {!token.up && <Cross className="token-cross" />}
    </>
  );
  return onPress ? (
    <button
      type="button"
      {...common}
      data-marked={props.isMarked ? '' : undefined}
      data-pickable={props.isPickable ? '' : undefined}
      data-invited={props.isInvited ? true : undefined}
      aria-label={token.says}
      aria-pressed={props.isSelected}
      tabIndex={isTabStop ? 0 : -1}
      onClick={() => onPress(id)}
      onKeyDown={(event) => onWalk?.(id, event)}
    >
      {drawing}
    </button>
  ) : (
    <span {...common} aria-hidden="true">
      {drawing}
    </span>
  );
}

export const NodeToken = memoByShape(NodeTokenView, 'token', 'box', 'place');
