/** The network figure's quorums and heal button. */
import type { ReactElement } from 'react';
import type { ArrangedFigure } from '../../shared/arrows/arrangement.ts';
import { HealButton } from '../../shared/partition/HealButton.tsx';
import { pathThrough } from '../../shared/drawing/geometry.ts';
import { type Gathering, HUB, STUD } from './gathering.ts';
import type { NetworkLayout } from './layout.ts';
import { loopClasses, type LoopShape } from './loop-shape.ts';
import { healText, namesInKey, signOf } from './overlay-parts.ts';

interface Props extends Pick<ArrangedFigure, 'moves'> {
  readonly loops: readonly LoopShape[];
  readonly gathered: readonly Gathering[];
  readonly layout: NetworkLayout;
  readonly onHeal: () => void;
}

function GatheringLines({ loop, starts }: Gathering): ReactElement {
  const hub = loop.wordsAt;
  return (
    <g className={`loop loop-gathering ${loopClasses(loop)}`} data-members={loop.members.join(' ')}>
      <path className="loop-line" d={starts.map((start) => pathThrough([start, hub])).join('')} />
      {starts.map(({ x, y }, i) => (
        <circle key={i} cx={x} cy={y} r={STUD} />
      ))}
      <circle cx={hub.x} cy={hub.y} r={HUB} />
    </g>
  );
}

/** Draws the quorums' lines, and the parts that have been placed. */
export function OverlayLabels({ loops, gathered, layout, moves, onHeal }: Props): ReactElement {
  return (
    <>
      {gathered.length > 0 && (
        <svg className="network-gatherings" width={layout.width} height={layout.height} aria-hidden="true">
          {gathered.map((one) => (
            <GatheringLines key={one.loop.key} {...one} />
          ))}
        </svg>
      )}
      {loops
        .filter(({ key }) => key in moves)
        .map((loop) => (
          <p key={loop.key} className={`loop-words ${loopClasses(loop)}`} style={moves[loop.key]}>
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
