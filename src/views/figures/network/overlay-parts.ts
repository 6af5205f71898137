/** Words and sizes the quorums' labels, their key and the heal button. Lengths are in px. */
import type { MovablePart, PartFootprints } from '../../shared/arrows/arrangement.ts';
import type { FontSizes } from '../../shared/drawing/font-sizes.ts';
import { between } from '../../shared/drawing/geometry.ts';
import { textWidth, wrappedText } from '../../shared/drawing/text-width.ts';
import { oneWayCutFootprints } from '../../shared/partition/cut-footprints.ts';
import { healPart } from '../../shared/partition/heal-part.ts';
import type { NetworkLayout } from './layout.ts';
import type { LoopShape } from './loop-shape.ts';
import { footprintsAlong, type Gathering, HUB } from './gathering.ts';
import type { NetworkDisplay } from './display.ts';

/** The room on both sides of a label. */
const PADDING = 8;
/** The width of a sample of a line in the key. */
const SAMPLE = 26;

export const signOf = ({ decides, tone, isPaired }: LoopShape): string =>
  !decides || isPaired ? '' : tone === 'bad' ? '✕ ' : '✓ ';

export const healText = ({ tight }: NetworkLayout): string => (tight ? 'Heal' : 'Heal the network');

/** Drops a last word that all the names share: "X=1 quorum" and "X=2 quorum" become "X=1" and "X=2". */
export function namesInKey(loops: readonly LoopShape[]): readonly string[] {
  if (loops[0]?.isPaired) return loops.map(({ says }) => says);
  const names = loops.map(({ says }) => says.split(':')[0]!);
  const endings = new Set(names.map((name) => / \S+$/.exec(name)?.[0]));
  const [ending] = endings;
  return endings.size === 1 && ending ? names.map((name) => name.slice(0, -ending.length)) : names;
}

function labelOf(loop: LoopShape, layout: NetworkLayout, { scale, smallest }: FontSizes): MovablePart {
  const { key, written, wordsAt, says, isPaired, corners } = loop;
  const fontSize = written ? 13 * scale : layout.tight ? smallest : 14 * scale;
  const room =
    written && !isPaired
      ? layout.width - 16
      : Math.min(written ? 250 : 150, layout.width * (written ? 0.4 : 0.3));
  const text = wrappedText(signOf(loop) + says, room - PADDING, (line) =>
    textWidth(line, 'sans-measured', fontSize),
  );
  const [width, height] = [Math.ceil(text.width + PADDING), Math.ceil(1.25 * fontSize * text.lines)];
  const x = wordsAt.x + width * { start: 0.5, middle: 0, end: -0.5 }[written ?? 'middle'];
  return {
    ...{ key, width, height, x },
    // Where arrows leave no room below a row, the label stays with its outline by going above it.
    ...(corners && { elsewhere: [{ x, y: Math.min(...corners.map(({ y }) => y)) - height / 2 - LINE }] }),
    y: wordsAt.y + (written ? height / 2 : 0),
    isOptional: !isPaired,
    style: { fontSize },
  };
}

function keyOf(loops: readonly LoopShape[], layout: NetworkLayout, { smallest }: FontSizes): MovablePart {
  const { isPaired } = loops[0]!;
  const names = namesInKey(loops).map((name) =>
    wrappedText(name, (isPaired ? 0.96 : 0.66) * layout.width - SAMPLE, (line) =>
      textWidth(line, 'sans-measured', smallest),
    ),
  );
  const width = Math.ceil(Math.max(...names.map((name) => name.width))) + SAMPLE;
  const height = names.reduce((sum, { lines }) => sum + 1.05 * smallest * lines, 0);
  const [x, top] = isPaired ? [layout.width / 2, layout.height + 2] : [layout.width - 6 - width / 2, 4];
  return { key: 'quorums', x, y: top + height / 2, width, height, isOptional: !isPaired, style: {} };
}

/** The width that a quorum's line and a partition line take, in px. */
const [LINE, PARTITION_WIDTH] = [4, 22];
/** A partition line is nearly straight over this many of its points. */
const STRIDE = 6;

/** A small figure has no room for labels, so a key names its quorums if there are several. A pair fits below a row. */
export function overlayParts(
  { loops, partitionLines, links }: NetworkDisplay,
  gathered: readonly Gathering[],
  layout: NetworkLayout,
  fonts: FontSizes,
  canHeal: boolean,
  isPlaying = false,
): Required<Pick<PartFootprints, 'movable' | 'cuts'>> {
  // On a ring, one quorum follows another too quickly for its label to be read.
  const named = loops.filter(({ path }) => !isPlaying || path !== undefined);
  const hasLabels = !layout.small || (layout.rows && loops[0]?.isPaired);
  const hasCuts = partitionLines.length > 0 || links.some(({ state }) => state.startsWith('cut'));
  return {
    movable: [
      ...(hasCuts && canHeal ? [healPart(healText(layout), layout, fonts)] : []),
      ...(hasLabels ? named.map((loop) => labelOf(loop, layout, fonts)) : []),
      ...(!hasLabels && named.length > 1 ? [keyOf(loops, layout, fonts)] : []),
    ],
    cuts: [
      ...links.flatMap(({ path, state }) =>
        oneWayCutFootprints(path, state === 'cut-there' ? 'there' : state === 'cut-back' ? 'back' : 'none'),
      ),
      // Two quorums' labels fill the middle of a ring, and would hide a break there.
      ...(gathered.length > 1 ? links : [])
        .filter(({ state }) => state === 'cut')
        .map(({ a, b }) => ({ ...between(a, b, 0.5), width: PARTITION_WIDTH, height: PARTITION_WIDTH })),
      ...gathered.flatMap(({ loop, starts }) =>
        starts.flatMap((start) => footprintsAlong([start, loop.wordsAt], LINE)),
      ),
      ...loops.flatMap(({ corners }) =>
        corners ? footprintsAlong([...corners, corners[0]!], LINE / 2) : [],
      ),
      ...gathered.map(({ loop }) => ({ ...loop.wordsAt, width: 2 * HUB, height: 2 * HUB })),
      ...partitionLines.flatMap(({ middle }) =>
        footprintsAlong(
          middle.filter((_, i) => i % STRIDE === 0 || i === middle.length - 1),
          PARTITION_WIDTH,
        ),
      ),
    ],
  };
}
