/** When the results of a vote fill the screen. */
import { useStore } from 'zustand';
import type { LessonPlayer } from '../../playback/player/lesson-player.ts';
import { currentStopView, type StopQuestion } from '../../playback/player/stop-view.ts';
import { type PresentationStore, voteCount, type Votes } from './presentation.ts';
import { revealedVotes } from './revealed-votes.ts';

const ifAny = (votes: Votes | undefined): Votes | undefined =>
  votes && voteCount(votes, 0) + voteCount(votes, 1) > 0 ? votes : undefined;

/** Hands and phones together once the phones' round is closed, and otherwise the hands. Undefined if nobody voted. */
function votesFor({ key }: StopQuestion, presentation: PresentationStore): Votes | undefined {
  const revealed = revealedVotes.getState();
  return ifAny((revealed.question === key && revealed.votes) || presentation.getState().votes[key]);
}

/** The counts that may be shown, and whether they fill the screen. They stay hidden during voting, so that they sway nobody. */
export function useVoteResults(
  question: StopQuestion | undefined,
  presentation: PresentationStore,
): { readonly votes: Votes; readonly fillsScreen: boolean } | undefined {
  const { results } = useStore(presentation);
  const revealed = useStore(revealedVotes);
  const votes = question && votesFor(question, presentation);
  if (!votes) return undefined;
  const isClosed = revealed.question === question.key && revealed.votes !== undefined;
  const fillsScreen = results === resultsKey(question) || (isClosed && question.state === 'open');
  return fillsScreen || isClosed || question.state === 'answered' ? { votes, fillsScreen } : undefined;
}

/** Results that were opened during the vote close when the answer plays. */
const resultsKey = ({ key, state }: StopQuestion): string => `${key} ${state}`;

/** The results of the current question, if it has any. */
export function currentResults(
  lessonPlayer: LessonPlayer,
  presentation: PresentationStore,
): { readonly key: string; readonly isAnswered: boolean; readonly isShown: boolean } | undefined {
  const { question, isWhatIf } = currentStopView(lessonPlayer);
  if (!question || isWhatIf || !votesFor(question, presentation)) return undefined;
  if (revealedVotes.getState().isPolling) return undefined;
  const key = resultsKey(question);
  return { key, isAnswered: question.state === 'answered', isShown: presentation.getState().results === key };
}

export function toggleResults(lessonPlayer: LessonPlayer, presentation: PresentationStore): void {
  const current = currentResults(lessonPlayer, presentation);
  if (current) presentation.setState({ results: current.isShown ? null : current.key });
}

/** Whether a move in this direction opens or closes the results: they come between an answer and the next stop. */
export function turnsResults(
  lessonPlayer: LessonPlayer,
  presentation: PresentationStore,
  direction: 1 | -1,
): boolean {
  const current = currentResults(lessonPlayer, presentation);
  return (
    current !== undefined && (direction === 1 ? current.isAnswered && !current.isShown : current.isShown)
  );
}
