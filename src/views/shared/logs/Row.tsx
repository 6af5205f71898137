/** One server's log. */
import { type ReactElement, useRef } from 'react';
import type { NodeId } from '../../../engine/world.ts';
import type { Playhead } from '../../../simulator/timeline/playhead.ts';
import { hueStyle } from '../drawing/epoch.ts';
import { memoByShape } from '../drawing/memo.ts';
import { type Entrance, useEntrance } from '../motion/entrance.ts';
import { Cell } from '../value/Cell.tsx';
import type { CellShape } from '../value/cell-shape.ts';
import { Tally } from '../node/Tally.tsx';
import type { RowShape, RowSlot } from './rows.ts';

/** An entry goes on from the server that received it into the log. */
const ARRIVAL: Entrance = {
  keyframes: [
    { opacity: 0, transform: 'translateX(-24px)' },
    { opacity: 1, transform: 'translateX(0)' },
  ],
  ms: 220,
};

function Entry({ cell, playhead }: { readonly cell: CellShape; readonly playhead: Playhead }): ReactElement {
  const ref = useRef<HTMLSpanElement>(null);
  useEntrance(ref, playhead.playing && !cell.marks?.includes('deleted') ? ARRIVAL : undefined);
  return <Cell ref={ref} cell={cell} />;
}

interface SlotProps {
  readonly node: NodeId;
  readonly slot: RowSlot;
  readonly playhead: Playhead;
  readonly isSelected: boolean;
  /** Whether Tab reaches it. The arrow keys reach the others. */
  readonly isTabStop: boolean;
  readonly onPress: (node: NodeId, index: number) => void;
}

function SlotView({ node, slot, playhead, isSelected, isTabStop, onPress }: SlotProps): ReactElement {
  const { index, left, width, cells, stripes, votes, isEntry, isKnown, isViolated, says } = slot;
  const content = cells.map((cell, i) => (
    <Entry key={`${i} ${cell.corner} ${cell.text}`} {...{ cell, playhead }} />
  ));
  return isEntry ? (
    <button
      type="button"
      className="log-slot"
      style={{ left, width }}
      data-entry={`${node} ${index}`}
      aria-label={says}
      aria-pressed={isSelected}
      tabIndex={isTabStop ? 0 : -1}
      onClick={() => onPress(node, index)}
    >
      {content}
      {votes && (
        <span className="log-votes" style={hueStyle(cells[0]!.hue)}>
          <Tally {...votes} />
        </span>
      )}
    </button>
  ) : (
    <span
      className={stripes ? 'log-slot log-fold' : 'log-slot'}
      style={{ left, width }}
      data-violated={isViolated || undefined}
      {...(says && { role: 'img', 'aria-label': says })}
    >
      {content}
      {stripes?.map((color, i) => (
        <i key={i} style={{ color }} />
      ))}
      {isKnown && <b className="value-cell" data-marks="known" />}
    </span>
  );
}

const LogSlot = memoByShape(SlotView, 'slot');

interface RowProps extends Pick<SlotProps, 'playhead' | 'onPress'> {
  readonly row: RowShape;
  readonly selected: number | undefined;
  readonly tabStop: number | undefined;
}

function RowView({ row, selected, tabStop, ...shared }: RowProps): ReactElement {
  const { id, top, height, recedes, slots, pointers } = row;
  return (
    <div
      role="group"
      aria-label={`${id}’s log`}
      className="log-row"
      style={{ top, height }}
      data-log={id}
      data-recedes={recedes || undefined}
    >
      {slots.map((slot) => (
        <LogSlot
          key={slot.index}
          {...shared}
          node={id}
          slot={slot}
          isSelected={selected === slot.index}
          isTabStop={tabStop === slot.index}
        />
      ))}
      {pointers.map(({ kind, by, left, width, says }) => (
        <i
          key={`${kind} ${by}`}
          role="img"
          aria-label={says}
          className={`log-pointer log-${kind}`}
          style={{ translate: `${kind === 'next' ? left : left + width / 2}px` }}
        />
      ))}
    </div>
  );
}

export const LogRow = memoByShape(RowView, 'row');
