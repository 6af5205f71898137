/** The two ends of a lifeline: the node's name, which is its button, and what it holds. */
import type { KeyboardEvent, ReactElement } from 'react';
import type { NodeId } from '../../../../engine/world.ts';
import { hueStyle } from '../../../shared/drawing/epoch.ts';
import { memoByShape } from '../../../shared/drawing/memo.ts';
import { BADGE, EDGE, type SequenceFrame } from './frame.ts';
import { INDENT } from './holdings.ts';
import type { Lifeline } from './scene.ts';
import { CROWN, DAGGER } from './Symbols.tsx';

interface Props {
  readonly lifeline: Lifeline;
  readonly frame: SequenceFrame;
  readonly isSelected: boolean;
  /** The sentence names it. */
  readonly isMarked: boolean;
  readonly isInvited: boolean;
  /** It is an option of the open question. */
  readonly isPickable: boolean;
  readonly isTabStop: boolean;
  readonly onPress: (id: NodeId) => void;
  readonly onWalk: (id: NodeId, event: KeyboardEvent) => void;
}

const MAX_HEIGHT = 32;

function LifelineEndsView(props: Props): ReactElement {
  const { lifeline, frame, isSelected, isMarked, isPickable, isTabStop, onPress, onWalk } = props;
  const { id, y, up, badge, holding, says } = lifeline;
  const { left, right, width, gap } = frame;
  const height = Math.min(MAX_HEIGHT, Math.floor(gap));
  return (
    <>
      <button
        type="button"
        className="sequence-node"
        style={{ top: y - height / 2, left: EDGE, width: left - EDGE - 3, height }}
        data-node={id}
        data-down={up ? undefined : ''}
        data-marked={isMarked ? '' : undefined}
        data-pickable={isPickable ? '' : undefined}
        data-invited={props.isInvited || undefined}
        aria-label={says}
        aria-pressed={isSelected}
        tabIndex={isTabStop ? 0 : -1}
        onClick={() => onPress(id)}
        onKeyDown={(event) => onWalk(id, event)}
      >
        <svg
          width={BADGE}
          height="18"
          viewBox={`${-BADGE / 2} -9 ${BADGE} 18`}
          data-badge={badge}
          aria-hidden="true"
        >
          {badge && (badge === 'crown' ? CROWN : DAGGER)}
        </svg>
        <span>{id}</span>
      </button>
      <div
        className={holding.chips.length > 0 ? 'sequence-held sequence-chips' : 'sequence-held'}
        style={{ left: right + INDENT, top: y - gap / 2, width: width - right - INDENT, height: gap }}
        data-held={id}
        aria-hidden="true"
      >
        {holding.chips.map(({ text, hue, isSolid }, i) => (
          <span
            key={i}
            className={
              hue
                ? isSolid
                  ? 'sequence-chip sequence-chip-solid'
                  : 'sequence-chip'
                : text === ''
                  ? 'sequence-slot'
                  : undefined
            }
            style={hue && hueStyle(hue)}
          >
            {text}
          </span>
        ))}
        {holding.lines.map(({ text, isStrong }) => (
          <span key={text} className={isStrong ? 'sequence-line sequence-line-strong' : 'sequence-line'}>
            {text}
          </span>
        ))}
      </div>
    </>
  );
}

export const LifelineEnds = memoByShape(LifelineEndsView, 'lifeline', 'frame');
