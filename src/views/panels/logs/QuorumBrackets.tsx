/** Quorums beside the logs. A dotted line joins the parts of a bracket whose members are not adjacent. */
import type { ReactElement } from 'react';
import { type Bracket, type BracketRoom, LABEL_GAP, LANE } from './brackets.ts';

interface Props {
  readonly brackets: readonly Bracket[];
  readonly room: BracketRoom;
  /** In px. */
  readonly left: number;
}

export function QuorumBrackets({ brackets, room: { labelWidth, fontSize }, left }: Props): ReactElement {
  return (
    <>
      {brackets.map(({ members, spans, label, y }, i) => {
        const x = (i + 1) * LANE;
        return (
          <div key={i} className="quorum-bracket" style={{ left }}>
            <svg width={x} height={spans.at(-1)![1]} aria-hidden="true">
              <path className="quorum-bracket-link" d={`M${x} ${spans[0]![0]}V${spans.at(-1)![1]}`} />
              <path d={spans.map(([top, bottom]) => `M${x - 8} ${top}h8V${bottom}h-8`).join('')} />
            </svg>
            <p style={{ left: brackets.length * LANE + LABEL_GAP, top: y, width: labelWidth, fontSize }}>
              {label}
              <span className="visually-hidden">{` (${members.join(', ')})`}</span>
            </p>
          </div>
        );
      })}
    </>
  );
}
