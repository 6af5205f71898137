/** The messages of a figure, as arrows on their links. */
import { type ReactElement, useState } from 'react';
import { clamp } from '../../ui/clamp.ts';
import { distance, pathThrough } from '../drawing/geometry.ts';
import { useMarks } from '../subject/marks.ts';
import { usePlaying } from '../motion/motion.ts';
import type { NetworkInput, NetworkProps } from '../input/network-input.ts';
import { textWidth } from '../drawing/text-width.ts';
import type { Annotations } from './annotations.ts';
import { Arrow } from './Arrow.tsx';
import { type ArrowShape, wordings } from './arrow-shape.ts';
import type { RestingFigure } from './arrangement.ts';
import { BESIDE } from './labels.ts';
import { Trails } from './Trails.tsx';
import './arrows.css';

interface Props
  extends Pick<NetworkProps, 'playhead' | 'selection'>, Pick<NetworkInput, 'pressMessage' | 'dropMessage'> {
  /** From `useArrangement`. */
  readonly resting: RestingFigure | undefined;
  readonly annotations: Annotations;
  /** The figure's width in px. */
  readonly width: number;
}

/** A moving label is shortened if it has more than one character for this many px of the figure's width. */
const PX_PER_CHARACTER = 20;

/** The lines from arrows to labels that had no room beside them. */
function leadersOf({ arrows, labels }: RestingFigure): string {
  return labels
    .filter(({ fontSize }) => !fontSize)
    .map(({ id, x, y, width, height }) => {
      const { at } = arrows.get(Number(id))!;
      const edge = {
        x: clamp(at.x, x - width / 2, x + width / 2),
        y: clamp(at.y, y - height / 2, y + height / 2),
      };
      return distance(at, edge) > 1.5 * BESIDE ? pathThrough([at, edge]) : '';
    })
    .join('');
}

/** The room that a label needs, as a multiple of its text's width. */
const LABEL_ROOM = 1.23;

/** A label keeps to the arrow's right, unless it would leave the figure there. */
function sideOf({ path, label }: ArrowShape, width: number): 1 | -1 {
  const [a, b] = [path[0]!, path.at(-1)!];
  const room = b.y > a.y ? Math.min(a.x, b.x) : width - Math.max(a.x, b.x);
  return room < Math.min(textWidth(label, 'mono', 12) * LABEL_ROOM, width / 2) ? -1 : 1;
}

export function Arrows({
  resting,
  annotations,
  width,
  playhead,
  selection,
  pressMessage,
  dropMessage,
}: Props): ReactElement {
  const { arrows } = annotations;
  const marks = useMarks();
  const playing = usePlaying(playhead);
  const [pointed, setPointed] = useState<number>();
  // Moving labels cannot avoid each other, so each wording rides on one arrow: the last to arrive.
  const riders = resting
    ? []
    : wordings(arrows, marks).map((group) => group.reduce((a, b) => (b.endsAt > a.endsAt ? b : a)));
  const labelOf = (arrow: ArrowShape) => {
    const placed = resting?.labels.find(({ id }) => id === arrow.id);
    if (placed) return { text: placed.text, at: { x: placed.x, y: placed.y } };
    const isShort = arrow.shape === 'heartbeat' || arrow.label.length * PX_PER_CHARACTER > width;
    return riders.includes(arrow) ? { text: isShort ? arrow.glyph : arrow.label } : undefined;
  };
  return (
    <div className="flights">
      <Trails
        {...annotations}
        trails={resting?.trails ?? annotations.trails}
        labels={resting?.labels.filter(({ fontSize }) => fontSize) ?? []}
      />
      {resting && (
        <svg className="arrow-leaders" aria-hidden="true">
          <path d={leadersOf(resting)} />
        </svg>
      )}
      {arrows.map((arrow) => (
        <Arrow
          key={arrow.id}
          arrow={arrow}
          playhead={playhead}
          rest={resting?.arrows.get(arrow.id)}
          label={labelOf(arrow)}
          side={sideOf(arrow, width)}
          selected={selection?.kind === 'message' && selection.id === arrow.id}
          pointed={pointed === arrow.id}
          onPoint={setPointed}
          isTabStop={!playing}
          onPress={pressMessage}
          onDrop={dropMessage}
        />
      ))}
    </div>
  );
}
