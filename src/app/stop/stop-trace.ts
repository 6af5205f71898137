/** The code that a lesson's stop ran. */
import { plain, plainProse } from '../../course/lesson/lesson.ts';
import type { LessonPlayer } from '../../playback/player/lesson-player.ts';
import type { StopView } from '../../playback/player/stop-view.ts';
import { traceIn } from '../../views/panels/pseudocode/excerpt.ts';
import type { CodeTrace } from '../../views/panels/pseudocode/trace.ts';

/**
 * Undefined while it could answer a question. Away from the stop's own moment, it is the code of the event at `index`.
 */
export function stopTrace(lessonPlayer: LessonPlayer, view: StopView, index: number): CodeTrace | undefined {
  if (view.hidden.firedRules) return undefined;
  const { player } = lessonPlayer;
  const { branch } = player.run();
  const stop = lessonPlayer.figureRun() ?? lessonPlayer.currentStop();
  if (view.isWhatIf || index !== stop.to)
    return traceIn(player.protocol, branch, { from: Math.max(0, index - 1), to: index });
  const { lead, question } = view;
  if (lead.length > 0 || !question) return traceIn(player.protocol, branch, stop, plainProse(lead));
  const { why, question: asked } = question.prediction;
  return traceIn(player.protocol, branch, stop, `${plain(why)} ${plain(asked)}`, 'outcome');
}
