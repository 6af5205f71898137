/** Draws the sets of servers after their logs: a line for each, with a stud at every member. Lengths are in px. */
import type { ReactElement } from 'react';
import type { NodeId } from '../../../engine/world.ts';
import { textWidth } from '../drawing/text-width.ts';
import type { RowFrame } from './frame.ts';
import { type Notes, QUORUM, RAIL, railOf, type RowNote } from './notes.ts';

interface Props extends Pick<Notes, 'rails'> {
  readonly layout: RowFrame;
  /** A quorum's label is level with `y`, unless it stands below the rows. */
  readonly quorums: readonly { readonly note: RowNote; readonly y: number | undefined }[];
  /** Where the logs end, and where the labels begin. */
  readonly left: number;
  readonly textAt: number;
  readonly levelOf: (id: NodeId) => number;
}

export function SetLines({ layout, rails, quorums, left, textAt, levelOf }: Props): ReactElement {
  const { heights, ring, width } = layout;
  const own = quorums.filter(({ note }) => railOf(note, rails) < 0);
  const sets = [
    ...rails.map(({ members }, i) => ({
      members: members.filter((id) => ring.includes(id)),
      x: left + (i + 0.6) * RAIL,
      tone: i ? 'second' : 'accent',
      y: quorums.find(({ note }) => railOf(note, rails) === i)?.y,
    })),
    ...own.map(({ note, y }, i) => ({
      members: note.nodes,
      x: left + rails.length * RAIL + (i + 1) * QUORUM - 2,
      tone: note.tone,
      y,
    })),
  ];
  // A name may be wider than its rail, and must not leave the picture.
  const lastLeftOf = (name: string): number => width - (RAIL + textWidth(name, 'sans-measured', 13)) / 2;
  return (
    <>
      {sets.length > 0 && (
        <svg className="log-layer log-sets" aria-hidden="true">
          {sets.map(({ members, x, tone, y }, i) => {
            const levels = members.map(levelOf);
            const ends = levels.concat(y ?? []);
            const toLabel = y === undefined ? '' : `M${x} ${y}H${textAt - 3}`;
            return (
              <g key={i} data-tone={tone} data-members={members.join(' ')}>
                <path d={`M${x} ${Math.min(...ends)}V${Math.max(...ends)}${toLabel}`} />
                {levels.map((level) => (
                  <circle key={level} cx={x} cy={level} r="4.5" />
                ))}
              </g>
            );
          })}
        </svg>
      )}
      {rails.map(({ name, says }, i) => (
        <span
          key={name}
          role="img"
          aria-label={says}
          className="log-index"
          data-tone={i ? 'second' : 'accent'}
          style={{
            ...heights.header,
            left: Math.min(left + (i + 0.1) * RAIL, lastLeftOf(name)),
            width: RAIL,
          }}
        >
          {name}
        </span>
      ))}
    </>
  );
}
