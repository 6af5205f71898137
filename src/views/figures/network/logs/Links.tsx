/** The partition lines, and the links that are broken, slow or pointed at. */
import type { ReactElement } from 'react';
import type { NodeId } from '../../../../engine/world.ts';
import { pathThrough } from '../../../shared/drawing/geometry.ts';
import { memoByShape } from '../../../shared/drawing/memo.ts';
import { LinkGap } from '../../../shared/partition/LinkGap.tsx';
import { RowDivider } from '../../../shared/partition/RowDivider.tsx';
import type { LinkState } from '../link-state.ts';
import type { ArcFigure } from './arcs.ts';
import type { LogsLayout } from './layout.ts';

interface LinksProps {
  readonly layout: LogsLayout;
  readonly figure: ArcFigure;
  readonly links: readonly LinkState[];
  /** The ends of the selected link. */
  readonly selected: readonly NodeId[];
  /** Where the partition lines end. */
  readonly right: number;
}

function LinksView({ layout, figure, links, selected, right }: LinksProps): ReactElement {
  const { partitionYs, groups, clients, places, widths } = layout;
  // A line must neither cross a client nor seem to cut off one that reaches both sides.
  const isInTheWay = clients.some(([id, reached]) => {
    const { at, radius } = places.get(id)!;
    return (
      reached.length > 1 ||
      partitionYs.some((y) => y > at.y - radius - 6 && y < at.y + radius + (layout.tight ? 6 : 24))
    );
  });
  const left = isInTheWay ? widths.arcs[0] : 0;
  const sides = groups.map((group, i) => [
    ...group,
    ...clients.flatMap(([id, reached]) => (reached.join() === String(i) ? id : [])),
  ]);
  const castaways = clients.flatMap(([id, reached]) => (reached.length === 0 ? id : []));
  const parts = [...sides, ...castaways.map((id) => [id])];
  return (
    <svg
      className="log-layer"
      {...(parts.length > 1
        ? {
            role: 'img',
            'aria-label': `A partition separates ${parts.map((part) => part.join(', ')).join(' from ')}`,
          }
        : { 'aria-hidden': true })}
    >
      {links.map(({ from, to, cut, isSlow }) => {
        const state = cut !== 'none' ? 'cut' : isSlow ? 'slow' : 'open';
        const isSelected = selected.includes(from) && selected.includes(to);
        return (
          <g
            key={`${from} ${to}`}
            data-link={`${from} ${to}`}
            className={`link link-${state}${isSelected ? ' link-selected' : ''}`}
          >
            <path d={pathThrough(figure.pathOf(from, to))} />
            <LinkGap line={figure.pathOf(from, to)} cut={cut} />
          </g>
        );
      })}
      {partitionYs.map((y) => (
        <RowDivider key={y} {...{ left, right, y }} />
      ))}
      <g transform="matrix(0 1 1 0 0 0)">
        {castaways.map((id) => {
          const { at, radius } = places.get(id)!;
          return (
            <RowDivider key={id} left={at.y - radius - 4} right={at.y + radius + 4} y={at.x + radius + 10} />
          );
        })}
      </g>
    </svg>
  );
}

export const Links = memoByShape(LinksView, 'links', 'selected');
