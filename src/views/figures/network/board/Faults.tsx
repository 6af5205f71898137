/** Draws the links of the board and what is wrong with them, and lets the reader cut, partition and heal. */
import type { ReactElement, RefObject } from 'react';
import { pathThrough } from '../../../shared/drawing/geometry.ts';
import { memoByShape } from '../../../shared/drawing/memo.ts';
import type { NetworkProps } from '../../../shared/input/network-input.ts';
import { rowLine, type Rows } from '../../../shared/partition/gesture.ts';
import { HealButton } from '../../../shared/partition/HealButton.tsx';
import { joinActions } from '../../../shared/partition/join.ts';
import { LinkGap } from '../../../shared/partition/LinkGap.tsx';
import { boundariesOf } from '../../../shared/partition/row-cuts.ts';
import { RowDivider } from '../../../shared/partition/RowDivider.tsx';
import { Strokes } from '../../../shared/partition/Strokes.tsx';
import { useMarks } from '../../../shared/subject/marks.ts';
import type { BoardDisplay } from './display.ts';
import { edgesOf } from './layout.ts';
import { linkPressed, PointedLink } from './PointedLink.tsx';

function LinksView({
  layout,
  groups,
  links,
}: Pick<BoardDisplay, 'layout' | 'groups' | 'links'>): ReactElement {
  const { ring, aside, places, ends, stemTop, stretch, frame, pitch } = layout;
  const edges = edgesOf(layout);
  const stems = layout.hasCaptions ? aside.map((id) => places.get(id)!.at.x) : [];
  const levels = ends === 'none' ? [] : ring.map((id) => places.get(id)!.at.y);
  const idle = [
    ...stems.map((x) => `M${x} ${stemTop}V${edges.at(-1)! - 4}`),
    ...levels.map((y) => `M${stems[0] ?? 6} ${y}H${frame.start}`),
  ];
  // As in the sequence diagram, what cannot reach the largest side is shaded. A stem and a row that meet make one side.
  const cutOff = groups
    .toSorted((a, b) => b.length - a.length)
    .slice(1)
    .flat();
  const shade = cutOff.map((id) =>
    ring.includes(id)
      ? `M0 ${edges[ring.indexOf(id)]}H${frame.right}v${frame.rowHeight}H0z`
      : `M${places.get(id)!.at.x - pitch / 2} 0h${pitch}V${layout.hasCaptions ? edges.at(-1) : frame.top}h${-pitch}z`,
  );
  const partition = `A partition separates ${groups.map((group) => group.join(', ')).join(' from ')}`;
  return (
    <svg
      className="log-layer board-links"
      {...(groups.length > 1 ? { role: 'img', 'aria-label': partition } : { 'aria-hidden': true })}
    >
      <path className="partition-side" d={shade.join('')} />
      <path className="board-idle" d={idle.join('')} />
      <path className="board-joints" d={stems.flatMap((x) => levels.map((y) => `M${x} ${y}h0`)).join('')} />
      {links
        .flatMap((lane) => lane.links)
        .map(({ from, to, cut, isSlow, isSelected, path }) => (
          <g
            key={`${from} ${to}`}
            data-link={`${from} ${to}`}
            className={`link link-${cut === 'none' ? (isSlow ? 'slow' : 'open') : 'cut'}${isSelected ? ' link-selected' : ''}`}
          >
            <path d={pathThrough(path)} />
          </g>
        ))}
      {links
        .flatMap((lane) => lane.links)
        .map(({ from, to, cut, gap }) => (
          <g key={`${from} ${to}`} className="board-gap" style={{ transformOrigin: `0 ${gap[0]!.y}px` }}>
            <LinkGap line={gap} cut={cut} />
          </g>
        ))}
      {boundariesOf(ring, groups).map((i) => (
        <RowDivider key={i} left={stretch[1] - 10} right={frame.right} y={edges[i]!} />
      ))}
      <g transform="matrix(0 1 1 0 0 0)">
        {boundariesOf(aside, groups).map((i) => (
          <RowDivider
            key={i}
            left={2}
            right={2 * places.get(aside[i]!)!.at.y - 2}
            y={places.get(aside[i]!)!.at.x - pitch / 2}
          />
        ))}
      </g>
    </svg>
  );
}

const Links = memoByShape(LinksView, 'groups', 'links');

interface Props extends NetworkProps {
  readonly root: RefObject<HTMLElement | null>;
  readonly display: BoardDisplay;
}

export function Faults(props: Props): ReactElement {
  const { root, display, moment, onSelect, onAct, onPartition } = props;
  const { layout, groups, links } = display;
  const { world } = moment;
  const { invited } = useMarks();
  const rows: Rows = {
    ids: layout.ring,
    edges: edgesOf(layout),
    span: [0, layout.width],
    sides: groups,
    isOpen: true,
  };
  const guide = invited?.groups && {
    groups: invited.groups,
    lines: boundariesOf(layout.ring, invited.groups).map((i) => rowLine(rows, i)),
  };
  const canHeal =
    onPartition &&
    !props.omitsHeal &&
    (!props.compact || invited?.heals) &&
    world.cuts.some((bits) => bits !== 0);
  return (
    <>
      <Links {...{ layout, groups, links }} />
      {onPartition && !props.pickable && !invited && <PointedLink {...{ root, display }} />}
      <Strokes
        {...{ root, world, rows, guide, onPartition }}
        onJoin={(node, side) => onAct(...joinActions(world, node, side))}
        onPress={(at) =>
          onSelect(props.selection || props.pickable || !onPartition ? undefined : linkPressed(display, at))
        }
      />
      {canHeal && <HealButton onHeal={() => onAct({ kind: 'heal' })} isSmall />}
    </>
  );
}
