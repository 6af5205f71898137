/** Computes a dashed outline around each voting set. */
import type { Membership } from '../../../engine/view-model.ts';
import type { NodeId, World } from '../../../engine/world.ts';
import type { Disc } from '../../shared/drawing/geometry.ts';
import { shortened } from '../../shared/labels/abbreviate.ts';
import { othersInWords, type SetShape, setsInWords } from '../../shared/labels/membership.ts';
import type { NetworkLayout } from './layout.ts';
import { EDGE, PADDING, pathRound } from './loop-shape.ts';

/** An outline with its labels. */
export interface SetOutlineShape extends SetShape {
  readonly path: string;
}

/** A node whose configuration differs from the leader's. */
export interface DifferingNodeShape extends Disc {
  readonly node: NodeId;
  /** Its configuration, abbreviated if necessary. */
  readonly text: string;
  readonly says: string;
}

/** The membership overlay. */
export interface SetOutlinesScene {
  readonly setOutlines: readonly SetOutlineShape[];
  /** Learners and non-members. */
  readonly learners: readonly Disc[];
  readonly outside: readonly Disc[];
  readonly others: readonly DifferingNodeShape[];
  /** Phrases about members of both sets, learners and non-members. */
  readonly words: readonly string[];
}

/** From the outermost loop of a quorum to the first outline, and from outline to outline, px. */
const BEYOND = 9;
const APART = 7;
/** The spacing of outlines at the figure's edge, in px. */
const EDGES_APART = 4;
/** More outlines than this cannot be told apart. */
const MAX_HULLS = 3;

/** Undefined if all nodes agree that every node is a voter. */
export function setOutlinesScene(
  membership: Membership | undefined,
  world: World,
  layout: NetworkLayout,
): SetOutlinesScene | undefined {
  if (!membership) return undefined;
  const { sets, learners, outside, rows } = membership;
  if (sets.length < 2 && learners.length + outside.length === 0) return undefined;
  const discOf = (id: NodeId): readonly Disc[] => {
    const place = layout.places.get(id);
    return place ? [{ at: place.at, radius: place.radius }] : [];
  };
  const others = rows.filter(
    ({ node, differs, sets: own }) =>
      differs && own.length > 0 && !outside.includes(node) && !learners.includes(node),
  );
  return {
    setOutlines: setsInWords(membership)
      .slice(0, MAX_HULLS)
      .map((set, i) => ({
        ...set,
        path: pathRound(set.members, layout, PADDING + BEYOND + i * APART, EDGE + i * EDGES_APART),
      })),
    learners: learners.flatMap(discOf),
    outside: outside.filter((id) => world.nodes[world.setup.cluster.index.get(id) ?? -1]?.up).flatMap(discOf),
    others: others.flatMap(({ node, sets: own }) =>
      discOf(node).map((disc) => {
        const text = own.map((set) => set.join(' ')).join(' + ');
        return {
          ...disc,
          node,
          text: `${layout.small ? '' : 'uses '}${layout.tight && own.length > 1 ? 'joint' : shortened(text)}`,
          says: `${node} uses configuration ${text}`,
        };
      }),
    ),
    words: othersInWords(membership),
  };
}
