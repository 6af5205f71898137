/** Keeps what no server is told: the right answer to the poll on the screen, and the hands. */
import { useEffect } from 'react';
import { plain } from '../../../course/lesson/lesson.ts';
import { keepAsked } from './kept-votes.ts';
import { roomStore } from './room.ts';
import type { CurrentPoll } from './screen.ts';
import type { ClassProps } from './usePoll.ts';

export function useKeptPoll(
  { lessonPlayer, presentation }: ClassProps,
  current: CurrentPoll | undefined,
): void {
  const { title } = lessonPlayer.lesson;
  useEffect(() => {
    const { room } = roomStore.getState();
    if (!current || !room) return undefined;
    const { poll, correct, question: key = '' } = current;
    const asked = {
      id: poll.id,
      title,
      question: plain(poll.question),
      options: poll.options.map(plain),
      correct,
      many: poll.many,
    };
    keepAsked(room, asked);
    // Only a change counts. Hands from before may be a rehearsal's, and starting over clears them for another poll.
    return presentation.subscribe(({ votes }, before) => {
      const hands = votes[key]?.rounds;
      if (hands && JSON.stringify(hands) !== JSON.stringify(before.votes[key]?.rounds))
        keepAsked(room, { ...asked, hands });
    });
  }, [current, title, presentation]);
}
