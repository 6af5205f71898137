/** A vote on the next fault, on the projector. */
import type { ReactElement } from 'react';
import { voteKey } from './logic/phone.ts';
import { plural } from '../../../engine/words.ts';
import { plain } from '../../../course/lesson/lesson.ts';
import type { LessonPlayer } from '../../../playback/player/lesson-player.ts';
import { usePlayer } from '../../../app/workbench/hooks.ts';
import { applyFault, winnersOf } from './faults.ts';
import { usePanelKeys } from '../../../app/presentation/panel-keys.ts';
import { type FaultVote, setRevealed, updateRoom } from './room.ts';
import type { CurrentPoll } from './screen.ts';

const cancel = (): void => updateRoom({ fault: undefined });

export function FaultPanel({
  lessonPlayer,
  current,
  fault,
}: {
  readonly lessonPlayer: LessonPlayer;
  readonly current: CurrentPoll;
  readonly fault: FaultVote;
}): ReactElement {
  const { poll } = current;
  usePlayer(lessonPlayer.player, Infinity);
  const winners = poll.closed ? winnersOf(lessonPlayer, current) : [];
  const reveal = (): void => setRevealed(voteKey(poll), true);
  const conclude = (): void =>
    winners[0] === undefined ? cancel() : applyFault(lessonPlayer, fault, winners[0]);
  usePanelKeys(poll.closed ? conclude : reveal, cancel);
  return (
    <section className="class-panel class-fault" aria-label="Vote on a fault">
      <h1>{plain(poll.question)}</h1>
      <ul>
        {fault.nodes.map((node, i) => (
          <li key={node} className="presentation-option">
            <b className="presentation-option-text">{node}</b>{' '}
            {poll.closed && plural(poll.closed.counts?.[0]?.[i] ?? 0, 'vote')}
          </li>
        ))}
      </ul>
      <div className="flow">
        {!poll.closed && (
          <button type="button" className="presentation-action" onClick={reveal}>
            Show results
          </button>
        )}
        {winners.map((node) => (
          <button
            key={node}
            type="button"
            className="presentation-action"
            onClick={() => applyFault(lessonPlayer, fault, node)}
          >
            {fault.action === 'crash' ? 'Crash' : 'Isolate'} {node}
          </button>
        ))}
        <button type="button" className="presentation-action" onClick={cancel}>
          Cancel
        </button>
      </div>
    </section>
  );
}
