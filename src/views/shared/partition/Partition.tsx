/** Gives a scenery what the network has: a drag partitions it, a partition line shows the partition, and a button heals it. */
import {
  type CSSProperties,
  type ReactElement,
  type RefObject,
  useLayoutEffect,
  useMemo,
  useState,
} from 'react';
import type { NodeId } from '../../../engine/world.ts';
import { centroid, type Point } from '../drawing/geometry.ts';
import type { NetworkProps } from '../input/network-input.ts';
import { groupsOfRing } from './cuts.ts';
import { nodePlacesIn } from './node-places.ts';
import { FigureStrokes } from './FigureStrokes.tsx';
import type { PartitionedFigure } from './partition-line.ts';
import { straightestLines } from './straight-line.ts';
import { HealButton } from './HealButton.tsx';
import { useMarks } from '../subject/marks.ts';
import { PartitionLines } from './PartitionLines.tsx';

export type PlacedNodes = Pick<PartitionedFigure, 'width' | 'height' | 'places'>;

interface Props extends Pick<NetworkProps, 'moment' | 'onAct' | 'onPartition' | 'compact' | 'omitsHeal'> {
  /** The figure, which must already be on the page. */
  readonly root: RefObject<HTMLElement | null>;
  /** It must change its identity when the nodes move. */
  readonly layout: object;
  /** Without this the nodes are measured, which a static page cannot do. */
  readonly placed?: PlacedNodes | undefined;
  /** The viewpoint cannot know of a partition. */
  readonly isHidden?: boolean;
  readonly healStyle?: CSSProperties | undefined;
  readonly onPress?: (at: Point) => void;
}

function figureOf({ width, height, places }: PlacedNodes): PartitionedFigure {
  const center = centroid([...places.values()].map(({ at }) => at));
  const angle = (id: NodeId): number =>
    Math.atan2(places.get(id)!.at.y - center.y, places.get(id)!.at.x - center.x);
  const ring = [...places.keys()].sort((a, b) => angle(a) - angle(b));
  return { width, height, places, ring, center };
}

export function Partition({
  root,
  layout,
  placed,
  moment: { world },
  isHidden,
  healStyle,
  compact,
  omitsHeal,
  onAct,
  onPartition,
  onPress,
}: Props): ReactElement {
  const isCut = !isHidden && world.cuts.some((bits) => bits !== 0);
  // A string is a stable dependency.
  const groups = isCut ? JSON.stringify(groupsOfRing(world, world.setup.cluster.ids)) : undefined;
  const { invited } = useMarks();
  const hasLines = isCut || invited?.groups !== undefined;
  const [measured, setMeasured] = useState<PlacedNodes>();
  useLayoutEffect(() => {
    const element = root.current;
    if (!element || !layout || !hasLines || placed) return;
    // oxlint-disable-next-line react/set-state-in-effect -- The nodes can be measured only after layout.
    setMeasured({ width: element.offsetWidth, height: element.offsetHeight, places: nodePlacesIn(element) });
  }, [root, layout, hasLines, placed]);
  const nodes = placed ?? measured;
  const figure = useMemo(() => nodes && figureOf(nodes), [nodes]);
  const partitionLines = useMemo(
    () => (figure && groups ? straightestLines(JSON.parse(groups) as NodeId[][], figure) : []),
    [figure, groups],
  );
  return (
    <>
      {partitionLines.length > 0 && (
        <svg className="partition-layer" aria-hidden="true">
          <PartitionLines partitionLines={partitionLines} />
        </svg>
      )}
      <FigureStrokes {...{ root, world, figure, onPartition, onPress }} />
      {isCut && onPartition && !omitsHeal && (!compact || invited?.heals) && (
        <HealButton style={healStyle} onHeal={() => onAct({ kind: 'heal' })} />
      )}
    </>
  );
}
