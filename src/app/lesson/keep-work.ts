/** Keeps what the reader does in a lesson: picks, answers and solved challenges. */
import type { LessonPlayer } from '../../playback/player/lesson-player.ts';
import { keepAnswers, resumePicks } from '../course/answers.ts';
import { keepChallenges } from '../course/own-wins.ts';

/** Returns a function to call on leaving. */
export function keepWork(lessonPlayer: LessonPlayer): () => void {
  const stops = [resumePicks, keepAnswers, keepChallenges].map((keep) => keep(lessonPlayer));
  return () => stops.forEach((stop) => stop());
}
