/** The drag and its guide in a figure whose nodes may stand anywhere. */
import { type ReactElement, useMemo, memo } from 'react';
import { useMarks } from '../subject/marks.ts';
import { guideLines } from './guide-lines.ts';
import type { PartitionedFigure } from './partition-line.ts';
import { Strokes, type StrokesProps } from './Strokes.tsx';

interface Props extends Omit<StrokesProps, 'guide' | 'rows'> {
  /** Only the guide needs it. */
  readonly figure: PartitionedFigure | undefined;
}

export const FigureStrokes = memo(function FigureStrokes({ figure, ...props }: Props): ReactElement {
  const groups = useMarks().invited?.groups;
  const guide = useMemo(
    () => groups && figure && { groups, lines: guideLines(groups, figure) },
    [groups, figure],
  );
  return <Strokes {...props} guide={guide} />;
});
