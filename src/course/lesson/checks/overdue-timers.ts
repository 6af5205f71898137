/**
 * Warns of actions that move the clock past a running timer without firing it. `deliver` jumps to its message's
 * arrival, so after a delay it pauses every node, which can break a protocol's timing assumptions unnoticed.
 */
import { displayName } from '../../../engine/view-model.ts';
import type { Protocol } from '../../../engine/protocol.ts';
import type { Branch } from '../../../simulator/timeline/timeline.ts';
import type { Lesson } from '../lesson.ts';
import type { Playback } from '../playback/playback.ts';
import { inOrder, type Problem, problemAt } from '../problem.ts';

const REMEDY = 'use "wait" or "run until" to let timers fire, or "hold timers" if the pause is intended';

/** The first timer that a step after moment `from`, up to `to`, skips by more than the latency of one message. */
function skippedTimer(protocol: Protocol, { moments }: Branch, from: number, to: number): string | undefined {
  for (let index = from + 1; index <= to; index++) {
    const before = moments[index - 1]!.world;
    const { now } = moments[index]!.world;
    if (before.held) continue;
    // Only the step that crosses the limit counts, so that one pause is reported once.
    const isOverdue = (dueAt: number, at: number): boolean => at - dueAt > before.network.latencyMax;
    for (const { id, timers } of before.nodes)
      for (const [name, { dueAt }] of Object.entries(timers))
        if (isOverdue(dueAt, now) && !isOverdue(dueAt, before.now))
          return `the clock moves ${Math.round(now - dueAt)} ms past the ${displayName(protocol, name)} timer of ${id} without firing it, as if ${id} were paused`;
  }
  return undefined;
}

/** One warning for each such action. In the second run, it is placed at the heading of the step. */
export function overdueTimers(
  { steps }: Lesson,
  protocol: Protocol,
  { plays, stops, branch, beside }: Playback,
): readonly Problem[] {
  const warning = (at: number, message: string | undefined): readonly Problem[] =>
    message === undefined ? [] : [problemAt(at, 1, message, REMEDY)];
  return inOrder([
    ...plays.flatMap((play) => warning(play.line, skippedTimer(protocol, branch, play.from, play.to))),
    ...stops.flatMap(({ step, beside: range }, i) => {
      if (!beside || !range) return [];
      // The actions that open a step lie between two stops.
      const skipped = skippedTimer(beside.protocol, beside.branch, stops[i - 1]?.beside?.to ?? 0, range.to);
      return warning(steps[step]!.line, skipped && `in the second run, ${skipped}`);
    }),
  ]);
}
