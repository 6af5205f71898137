/** Pointer input on any figure: dragging creates a partition, and a click on the background is passed on. */
import { type ReactElement, type RefObject, useState } from 'react';
import type { NodeId, World } from '../../../engine/world.ts';
import { pathThrough, type Point } from '../drawing/geometry.ts';
import type { NetworkProps } from '../input/network-input.ts';
import { CutPreview, type CutPreviewProps } from './CutPreview.tsx';
import { cutBetween } from './cuts.ts';
import { gestureOf, type GuidedCut, startsAlong, type Surface } from './gesture.ts';
import { nodePlacesIn } from './node-places.ts';
import { useStroke } from './useStroke.ts';
import './partition.css';

export interface StrokesProps extends Pick<NetworkProps, 'onPartition'>, Pick<Surface, 'guide' | 'rows'> {
  readonly root: RefObject<HTMLElement | null>;
  readonly world: World;
  /** A node has been dragged to another side of the partition. */
  readonly onJoin?: ((node: NodeId, side: readonly NodeId[]) => void) | undefined;
  readonly onPress?: ((at: Point) => void) | undefined;
}

/** Draws the guide that it accepts, and during a drag what a release would do. */
export function Strokes({
  root,
  world,
  guide,
  rows,
  onPartition,
  onJoin,
  onPress,
}: StrokesProps): ReactElement {
  const [preview, setPreview] = useState<CutPreviewProps>();
  const measure = (): Surface & Pick<CutPreviewProps, 'places'> => ({
    places: nodePlacesIn(root.current!),
    guide,
    rows,
    isCut: (a, b) => cutBetween(world, a, b) === 'both',
  });
  useStroke(root, onPartition !== undefined, {
    isGuided: (stroke) => startsAlong(stroke, guide),
    onDraw(stroke) {
      if (!stroke) return setPreview(undefined);
      const surface = measure();
      const { scrollTop, offsetWidth: width, offsetHeight: height } = root.current!;
      setPreview({
        stroke,
        gesture: gestureOf(stroke, surface),
        places: surface.places,
        scrollTop,
        width,
        height,
      });
    },
    onRelease(stroke) {
      const { kind, groups } = gestureOf(stroke, measure());
      if (kind === 'join') onJoin?.(groups[1]![0]!, groups[0]!);
      else if (kind !== 'none') onPartition?.(groups);
    },
    onPress,
  });
  return (
    <>
      {guide && guide.lines.length > 0 && <CutGuide lines={guide.lines} />}
      {preview && <CutPreview {...preview} />}
    </>
  );
}

/** The dashed lines along which the reader is invited to partition a figure. */
function CutGuide({ lines }: Pick<GuidedCut, 'lines'>): ReactElement {
  const path = lines.map((line) => pathThrough(line)).join('');
  return (
    <svg className="partition-layer cut-guide" aria-hidden="true">
      <path className="cut-guide-halo" d={path} />
      <path className="cut-guide-line" d={path} />
    </svg>
  );
}
