/** One line in an acceptor's row stands for several links, so the board shows which one a press would select. */
import { type ReactElement, type RefObject, useEffect, useEffectEvent, useState } from 'react';
import type { NodeId } from '../../../../engine/world.ts';
import { type Point, pointIn } from '../../../shared/drawing/geometry.ts';
import { linkAt } from '../../../shared/input/link-at.ts';
import type { Selection } from '../../../shared/input/selection.ts';
import type { BoardDisplay } from './display.ts';
import { edgesOf } from './layout.ts';

/** A press on a lane means its link, unless it is at a stem. Anywhere else in a row, it means the link to the node above. */
export function linkPressed({ layout, lanes, links }: BoardDisplay, at: Point): Selection | undefined {
  const { ring, aside, places, frame, ends } = layout;
  const acceptor = ring[edgesOf(layout).findLastIndex((edge) => edge <= at.y)];
  if (at.x > frame.start) return undefined;
  const awayFrom = (id: NodeId): number => Math.abs(places.get(id)!.at.x - at.x);
  const [nearest] = aside.toSorted((a, b) => awayFrom(a) - awayFrom(b)) as [NodeId];
  const drawn = [
    ...links.flatMap((lane) => lane.links.map((link) => ({ ...link, line: link.path }))),
    ...lanes.flatMap(({ travelers, trails }) =>
      trails.map(({ path, missed }, i) => ({ ...travelers[i]!.message, line: [...path, ...missed] })),
    ),
  ].toReversed();
  const isAtStem = ends === 'stems' && acceptor !== undefined && awayFrom(nearest) < layout.pitch / 2;
  return (
    (isAtStem ? undefined : linkAt(drawn, at)) ??
    (acceptor === undefined ? undefined : { kind: 'link', from: nearest, to: acceptor })
  );
}

interface Props {
  readonly root: RefObject<HTMLElement | null>;
  readonly display: BoardDisplay;
}

export function PointedLink({ root, display }: Props): ReactElement | null {
  const [path, setPath] = useState('');
  const point = useEffectEvent((event: PointerEvent): void => {
    const isFree =
      event.type === 'pointermove' && event.buttons === 0 && !(event.target as Element).closest('button');
    const link = isFree ? linkPressed(display, pointIn(root.current!, event)) : undefined;
    const { ring, aside, places, stemTop } = display.layout;
    const [acceptor, other] = [ring, aside].map((ids) =>
      link?.kind === 'link'
        ? places.get(ids.find((id) => id === link.from || id === link.to) ?? '')
        : undefined,
    );
    setPath(
      acceptor && other
        ? `M${other.at.x} ${Math.min(stemTop, acceptor.at.y)}V${acceptor.at.y}H${acceptor.at.x}`
        : '',
    );
  });
  useEffect(() => {
    const listening = new AbortController();
    for (const type of ['pointermove', 'pointerleave'] as const)
      root.current!.addEventListener(type, (event) => point(event), listening);
    return () => listening.abort();
  }, [root]);
  return path === '' ? null : (
    <svg className="log-layer board-pointed" aria-hidden="true">
      <path d={path} />
    </svg>
  );
}
