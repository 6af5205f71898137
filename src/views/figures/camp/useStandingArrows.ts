/** The arrows that stay in free play, and the lieutenant whose relays a large camp shows. */
import { type RefObject, useMemo, useState } from 'react';
import type { NodeId } from '../../../engine/world.ts';
import { endOf, type MessageRecord } from '../../../simulator/timeline/messages.ts';
import { receivedOf } from '../../shared/value/received-cache.ts';
import type { ArrowTrail } from '../../shared/arrows/annotations.ts';
import type { PlacedLabel } from '../../shared/arrows/labels.ts';
import { useFontSizes } from '../../shared/drawing/font-sizes.ts';
import { useStableCallback } from '../../shared/drawing/memo.ts';
import type { NetworkProps } from '../../shared/input/network-input.ts';
import { cutBetween } from '../../shared/partition/cuts.ts';
import { type Marks, NO_MARKS } from '../../shared/subject/marks.ts';
import type { CampLayout } from './layout.ts';
import { type Lane, lanesOf, MOST_WITH_ALL_RELAYS } from './standing-arrows.ts';
import { standingLabels } from './standing-labels.ts';

interface Props extends Pick<NetworkProps, 'moment' | 'viewModel'> {
  readonly viewpoint?: NodeId | undefined;
  readonly isFreePlay?: boolean | undefined;
}

interface StandingArrows {
  /** What is left for the picture to mark besides. */
  readonly marks: Marks;
  readonly followed: NodeId | undefined;
  readonly arrows: readonly ArrowTrail[];
  readonly labels: readonly PlacedLabel[];
  /** Follows the lieutenant that the reader points at or focuses. */
  readonly follow: (node: NodeId) => void;
}

/** The arrows tell most of an outcome. It adds the messages that are on their way, and losses that nobody has noticed yet. */
function besides(lanes: readonly Lane[], marks: Marks): Marks {
  const isAdded = ({ message, ended }: MessageRecord): boolean =>
    !ended ||
    (endOf(ended) !== 'delivered' &&
      lanes.some(({ from, to, arrow }) => from === message.from && to === message.to && !arrow));
  const { subject } = marks;
  return subject ? { ...marks, subject: { ...subject, messages: subject.messages.filter(isAdded) } } : marks;
}

export function useStandingArrows(
  root: RefObject<HTMLElement | null>,
  layout: CampLayout | undefined,
  given: Marks,
  { moment, viewModel, viewpoint, isFreePlay = given === NO_MARKS }: Props,
): StandingArrows {
  const [pointed, setPointed] = useState<NodeId>();
  const em = useFontSizes(root).smallest;
  // The answer to a question shows its own evidence, and nothing else.
  const isAnswer = given.subject !== undefined && given.explainedNodes === undefined;
  const received = isFreePlay && !isAnswer ? receivedOf(viewModel, moment.world, moment.history) : undefined;
  const rows = received?.rows ?? [];
  const followed =
    rows.length >= MOST_WITH_ALL_RELAYS && viewpoint === undefined
      ? (rows.find(({ node }) => node === pointed) ?? rows.find(({ traitor }) => !traitor) ?? rows[0])?.node
      : undefined;
  const follow = useStableCallback((id: NodeId): void => {
    if (followed !== undefined && rows.some(({ node }) => node === id)) setPointed(id);
  });
  const drawn = useMemo(() => {
    if (!received || !layout) return { marks: given, arrows: [], labels: [] };
    const lanes = lanesOf(received, layout, followed, viewpoint);
    const arrows = lanes.flatMap(({ arrow }) => arrow ?? []);
    const gaps = layout.roads.filter(({ from, to }) => cutBetween(moment.world, from, to) !== 'none');
    const labels = arrows.length > 0 ? standingLabels(lanes, gaps, layout, followed, em) : [];
    return { marks: besides(lanes, given), arrows, labels };
  }, [received, layout, given, moment.world, followed, viewpoint, em]);
  return { ...drawn, followed, follow };
}
