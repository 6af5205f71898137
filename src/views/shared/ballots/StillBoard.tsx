/** The ballots of the board beside their acceptors, without messages. */
import type { ReactElement } from 'react';
import type { NodeId } from '../../../engine/world.ts';
import { Ballots } from './Ballots.tsx';
import type { BallotRequest } from './column-shape.ts';
import { ballotsDisplay } from './display.ts';
import { BARE_HEAD, FOOT, LOW_HEAD, rowMiddle } from './frame.ts';

/** The room of the acceptors' names, in px. */
const NAMES = 44;

interface Props extends Omit<BallotRequest, 'frame'> {
  readonly width: number;
  readonly rowHeight: number;
  /** A column's head has only its number. */
  readonly isBare?: boolean | undefined;
  readonly nameOf: (acceptor: NodeId) => ReactElement;
}

/** The height of all but the rows, in px. */
export const STILL_MARGINS = LOW_HEAD + FOOT;

export function StillBoard({ width, rowHeight, nameOf, isBare, ...request }: Props): ReactElement {
  const frame = {
    left: NAMES,
    right: width - 4,
    top: 0,
    head: isBare ? BARE_HEAD : LOW_HEAD,
    rowHeight,
    start: NAMES - 8,
  };
  const display = ballotsDisplay({ ...request, frame });
  return (
    <div className="still-board" style={{ width: display.right + 4, height: display.bottom + FOOT }}>
      <Ballots display={display} />
      {request.ledger.columns.map((id, row) => (
        <div key={id} className="still-board-name" style={{ top: rowMiddle(frame, row), width: NAMES - 4 }}>
          {nameOf(id)}
        </div>
      ))}
    </div>
  );
}
