/** Which attack of the class the projector shows, and what it says about the count. */
import { isGuarded, partingOf } from '../../../../playback/player/position.ts';
import type { TaskState } from '../../../../playback/player/task-transition.ts';
import { type CountedAttack, countPhones } from './attack-tally.ts';

export function shownAttack(
  { at: { stage } }: TaskState,
  wins: readonly CountedAttack[],
): CountedAttack | undefined {
  const shown = stage.name === 'attempt' || stage.name === 'retry' ? undefined : stage.attempt;
  return (
    shown &&
    wins.find(({ tracks }) =>
      tracks.some((track) => track.index === shown.index && partingOf(track, shown) === Infinity),
    )
  );
}

export function attacksInWords(
  taskState: TaskState,
  wins: readonly CountedAttack[],
  participants: number,
): string {
  const [shown, winners] = [shownAttack(taskState, wins), countPhones(wins)];
  const of = Math.max(winners, participants);
  // Beside the rule, the count would seem to say that the class has beaten it.
  if (!shown && isGuarded(taskState.at.stage)) return `${winners} of ${of} broke the old design`;
  return shown ? `${shown.phones} of ${of} found this` : `${winners} of ${of} broke it`;
}
