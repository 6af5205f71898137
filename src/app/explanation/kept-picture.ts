/** Where a what-if changes nothing, its evidence is joined by what is still true of the lesson's picture. */
import { isActive } from '../../engine/node-faults.ts';
import { type NodeId, nodeOf } from '../../engine/world.ts';
import { isOutdated } from '../../playback/explanation/evidence-picture.ts';
import type { Run } from '../../simulator/drivers/run.ts';
import type { Labeled, Subject } from '../../simulator/timeline/subject.ts';
import { lastShared } from '../../simulator/timeline/timeline.ts';
import { keptMessages } from '../../views/shared/subject/kept-messages.ts';
import {
  type Marks,
  type MomentSpan,
  nodesIn,
  type PictureOrigin,
} from '../../views/shared/subject/marks.ts';
import { worldChanges, type WorldChanges } from './world-changes.ts';

/** The lesson's labels fill the picture up to this many, or up to as many as it had. */
const FEW_LABELS = 3;

type NodeParts = Pick<Subject, 'nodes' | 'entries' | 'deletions' | 'changed'>;

const labeledNodes = ({ nodes, entries, deletions }: NodeParts): ReadonlySet<NodeId> =>
  new Set([
    ...[...nodes, ...entries].flatMap(({ node, label }) => (label === undefined ? [] : node)),
    ...deletions.map(({ before }) => before.id),
  ]);

/** The lesson's labels and outlines on unchanged nodes. `holds` tells whether a label is still true. */
function keptParts(
  lesson: Subject,
  evidence: Subject,
  changes: WorldChanges,
  holds: (label: string | undefined) => boolean,
): NodeParts {
  const isSame = (node: NodeId): boolean => !changes.nodes.has(node);
  const [explained, labeled] = [labeledNodes(evidence), labeledNodes(lesson)];
  const room = Math.max(0, Math.max(FEW_LABELS, labeled.size) - explained.size);
  const free = [...labeled].filter((node) => isSame(node) && !explained.has(node)).slice(0, room);
  const keepsLabel = ({ node, label }: Labeled<{ readonly node: NodeId }>): boolean =>
    free.includes(node) && holds(label);
  return {
    nodes: lesson.nodes.filter((one) => one.label !== undefined && keepsLabel(one)),
    entries: lesson.entries
      .filter(({ node }) => isSame(node))
      .map((one) => (keepsLabel(one) ? one : { ...one, label: undefined })),
    deletions: lesson.deletions.filter(({ before, label }) => keepsLabel({ node: before.id, label })),
    changed: lesson.changed.filter(isSame),
  };
}

/** A sequence diagram shows when a message arrived, so a later fault does not contradict its arrow there. */
export function withKeptPicture(
  run: Run,
  evidence: Marks,
  origin: PictureOrigin,
  isSequence: boolean,
): Marks {
  const [own, lesson] = [evidence.subject!, origin.marks.subject];
  const start = lastShared(run.branch, origin.branch);
  // The author's words describe one moment. A reader who acted on the way there has not seen them.
  if (lesson?.at !== start || own.at < start) return evidence;
  const { world } = run.branch.moments[own.at]!;
  const changes = worldChanges(run, start, own.at);
  const holds = (label = ''): boolean =>
    !changes.hasMovedOn && !nodesIn(label, world.setup.cluster.ids).some((id) => changes.nodes.has(id));
  // The label of a node that is down may announce its return, which only the script brings about.
  const nodes = lesson.nodes.filter(({ node }) => isActive(nodeOf(world, node)));
  const kept = keptParts({ ...lesson, nodes }, own, changes, holds);
  const subject: Subject = {
    ...own,
    nodes: [...own.nodes, ...kept.nodes],
    entries: [...own.entries, ...kept.entries],
    deletions: [...own.deletions, ...kept.deletions],
    changed: [...own.changed, ...kept.changed],
  };
  const marks = { ...evidence, nodes: new Set(subject.nodes.map(({ node }) => node)), subject };
  if (own.messages.length > 0 || changes.hasEvents) return marks;

  const arrows = keptMessages(lesson.messages, run.branch, own.at);
  // Half a quorum would mislead, so messages of one type stay or go together.
  const gone = isSequence
    ? []
    : arrows.filter((one) => isOutdated(one, world)).map(({ message }) => message.body.type);
  const messages = arrows
    .filter(({ message }) => !gone.includes(message.body.type))
    .map((one) => (holds(one.label) ? one : { ...one, label: undefined }));
  const extended = (span: MomentSpan | undefined): MomentSpan | undefined => span && { ...span, to: own.at };
  return {
    ...marks,
    subject: { ...subject, messages, isNamed: lesson.isNamed, observer: lesson.observer },
    step: extended(origin.marks.step),
    stop: extended(origin.marks.stop),
  };
}
