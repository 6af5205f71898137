/** What the figure shows at a recorded event: the evidence of a finding, or the latest messages. */
import type { Protocol } from '../../../../engine/protocol.ts';
import { deletionsIn } from '../../../../simulator/timeline/deletions.ts';
import { messagesUpTo } from '../../../../simulator/timeline/messages.ts';
import { emptySubject, type Subject } from '../../../../simulator/timeline/subject.ts';
import { type Branch, tip } from '../../../../simulator/timeline/timeline.ts';
import type { RecordingFinding } from '../judging/findings.ts';
import { callOfEvent, serverName } from '../run.ts';
import { branchOf, durationOf, messageIdOf } from './branch.ts';
import type { ExcerptFrame } from './excerpt.ts';

export interface RecordedPicture {
  readonly branch: Branch;
  readonly subject: Subject;
  /** The evidence is drawn in its order, and not in phases. */
  readonly period: { readonly from: number; readonly duration: number } | undefined;
}

/** The last frame is the current event. With `isEvidence`, the frames are those that the finding cites. */
export function recordedPicture(
  protocol: Protocol,
  frames: readonly ExcerptFrame[],
  finding: RecordingFinding | undefined,
  isEvidence: boolean,
): RecordedPicture {
  const { at, event, after } = frames.at(-1)!;
  const wrong = finding?.at === at ? finding : undefined;
  const node = wrong?.server ?? serverName(event.node);
  const branch = branchOf(
    protocol,
    frames,
    !isEvidence,
    finding?.weight === 'violation' ? finding : undefined,
  );
  const { index } = tip(branch);
  const call = callOfEvent(event);
  const own = call ? [false, true].map((isReply) => messageIdOf(call, isReply)) : [];
  // The request only shows the hang, and must not look like its cause.
  const isUnanswered = event.kind === 'deliver' && wrong !== undefined && wrong.sourceKind !== 'unlock';
  const subject: Subject = {
    ...emptySubject(index),
    isNamed: true,
    messages: messagesUpTo(branch, index).filter(({ message }) => isEvidence || own.includes(message.id)),
    nodes: [
      { node, label: wrong && (isUnanswered ? 'is already stuck, and never answers' : wrong.label) },
      ...(wrong?.others ?? []).map((other) => ({ node: other, label: 'gets stuck too' })),
    ],
    entries: wrong?.index ? [{ node, indexes: [wrong.index] }] : [],
    deletions:
      event.kind === 'state'
        ? deletionsIn(
            protocol.facts,
            branch,
            branch.moments.findLastIndex(({ world }) => world.nodes[event.node]!.state !== after[event.node]),
            index,
          )
        : [],
  };
  return { branch, subject, period: isEvidence ? { from: 0, duration: durationOf(frames) } : undefined };
}
