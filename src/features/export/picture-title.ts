/** Says what a picture shows, for those who meet it outside Parley. */
import { plain } from '../../course/lesson/lesson.ts';
import type { LessonPlayer } from '../../playback/player/lesson-player.ts';
import type { Player } from '../../playback/player/player.ts';
import { isOffScript } from '../../playback/player/position.ts';
import { currentStopView } from '../../playback/player/stop-view.ts';
import { plainSentences, taskWords } from '../../app/stop/task/task-words.ts';
import { shownExplanationOf } from '../../app/workbench/shown-explanation.ts';

export const pageTitle = (): string => document.title.replace(/ · Parley$/, '');

/** The outcome of the user's last action, once it has come. */
function explained(player: Player): string | undefined {
  const { announcement, interim } = shownExplanationOf(player).getState();
  return interim === undefined ? announcement : undefined;
}

export const runTitle = (player: Player): string =>
  [pageTitle(), explained(player)].filter(Boolean).join(': ');

export function stopTitle(lessonPlayer: LessonPlayer): string {
  const { player, lesson } = lessonPlayer;
  const { headline, caption, challenge } = currentStopView(lessonPlayer);
  const task = player.task();
  const said = task
    ? plainSentences(taskWords(task, false).news) || (challenge && plain(challenge.text))
    : isOffScript(player.store.getState())
      ? explained(player)
      : headline && plain(headline);
  return `${lesson.title}: ${said ?? caption}`;
}
