/** The network figure's quorum labels and heal button. */
import type { ReactElement } from 'react';
import type { ArrangedFigure } from '../../shared/arrows/arrangement.ts';
import { HealButton } from '../../shared/partition/HealButton.tsx';
import type { NetworkLayout } from './layout.ts';
import { loopClasses, type LoopShape } from './loop-shape.ts';
import { healText, isPlain, namesInKey, signOf } from './overlay-parts.ts';

export { Losses } from './Losses.tsx';
export { overlayParts } from './overlay-parts.ts';

interface Props extends Pick<ArrangedFigure, 'moves'> {
  readonly loops: readonly LoopShape[];
  readonly layout: NetworkLayout;
  readonly onHeal: () => void;
}

/** Draws the parts that have been placed. */
export function OverlayLabels({ loops, layout, moves, onHeal }: Props): ReactElement {
  return (
    <>
      {loops
        .filter(({ key }) => key in moves)
        .map((loop) => (
          <p
            key={loop.key}
            className={`loop-words ${loopClasses(loop)}${isPlain(loop) ? ' loop-words-plain' : ''}`}
            style={moves[loop.key]}
          >
            <span>
              <span aria-hidden="true">{signOf(loop)}</span>
              {loop.says}
            </span>
          </p>
        ))}
      {moves.quorums && (
        <p className="loop-key" style={moves.quorums}>
          {namesInKey(loops).map((name, i) => (
            <span key={loops[i]!.key}>
              <svg className={loopClasses(loops[i]!)} width="22" height="8" aria-hidden="true">
                <path className="loop-sample" d="M2 4H20" />
              </svg>
              {name}
            </span>
          ))}
        </p>
      )}
      {moves.heal && <HealButton text={healText(layout)} style={moves.heal} onHeal={onHeal} />}
    </>
  );
}
