/** Says who belongs to which configuration. The logs draw the sets; on the ring there is no room for more lines. */
import type { Membership } from '../../../engine/view-model.ts';
import { type NodeId, nodeOf, type World } from '../../../engine/world.ts';
import { shortFaultLabel } from '../../narration/action.ts';
import type { PartFootprints } from '../../shared/arrows/arrangement.ts';
import type { FontSizes } from '../../shared/drawing/font-sizes.ts';
import { textWidth, wrappedText } from '../../shared/drawing/text-width.ts';
import type { Disc, Point } from '../../shared/drawing/geometry.ts';
import { shortened } from '../../shared/labels/abbreviate.ts';
import { othersInWords, setsInWords } from '../../shared/labels/membership.ts';
import type { NetworkLayout } from './layout.ts';

/** A node that names its own configuration. */
export interface DifferingNodeShape {
  /** The center of its label. */
  readonly at: Point;
  readonly node: NodeId;
  /** Its configuration, abbreviated if necessary. Empty while the label of a fault has the place. */
  readonly text: string;
  readonly says: string;
}

/** The membership overlay. */
export interface RingMembers {
  /** Learners and non-members. */
  readonly withoutVote: readonly Disc[];
  readonly others: readonly DifferingNodeShape[];
  /** The lines of the key: each set, and then the members of both, learners and non-members. */
  readonly lines: readonly string[];
}

/** The height of a node's label, and the nearest that it may be to the node's center, in px. */
const [LABEL, BELOW_TEXT] = [22, 25];

/** With its details, the key would take a third of a lower figure. */
const hasFullKey = ({ wide, height }: NetworkLayout): boolean => wide && height >= 290;

/** Where a log may lie right below its node, a label is flat and has only the numbers. */
export const hasFlatLabels = ({ wide }: NetworkLayout): boolean => !wide;

/** Below the node, or beside it at the bottom edge of the figure. A flat label always fits below. */
const labelPlace = ({ at, radius }: Disc, text: string, layout: NetworkLayout): Point =>
  hasFlatLabels(layout) || at.y + radius + 3 + LABEL / 2 <= layout.height
    ? { x: at.x, y: at.y + Math.max(radius + (hasFlatLabels(layout) ? 1 : 3), BELOW_TEXT) }
    : { x: at.x + radius + textWidth(text, 'mono', 12) / 2, y: at.y + radius - LABEL / 2 };

/**
 * Undefined if all nodes agree that every node is a voter. The sets are named from the leader's point of view,
 * which a task's moves keep changing, so there each member names its own configuration instead.
 */
export function configurationsOf(
  membership: Membership | undefined,
  world: World,
  layout: NetworkLayout,
  isTask = false,
): RingMembers | undefined {
  if (!membership) return undefined;
  const { sets, learners, outside, rows } = membership;
  if (sets.length < 2 && learners.length + outside.length === 0) return undefined;
  const discOf = (id: NodeId): readonly Disc[] => {
    const place = layout.places.get(id);
    return place ? [{ at: place.at, radius: place.radius }] : [];
  };

  const others = rows.filter(
    ({ node, differs, sets: own }) =>
      (differs || isTask) && own.length > 0 && !outside.includes(node) && !learners.includes(node),
  );
  const named = setsInWords(membership);
  return {
    withoutVote: [...learners, ...outside]
      .filter((id) => world.nodes[world.setup.cluster.index.get(id) ?? -1]?.up)
      .flatMap(discOf),
    others: others.flatMap(({ node, sets: own }) =>
      discOf(node).map((disc) => {
        const text = own.map((set) => set.join(' ')).join(' + ');
        const label = `${hasFlatLabels(layout) ? '' : 'uses '}${layout.small && own.length > 1 ? 'joint' : shortened(text)}`;
        return {
          node,
          text: shortFaultLabel(nodeOf(world, node)) === undefined ? label : '',
          at: labelPlace(disc, label, layout),
          says: `${node} uses configuration ${text}`,
        };
      }),
    ),
    lines: isTask
      ? []
      : hasFullKey(layout)
        ? [...named.map(({ name, needed }) => `${name}: ${needed}`), ...othersInWords(membership)]
        : named
            .filter(({ kind }) => kind !== 'other')
            .map(({ name, members }) => `${name}: ${members.join(' ')}`),
  };
}

/** The room that the nodes' labels and the key take. */
export function memberParts(
  display: RingMembers,
  layout: NetworkLayout,
  { smallest }: FontSizes,
): Pick<PartFootprints, 'texts' | 'movable'> {
  const { wide } = layout;
  const isFlat = hasFlatLabels(layout);
  const items = display.lines.map((text) =>
    wrappedText(text, 19.5 * smallest, (line) => textWidth(line, 'sans-measured', smallest)),
  );
  const width = Math.ceil(Math.max(0, ...items.map((one) => one.width))) + 2;
  const height = items.reduce((sum, { lines }) => sum + 1.3 * smallest * lines, 0);
  return {
    texts: display.others
      .filter(({ text }) => text !== '')
      .map(({ at, text }) => ({
        ...at,
        width: textWidth(text, 'mono', smallest, -0.03) + (isFlat ? 6 : 14),
        height: isFlat ? smallest + 3 : 1.25 * smallest + 7,
      })),
    movable: [
      {
        key: 'members',
        x: wide ? layout.width - 8 - width / 2 : 8 + width / 2,
        y: 4 + height / 2,
        width,
        height,
        style: {},
      },
    ],
  };
}
