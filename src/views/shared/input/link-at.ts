import { distanceToSegment, type Point } from '../drawing/geometry.ts';
import type { LinkEnds, Selection } from './selection.ts';

/** How far from a link a press still selects it, in px. */
const REACH = 12;

type DrawnLink = LinkEnds & { readonly line: readonly Point[] };

/** The links within reach of a press, the nearest first. */
export function linksNear(links: readonly DrawnLink[], at: Point): readonly LinkEnds[] {
  const gapTo = (line: readonly Point[]): number =>
    Math.min(...line.slice(1).map((p, i) => distanceToSegment(at, line[i]!, p)));
  return links
    .filter(({ line }) => gapTo(line) < REACH)
    .sort((a, b) => gapTo(a.line) - gapTo(b.line))
    .map(({ from, to }) => ({ from, to }));
}

/** The link that a press on a figure's background selects, if any. */
export function linkAt(links: readonly DrawnLink[], at: Point): Selection | undefined {
  const [link] = linksNear(links, at);
  return link && { kind: 'link', ...link };
}
