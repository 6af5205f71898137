/** The different winning attacks of the class, for the lecturer to choose from. */
import { type ReactElement, useState } from 'react';
import { plural } from '../../../../engine/words.ts';
import type { LessonPlayer } from '../../../../playback/player/lesson-player.ts';
import { Button } from '../../../../views/ui/Button.tsx';
import { useTaskState } from '../../../../app/stop/task/useTaskState.ts';
import type { CountedAttack } from './attack-tally.ts';
import { shownAttack } from './shown-attack.ts';

/** The speaker notes need the rest of the room. */
const AT_FIRST = 3;
const MORE = 10;

interface AttackListProps {
  readonly lessonPlayer: LessonPlayer;
  readonly wins: readonly CountedAttack[];
  readonly onPlay?: () => void;
}

export function AttackList({ lessonPlayer: { player }, wins, onPlay }: AttackListProps): ReactElement {
  const { taskState } = useTaskState(player);
  const [count, setCount] = useState(AT_FIRST);
  const shown = taskState && shownAttack(taskState, wins);
  const play = ({ track }: CountedAttack): void => {
    player.dispatch({ kind: 'show-attack', attack: track });
    onPlay?.();
  };
  return (
    <section className="class-attacks" aria-label="The attacks of the class">
      {wins.length === 0 && <p>No phone has won yet, so Next shows the lesson’s solution.</p>}
      <ol>
        {wins.slice(0, count).map((win, i) => (
          <li key={win.idea} aria-current={win === shown || undefined}>
            <Button size="small" aria-label={`Play attack ${i + 1}`} onClick={() => play(win)}>
              Play
            </Button>
            <p>
              <b>{`${plural(win.phones, 'phone')}${win === shown ? ', on screen' : ''}: `}</b>
              <span>{win.moves.join('. ')}.</span>
            </p>
          </li>
        ))}
      </ol>
      {wins.length > count && (
        <Button size="small" variant="quiet" onClick={() => setCount(count + MORE)}>
          {`Show more (${wins.length - count})`}
        </Button>
      )}
    </section>
  );
}
