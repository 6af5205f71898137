/** Gives a scenery what the network has: a drag partitions it, a partition line shows the partition, and a button heals it. */
import { type ReactElement, type RefObject, useLayoutEffect, useState } from 'react';
import type { NodeId } from '../../../engine/world.ts';
import { centroid, type Point } from '../drawing/geometry.ts';
import type { NetworkProps } from '../input/network-input.ts';
import { groupsOfRing } from './cuts.ts';
import { nodePlacesIn } from './node-places.ts';
import { Strokes } from './Strokes.tsx';
import { straightPartitionLine, type PartitionLine, partitionLinesBetween } from './partition-line.ts';
import { PartitionLines } from './PartitionLines.tsx';

interface Props extends Pick<NetworkProps, 'moment' | 'onAct' | 'onPartition' | 'compact'> {
  /** The figure, which must already be on the page. */
  readonly root: RefObject<HTMLElement | null>;
  /** It must change its identity when the nodes move. */
  readonly layout: object;
  /** The viewpoint cannot know of a partition. */
  readonly isHidden?: boolean;
  readonly onPress?: (at: Point) => void;
}

function tearsIn(root: HTMLElement, groups: readonly (readonly NodeId[])[]): readonly PartitionLine[] {
  const places = nodePlacesIn(root);
  const center = centroid([...places.values()].map(({ at }) => at));
  const angle = (id: NodeId): number =>
    Math.atan2(places.get(id)!.at.y - center.y, places.get(id)!.at.x - center.x);
  const ring = [...places.keys()].sort((a, b) => angle(a) - angle(b));
  const drawn = groups
    .map((group) => group.filter((id) => places.has(id)))
    .filter(({ length }) => length > 0);
  const figure = { width: root.offsetWidth, height: root.offsetHeight, places, ring, center };
  const [one, other] = drawn.map((group) => group.map((id) => places.get(id)!));
  const line = drawn.length === 2 && straightPartitionLine(one!, other!, figure, drawn.join('|'));
  return line ? [line] : partitionLinesBetween(drawn, figure, () => 0);
}

export function Partition({
  root,
  layout,
  moment: { world },
  isHidden,
  compact,
  onAct,
  onPartition,
  onPress,
}: Props): ReactElement {
  const isCut = !isHidden && world.cuts.some((bits) => bits !== 0);
  // A string is a stable dependency.
  const groups = isCut ? JSON.stringify(groupsOfRing(world, world.setup.cluster.ids)) : undefined;
  const [partitionLines, setTears] = useState<readonly PartitionLine[]>([]);
  useLayoutEffect(() => {
    const element = root.current;
    if (!element || !layout || !groups) return;
    const measure = (): void => setTears(tearsIn(element, JSON.parse(groups) as NodeId[][]));
    measure();
    // In the theater, people walk to their seats.
    element.addEventListener('transitionend', measure);
    return () => element.removeEventListener('transitionend', measure);
  }, [root, layout, groups]);
  return (
    <>
      {isCut && partitionLines.length > 0 && (
        <svg className="partition-layer" aria-hidden="true">
          <PartitionLines partitionLines={partitionLines} />
        </svg>
      )}
      <Strokes root={root} onPartition={onPartition} {...(onPress && { onPress })} />
      {isCut && onPartition && !compact && (
        <button type="button" className="heal-button" onClick={() => onAct({ kind: 'heal' })}>
          Heal
        </button>
      )}
    </>
  );
}
