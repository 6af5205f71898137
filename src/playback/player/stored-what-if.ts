/**
 * Links and saved states hold a what-if as the actions since it left the lesson's script. That includes those of a
 * figure's run, so the what-if outlives a change to the figure.
 */
import { sameContent } from '../../engine/fingerprint.ts';
import type { Run } from '../../simulator/drivers/run.ts';
import type { LessonPlayer } from './lesson-player.ts';

/** The one of the lesson's own runs from which the run on screen descends. */
export function originOf({ player, playback }: LessonPlayer): Run {
  const { protocol, branch } = player.store.getState().runs[0]!;
  const { beside } = playback;
  const isSecond = beside !== undefined && beside.branch.moments[0] === branch.moments[0];
  return { protocol, branch: (isSecond ? beside : playback).branch };
}

/** Shows a what-if that was replayed from its origin. Only what differs from a figure's run counts as the reader's doing. */
export function adoptWhatIf(lessonPlayer: LessonPlayer, run: Run, at: number | undefined): void {
  const shown = lessonPlayer.figureRun();
  const moments = [...run.branch.moments];
  let index = run.branch.forked!.index;
  for (; shown && index < Math.min(shown.to, moments.length - 1); index++) {
    const [own, scripted] = [moments[index + 1]!, shown.branch.moments[index + 1]!];
    if (own.world.now !== scripted.world.now || !sameContent(own.action, scripted.action)) break;
    moments[index + 1] = scripted;
  }
  const branch = { ...run.branch, moments, firstFork: index, forked: { branch: 0, index } };
  lessonPlayer.player.adopt({ ...run, branch }, at);
}
