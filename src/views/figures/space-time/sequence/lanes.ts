/** Chooses the lifelines to draw. One on which nothing happens only lengthens the arrows that cross it. */
import type { NodeId } from '../../../../engine/world.ts';
import { emptySubject, type Subject } from '../../../../simulator/timeline/subject.ts';
import type { GridPlace } from './grid.ts';
import type { Trace } from './trace.ts';

/** `whole` reaches to the end of the step, so that no lifeline appears in the middle of it. */
export function activeNodes(
  ids: readonly NodeId[],
  whole: Trace,
  subject: Subject | undefined,
  isInView: (place: GridPlace, index: number) => boolean,
): readonly NodeId[] {
  const { nodes, timers, messages } = subject?.isNamed ? subject : emptySubject(0);
  const traffic =
    timers.length > 0 && messages.length > 0
      ? []
      : whole.messages.filter(({ end, touched }) => !end || isInView(end.place, touched));
  const shown = [...messages, ...traffic];
  const active = new Set([
    ...shown.flatMap(({ message }) => [message.from, message.to]),
    ...whole.marks.filter(({ place, index }) => isInView(place, index)).map(({ node }) => ids[node]),
    ...whole.intervals.flatMap((interval) =>
      !interval.to && (interval.kind === 'cut link' || interval.kind === 'leads')
        ? interval.nodes.map((node) => ids[node])
        : [],
    ),
    ...[...nodes, ...timers].map(({ node }) => node),
  ]);
  return shown.length + timers.length === 0 || active.size < 2 ? ids : ids.filter((id) => active.has(id));
}
